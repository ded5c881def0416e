package io.memberlist.spring.internal.events;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIgnoreType;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonManagedReference;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import io.memberlist.spring.cluster.ClusterEvent;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** The check of an event leaves alone what Jackson leaves out, and never fails a publish. */
@ExtendWith(OutputCaptureExtension.class)
class HiddenValuesTest {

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

  @ClusterEvent("entity")
  public static class Entity {
    public String name = "a";
  }

  @ClusterEvent("field")
  public static class OnField extends Entity {
    @JsonIgnore public List<String> rows = lazy();
  }

  @ClusterEvent("inherited")
  public static class Inherited extends OnField {}

  interface HasRows {
    @JsonIgnore
    List<String> getRows();
  }

  @ClusterEvent("getter")
  public static class OnGetter extends Entity implements HasRows {
    private final List<String> rows = lazy();

    @Override
    public List<String> getRows() {
      return rows;
    }
  }

  @ClusterEvent("component")
  record OnComponent(String name, @JsonIgnore List<String> rows) {}

  @ClusterEvent("named")
  @JsonIgnoreProperties("rows")
  record Named(String name, List<String> rows) {}

  @ClusterEvent("included")
  @JsonIncludeProperties("name")
  record Included(String name, List<String> rows) {}

  record Whole(String name, List<String> rows) {}

  @ClusterEvent("referrer")
  record NamedByReferrer(@JsonIgnoreProperties("rows") Whole whole) {}

  @JsonIgnoreType
  public static class Local {
    public List<String> rows = lazy();
  }

  @ClusterEvent("type")
  public static class OfIgnoredType extends Entity {
    public Local local = new Local();
  }

  @ClusterEvent("access")
  public static class WriteOnly extends Entity {
    @JsonProperty(access = JsonProperty.Access.WRITE_ONLY)
    public List<String> rows = lazy();
  }

  @Retention(RetentionPolicy.RUNTIME)
  @JacksonAnnotationsInside
  @JsonIgnore
  @interface Secret {}

  @ClusterEvent("bundle")
  public static class Bundled extends Entity {
    @Secret public List<String> rows = lazy();
  }

  @ClusterEvent("value")
  public static class AsValue {
    @JsonValue public final String name;
    public final List<String> rows = lazy();

    public AsValue(String name) {
      this.name = name;
    }
  }

  @ClusterEvent("child")
  public static class Child extends Entity {
    @JsonBackReference public Whole parent;

    static Child of(Whole parent) {
      var child = new Child();
      child.parent = parent;
      return child;
    }
  }

  @ClusterEvent("renamed")
  @JsonIgnoreProperties("lines")
  record Renamed(String name, @JsonProperty("lines") List<String> rows) {}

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
        Child.of(new Whole("a", lazy())),
        new Renamed("a", new Lazy()));
  }

  @BeforeEach
  void forget() {
    touched.clear();
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("hiding")
  void aHiddenValueIsNeitherUsedNorMissed(Object event, CapturedOutput output) {
    touched.clear(); // JUnit may have printed the event

    ReadBackCheckTest.publish(event);

    assertThat(touched).as(event.getClass().getSimpleName()).isEmpty();
    assertThat(ReadBackCheckTest.warnings(output)).isEmpty();
  }

  @ClusterEvent("beside")
  @JsonIgnoreProperties(value = "rows", ignoreUnknown = true)
  public static class Beside {
    public List<String> rows = lazy();
    public Map<String, Object> values = Map.of("id", 1L);
    int count;
  }

  @Test
  void theFieldsBesideAHiddenOneAreStillChecked(CapturedOutput output) {
    var event = new Beside();
    event.count = 1;

    ReadBackCheckTest.publish(event);

    assertThat(ReadBackCheckTest.warnings(output))
        .singleElement()
        .asString()
        .contains("no value for Beside.count (", "Integer instead of Long in Beside.values");
  }

  @ClusterEvent("cart")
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
  void objectsInASetAreNotHashed(CapturedOutput output) {
    var cart = new Cart();
    cart.fill();

    ReadBackCheckTest.publish(cart);

    assertThat(touched.size()).isZero();
    assertThat(ReadBackCheckTest.warnings(output)).isEmpty();
  }

  @Test
  @SuppressWarnings("serial")
  void anErrorInTheCheckDoesNotReachThePublisher(CapturedOutput output) {
    var rows =
        new ArrayList<>(List.of("row")) {
          @Override
          public void forEach(Consumer<? super String> action) {
            throw new AssertionError("Jackson does not call this");
          }
        };

    ReadBackCheckTest.publish(new ReadBackCheckTest.Loose(rows));

    assertThat(ReadBackCheckTest.warnings(output)).isEmpty();
  }
}
