package io.memberlist.spring.internal.codec;

import static io.memberlist.spring.internal.codec.Application.MAX_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.api.Named.named;

import com.fasterxml.jackson.annotation.JsonFilter;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.ObjectIdGenerators;
import com.sun.management.ThreadMXBean;
import io.memberlist.spring.internal.codec.Programs.OnlyId;
import io.memberlist.spring.internal.codec.Programs.Owner;
import io.memberlist.spring.internal.codec.Shapes.Address;
import io.memberlist.spring.internal.codec.Shapes.Animal;
import io.memberlist.spring.internal.codec.Shapes.Dog;
import java.lang.management.ManagementFactory;
import java.math.BigInteger;
import java.util.Date;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.ObjIntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.ser.std.SimpleBeanPropertyFilter;
import tools.jackson.databind.ser.std.SimpleFilterProvider;

/** Checking a set costs no more than in proportion to its size, whatever its elements are. */
@Tag("boot")
@SuppressWarnings({"JavaUtilDate", "ArrayRecordComponent", "NonApiType"})
class LargeSetsTest {

  private static final Application USUAL = Application.with();

  /** A bean, because a plain record is not checked. A copy in a HashSet has another order. */
  public static class Imported {
    public HashSet<Map<String, String>> maps;
    public HashSet<List<Integer>> lists;
    public HashSet<Set<Integer>> sets;
    public HashSet<Change> changes;
    public HashSet<Simple> simple;
    public HashSet<Visit> visits;
    public HashSet<Owned> owned;
    public HashSet<Ring> ring;
    public HashSet<Animal> animals;
    public HashSet<Stopwatch> watches;
  }

  record Change(long id, Object value) {}

  record Simple(byte[] bytes, Locale locale, Address address) {}

  record Visit(int id, @JsonFormat(pattern = "yyyy-MM-dd") Date at) {}

  record Owned(@JsonSerialize(using = OnlyId.class) Owner owner) {}

  @JsonFilter("secrets")
  record Account(String name, String password, List<String> codes) {}

  record Accounts(HashSet<Account> all) {}

  @JsonIdentityInfo(generator = ObjectIdGenerators.IntSequenceGenerator.class)
  public static class Ring {
    public int number;
    public Ring other;
  }

  /** Its copy has the same field, but shows another time, so no hash finds it. */
  public static class Stopwatch {
    private long start;
    @JsonIgnore long pause;

    static Stopwatch paused(int index) {
      var watch = new Stopwatch();
      watch.start = index;
      watch.pause = 1_000_000;
      return watch;
    }

    public long getStart() {
      return start + pause;
    }

    public void setStart(long start) {
      this.start = start % 1_000_000;
    }
  }

  private static <T> HashSet<T> setOf(int size, IntFunction<T> element) {
    return IntStream.range(0, size)
        .mapToObj(element)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private static Named<IntFunction<Object>> shape(String name, ObjIntConsumer<Imported> fill) {
    return named(
        name,
        size -> {
          var event = new Imported();
          fill.accept(event, size);
          return event;
        });
  }

  private static List<Integer> bitsOf(int number) {
    return IntStream.range(0, 11).mapToObj(bit -> number >> bit & 1).toList();
  }

  private static HashSet<Ring> ring(int size) {
    var all = new HashSet<Ring>();
    for (int i = 0; i < size; i += 2) {
      var one = new Ring();
      one.number = i;
      one.other = new Ring();
      one.other.number = i + 1;
      one.other.other = one;
      all.addAll(List.of(one, one.other));
    }
    return all;
  }

  static Stream<Named<IntFunction<Object>>> shapes() {
    var shared = new Address("a");
    return Stream.of(
        shape(
            "maps with the same keys",
            (it, n) -> it.maps = setOf(n, i -> Map.of("sku", "s" + i, "colour", "red"))),
        shape("lists in other orders", (it, n) -> it.lists = setOf(n, LargeSetsTest::bitsOf)),
        shape("sets", (it, n) -> it.sets = setOf(n, i -> Set.of(i % 9, 100 + i / 9 * 9))),
        shape(
            "beans in an Object",
            (it, n) -> it.changes = setOf(n, i -> new Change(i, new Address("a" + i)))),
        shape(
            "only an Object that differs",
            (it, n) ->
                it.changes =
                    setOf(n, i -> new Change(0, i % 2 == 0 ? "a" + i : new Address("a" + i)))),
        shape(
            "bytes, beside a shared object",
            (it, n) ->
                it.simple =
                    setOf(n, i -> new Simple(BigInteger.valueOf(i).toByteArray(), null, shared))),
        shape(
            "locales",
            (it, n) ->
                it.simple =
                    setOf(
                        n,
                        i ->
                            new Simple(
                                null, Locale.of("en", "%03d".formatted(i % 999), "v" + i), null))),
        shape("shortened times", (it, n) -> it.visits = setOf(n, i -> new Visit(i, new Date(i)))),
        shape(
            "objects of which only the id is shown",
            (it, n) -> it.owned = setOf(n, i -> new Owned(new Owner(i, "secret")))),
        shape("cycles", (it, n) -> it.ring = ring(n)));
  }

  @ParameterizedTest
  @MethodSource("shapes")
  void tenTimesTheElementsCostAboutTenTimesAsMuch(IntFunction<Object> shape) {
    assertLinear(USUAL, shape);
  }

  @Test
  void soDoElementsWithFieldsThatAFilterHides() {
    var filters =
        new SimpleFilterProvider()
            .addFilter("secrets", SimpleBeanPropertyFilter.filterOutAllExcept("name"));
    assertLinear(
        Application.withMappers(JsonMapper.builder().filterProvider(filters).build()),
        size -> new Accounts(setOf(size, i -> new Account("a" + i, "p" + i, List.of("c" + i)))));
  }

  @JsonIdentityInfo(generator = ObjectIdGenerators.IntSequenceGenerator.class)
  public static class Folder {
    public int number;
    public Folder parent;
    public HashSet<Folder> children;
  }

  @Test
  void soDoChildrenThatReferToTheirParentIfTheMapperHasFilters() {
    var mapper = JsonMapper.builder().filterProvider(new SimpleFilterProvider()).build();
    assertLinear(
        Application.withMappers(mapper),
        size -> {
          var root = new Folder();
          root.children =
              setOf(
                  size,
                  i -> {
                    var child = new Folder();
                    child.number = i;
                    child.parent = root;
                    return child;
                  });
          return root;
        });
  }

  private static void assertLinear(Application application, IntFunction<Object> shape) {
    var small = shape.apply(150);
    var writer = application.writer(small.getClass());
    writer.write(small, MAX_BYTES); // creates the serializers

    long few = allocated(writer, small);

    assertThat(allocated(writer, shape.apply(1500))).isLessThan(15 * few);
  }

  private static long allocated(PayloadWriter writer, Object value) {
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    writer.write(value, MAX_BYTES);
    return threads.getCurrentThreadAllocatedBytes() - before;
  }

  @Test
  void theOneElementThatWouldChangeIsFoundAndNamed() {
    var event = new Imported();
    event.animals =
        setOf(
            1000,
            i -> {
              var animal = i == 500 ? new Dog() : new Animal();
              animal.name = "a" + i;
              return animal;
            });

    assertThatIllegalArgumentException()
        .isThrownBy(() -> USUAL.write(event))
        .withMessageContaining("Animal instead of Dog in Imported.animals");
  }

  @Test
  void aSearchThatNoHashCanShortenIsGivenUp() {
    var event = new Imported();
    event.watches = setOf(1000, Stopwatch::paused);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> USUAL.write(event))
        .withMessageEndingWith("cannot be told apart in Imported.watches. Declare it as a list");
  }
}
