package io.memberlist.spring.internal.codec;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFilter;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonManagedReference;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import io.memberlist.spring.internal.codec.Serializers.Euros;
import io.memberlist.spring.internal.codec.Serializers.Hash;
import io.memberlist.spring.internal.codec.Serializers.Html;
import io.memberlist.spring.internal.codec.Serializers.Stars;
import io.memberlist.spring.internal.codec.Serializers.TwoDigits;
import java.io.Serializable;
import java.math.BigDecimal;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.Month;
import java.time.OffsetDateTime;
import java.time.Year;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.context.ApplicationEvent;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.ser.std.ToStringSerializer;

/** The classes of {@link ShapesTest}, as applications write them. */
@SuppressWarnings({
  "serial",
  "UnusedVariable",
  "JavaUtilDate",
  "ArrayRecordComponent",
  "FieldCanBeStatic"
})
final class Shapes {

  private Shapes() {}

  record Simple(
      Long id, long count, Boolean open, String text, BigDecimal rate, double share, char mark) {}

  record Times(
      Instant at,
      LocalDateTime local,
      OffsetDateTime offset,
      ZonedDateTime zoned,
      Duration took,
      Date old,
      Month month,
      Year year) {}

  record Containers(
      List<String> texts,
      Set<UUID> ids,
      Map<String, List<BigDecimal>> amounts,
      Optional<String> note,
      byte[] bytes,
      long[] numbers) {}

  record Keys(
      Map<Long, String> byId,
      Map<ZonedDateTime, String> byZoned,
      Map<OffsetDateTime, String> byOffset,
      Map<BigDecimal, String> byAmount,
      Map<Locale, String> byLocale,
      Map<Date, String> byDate) {}

  record Counts(Map<String, Integer> counts) {}

  enum State {
    OPEN("In progress"),
    PAID("Closed"),
    CANCELLED("Closed"),
    REFUNDED("PAID");

    private final String label;

    State(String label) {
      this.label = label;
    }

    @Override
    public String toString() {
      return label;
    }
  }

  record Moved(State state, Map<State, Long> counts) {}

  enum Level {
    LOW,
    HIGH;

    @JsonValue
    int code() {
      return 1;
    }
  }

  record Raised(Level level) {}

  record Hidden(
      String name,
      @JsonIgnore String pin,
      @JsonProperty(access = JsonProperty.Access.WRITE_ONLY) String token) {}

  record Login(String name, @JsonIgnore String password) {
    Login {
      Objects.requireNonNull(password);
    }
  }

  record Registered(Login login) {}

  record Accounts(Set<Hidden> all) {}

  record Hashed(
      @JsonSerialize(using = Hash.class) String mail,
      @JsonSerialize(contentUsing = Hash.class) Set<String> others,
      String title) {}

  record Starred(@JsonSerialize(contentUsing = Stars.class) Set<String> cards) {}

  record Escaped(
      @JsonSerialize(using = Html.class) String title,
      @JsonSerialize(contentUsing = Html.class) List<String> tags) {}

  record AsText(@JsonSerialize(using = ToStringSerializer.class) Long id) {}

  record Paid(@JsonSerialize(using = Euros.class) Long cents) {}

  record Rounded(@JsonSerialize(using = TwoDigits.class) BigDecimal rate) {}

  record AllRounded(@JsonSerialize(contentUsing = TwoDigits.class) List<BigDecimal> rates) {}

  record Shortened(@JsonFormat(pattern = "yyyy-MM-dd HH:mm:ss") Date at) {}

  record Stamped(Timestamp at) {}

  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  record Sparse(String text, List<String> tags, Map<String, String> notes) {}

  record Address(String street) {}

  record Flat(long id, @JsonUnwrapped Address address) {}

  record Hook(JsonNode body) {}

  record Aged(Instant at) {
    private static final AtomicLong NOW = new AtomicLong();

    public long getAge() {
      return NOW.incrementAndGet();
    }
  }

  record Listed(String csv) {
    public List<String> getParts() {
      return List.of(csv.split(","));
    }
  }

  record Tagged(@JsonProperty("names") Set<String> tags) {
    Tagged {
      tags = Set.copyOf(tags);
    }
  }

  record Loose(Object key) {}

  record Data(Map<String, Object> data) {}

  record Loosely(List<Object> list, Set<?> set, HashMap<String, List<Object>> map) {}

  record Due(java.sql.Date day) {}

  record Failed(List<StackTraceElement> trace) {}

  @JsonFilter("secrets")
  public static class Credentials {
    public String user;
    public String password;
  }

  public static class Database {
    @JsonUnwrapped(prefix = "db_")
    public Credentials login = new Credentials();
  }

  record Envelope<T>(String kind, T payload) {}

  record Typed(Envelope<Long> id, Envelope<List<Address>> addresses) {}

  record Deleted(Serializable id) {}

  sealed interface Change {}

  record Renamed(String to) implements Change {}

  record Edited(Change change) {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
  @JsonSubTypes(@JsonSubTypes.Type(Circle.class))
  interface Figure {}

  record Circle(long radius) implements Figure {}

  record Drawn(List<Figure> figures) {}

  public static class Animal {
    public String name;
    public Long ownerId;
  }

  public static class Dog extends Animal {}

  record Walked(User owner, Animal pet) {}

  record Adopted(List<Animal> list, Set<Animal> set, Map<String, Animal> map) {}

  public static class Placed {
    private final UUID eventId;
    private final List<String> names = new ArrayList<>();

    public Placed() {
      this.eventId = UUID.randomUUID();
    }

    Placed(Values values) {
      eventId = values.id();
      names.addAll(values.some(values::text));
    }

    public UUID getEventId() {
      return eventId;
    }

    public List<String> getNames() {
      return names;
    }
  }

  public static class Built {
    private final long id;
    private final String by;

    Built(long id, String by) {
      this.id = id;
      this.by = by;
    }

    public long getId() {
      return id;
    }

    public String getBy() {
      return by;
    }
  }

  public static class Billed {
    private final long id;
    private final boolean isPaid;

    public Billed(long id, boolean isPaid) {
      this.id = id;
      this.isPaid = isPaid;
    }

    public long getId() {
      return id;
    }

    public boolean isPaid() {
      return isPaid;
    }
  }

  public static class Price {
    public String currency = "EUR";
    private long cents;

    public BigDecimal getAmount() {
      return BigDecimal.valueOf(cents, 2);
    }

    static Price of(long cents) {
      var price = new Price();
      price.cents = cents;
      return price;
    }
  }

  public static class Fluent {
    private String name;

    public String getKind() {
      return "fluent";
    }

    Fluent name(String name) {
      this.name = name;
      return this;
    }
  }

  @JsonIgnoreProperties(value = "createdBy", allowGetters = true)
  public static class Audited {
    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    public Long id;

    public String createdBy;
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  public static class Defaulted {
    public String status = "new";
  }

  public static class Copying {
    private Set<Animal> pets;

    public Set<Animal> getPets() {
      return pets;
    }

    public void setPets(Set<Animal> pets) {
      this.pets = new HashSet<>(pets);
    }
  }

  public static class Cart {
    public long id;
    public int itemCount;
    @JsonIgnore public String coupon;
    private Long version;

    public int getCouponLength() {
      return coupon.length();
    }
  }

  public static class Cached {
    public String name;
    int hash;

    public String getTitle() {
      return "Dr. " + name;
    }
  }

  public static class Caller {
    private String phone;

    public String getPhone() {
      return Serializers.hash(phone);
    }

    public void setPhone(String phone) {
      this.phone = phone;
    }
  }

  public static class Extensible {
    private final Map<String, String> more = new HashMap<>();

    @JsonAnyGetter
    public Map<String, String> any() {
      return more;
    }

    @JsonAnySetter
    public void set(String name, String value) {
      more.put(name, value);
    }
  }

  public static class Parent {
    @JsonManagedReference public List<Child> children;
  }

  public static class Child {
    public String name;
    @JsonBackReference public Parent parent;
  }

  public static class Reloaded extends ApplicationEvent {
    @JsonCreator
    public Reloaded(@JsonProperty("source") Object source) {
      super(source);
    }
  }

  /** A class of another library, which only the application's mapper can write and read. */
  static final class Money {
    private final String text;

    Money(String text, boolean parsed) {
      this.text = text;
    }

    String text() {
      return text;
    }
  }

  record Priced(Money price, BigDecimal rate, String title, Long parentId) {}

  record User(Long id, Long managerId, BigDecimal share, String fullName, String password) {}

  @JsonIgnoreProperties("password")
  interface WithoutPassword {}

  record Saved(User user, LocalDateTime at, @JsonSerialize(using = Hash.class) String mail) {}

  record Team(@JsonIgnoreProperties("password") List<User> members) {}

  record Settings(@JsonIgnoreProperties("password") Map<String, String> values) {}
}
