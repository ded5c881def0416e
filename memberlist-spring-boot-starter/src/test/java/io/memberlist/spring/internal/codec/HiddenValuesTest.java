package io.memberlist.spring.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIgnoreType;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonManagedReference;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.AbstractList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.annotation.JsonSerialize;

/** The check of an event leaves alone what Jackson leaves out. */
@Tag("boot")
class HiddenValuesTest {

  private static final Application USUAL = Application.with();
  private static final List<String> touched = new CopyOnWriteArrayList<>();

  /** Stands for a collection that Hibernate loads at its first use. */
  static class Lazy extends AbstractList<String> {
    @Override
    public String get(int index) {
      return "row";
    }

    @Override
    public int size() {
      touched.add("size");
      return 1;
    }
  }

  private static List<String> lazy() {
    return Collections.unmodifiableList(new Lazy());
  }

  public static class Entity {
    public String name = "a";
  }

  public static class OnField extends Entity {
    @JsonIgnore public List<String> rows = lazy();
  }

  public static class Inherited extends OnField {}

  interface HasRows {
    @JsonIgnore
    List<String> getRows();
  }

  public static class OnGetter extends Entity implements HasRows {
    private final List<String> rows = lazy();

    @Override
    public List<String> getRows() {
      return rows;
    }
  }

  record OnComponent(String name, @JsonIgnore List<String> rows) {}

  @JsonIgnoreProperties("rows")
  record Named(String name, List<String> rows) {}

  @JsonIncludeProperties("name")
  record Included(String name, List<String> rows) {}

  record Whole(String name, List<String> rows) {}

  record NamedByReferrer(@JsonIgnoreProperties("rows") Whole whole) {}

  @JsonIgnoreType
  public static class Local {
    public List<String> rows = lazy();
  }

  public static class OfIgnoredType extends Entity {
    public Local local = new Local();
  }

  public static class WriteOnly extends Entity {
    @JsonProperty(access = JsonProperty.Access.WRITE_ONLY)
    public List<String> rows = lazy();
  }

  @Retention(RetentionPolicy.RUNTIME)
  @JacksonAnnotationsInside
  @JsonIgnore
  @interface Secret {}

  public static class Bundled extends Entity {
    @Secret public List<String> rows = lazy();
  }

  public static class AsValue {
    @JsonValue public final String name;
    public final List<String> rows = lazy();

    public AsValue(String name) {
      this.name = name;
    }
  }

  public static class Child extends Entity {
    @JsonBackReference public Whole parent;

    static Child of(Whole parent) {
      var child = new Child();
      child.parent = parent;
      return child;
    }
  }

  @JsonIgnoreProperties("lines")
  record Renamed(String name, @JsonProperty("lines") List<String> rows) {}

  record Summarized(@JsonSerialize(using = Serializers.Stars.class) Starred value) {}

  record Starred(String name, List<String> rows) {
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    Starred(String name) {
      this(name, List.of());
    }
  }

  static Stream<Object> hiding() {
    return Stream.of(
        new OnField(),
        new Inherited(),
        new OnGetter(),
        new OnComponent("a", lazy()),
        new Named("a", lazy()),
        new Included("a", lazy()),
        new NamedByReferrer(new Whole("a", lazy())),
        new OfIgnoredType(),
        new WriteOnly(),
        new Bundled(),
        new AsValue("a"),
        new Summarized(new Starred("a", lazy())),
        Child.of(new Whole("a", lazy())),
        new Renamed("a", new Lazy()));
  }

  @BeforeEach
  void forget() {
    touched.clear();
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("hiding")
  void aHiddenValueIsNeitherUsedNorMissed(Object event) {
    touched.clear(); // JUnit may have printed the event

    USUAL.write(event);

    assertThat(touched).as(event.getClass().getSimpleName()).isEmpty();
  }

  public static class Cart {
    @JsonManagedReference public Set<Line> lines = new HashSet<>();

    void fill() {
      for (var sku : List.of("a", "b")) {
        var line = new Line();
        line.sku = sku;
        lines.add(line);
      }
      lines.forEach(line -> line.cart = this);
    }

    @Override
    public boolean equals(Object other) {
      return other == this;
    }

    @Override
    public int hashCode() {
      return Objects.hash(lines);
    }
  }

  /** With its cart, it has no hash code, as with Lombok's {@code @Data}. */
  public static class Line {
    public String sku;
    @JsonBackReference public Cart cart;

    @Override
    public boolean equals(Object other) {
      return other instanceof Line line && Objects.equals(sku, line.sku);
    }

    @Override
    public int hashCode() {
      if (cart != null) {
        touched.add("hashCode");
      }
      return Objects.hash(sku, cart);
    }
  }

  @Test
  void objectsInASetAreNotHashed() {
    var cart = new Cart();
    cart.fill();

    USUAL.write(cart);

    assertThat(touched.size()).isZero();
  }

  /** A generated {@code equals} also compares what Jackson leaves out. */
  public static class Compared extends Entity {
    @Override
    public boolean equals(Object other) {
      return touched.add("equals");
    }

    @Override
    public int hashCode() {
      return 0;
    }
  }

  record Changed(Compared entity) {}

  @Test
  void anEntityIsNotAskedWhetherItIsEqual() {
    USUAL.write(new Changed(new Compared()));
    assertThat(touched).isEmpty();
  }
}
