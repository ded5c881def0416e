package io.memberlist.spring.internal.codec;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFilter;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonView;
import io.memberlist.spring.internal.codec.Serializers.Reads;
import io.memberlist.spring.internal.codec.Serializers.Stars;
import io.memberlist.spring.internal.codec.Serializers.Writes;
import io.memberlist.spring.internal.codec.Shapes.Money;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.net.URI;
import java.time.Instant;
import java.util.AbstractList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.std.NullSerializer;
import tools.jackson.databind.util.StdConverter;

/** The classes of {@link ShapesTest} in which an application's own code hides or displays. */
@SuppressWarnings({"serial", "UnusedVariable"})
final class Programs {

  private Programs() {}

  public static class Nothing extends Writes<Object> {
    public Nothing() {
      super((_, json) -> json.writeNull());
    }
  }

  /** Fails for a text of less than four characters. */
  public static class LastFour extends Writes<String> {
    public LastFour() {
      super((text, json) -> json.writeString("***" + text.substring(text.length() - 4)));
    }
  }

  public static class StarredKey extends Writes<Object> {
    public StarredKey() {
      super((_, json) -> json.writeName("****"));
    }
  }

  public static class ToStars extends StdConverter<String, String> {
    @Override
    public String convert(String text) {
      return "****";
    }
  }

  public static class Trim extends Reads<String> {
    public Trim() {
      super(String::trim);
    }
  }

  public static class Millis extends Writes<Instant> {
    public Millis() {
      super((time, json) -> json.writeNumber(time.toEpochMilli()));
    }
  }

  public static class FromMillis extends Reads<Instant> {
    public FromMillis() {
      super(text -> Instant.ofEpochMilli(Long.parseLong(text)));
    }
  }

  public static class Code extends Writes<Stage> {
    public Code() {
      super((stage, json) -> json.writeNumber(stage.ordinal() + 1));
    }
  }

  public static class OnlyId extends Writes<Owner> {
    public OnlyId() {
      super((owner, json) -> {
        json.writeStartObject();
        json.writeName("id");
        json.writeNumber(owner.id());
        json.writeEndObject();
      });
    }
  }

  enum Stage {
    OPEN,
    PAID;

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static Stage of(int code) {
      return values()[code - 1];
    }
  }

  record Owner(long id, String password) {}

  record Masked(
      @JsonSerialize(using = LastFour.class) String phoneNumber,
      @JsonSerialize(converter = ToStars.class) String mail,
      @JsonSerialize(using = Stars.class) Optional<String> pin,
      @JsonSerialize(using = Stars.class) UUID token,
      @JsonSerialize(using = Stars.class) long salary,
      @JsonSerialize(contentConverter = ToStars.class) List<String> mails,
      @JsonSerialize(keyUsing = StarredKey.class, contentUsing = Stars.class)
          Map<String, String> cards) {}

  record Staged(
      @JsonSerialize(using = Code.class) Stage stage,
      @JsonSerialize(using = Stars.class) String phone) {}

  record Parsed(
      @JsonSerialize(using = Stars.class) @JsonDeserialize(using = Trim.class) String phoneNumber,
      @JsonSerialize(using = Millis.class) @JsonDeserialize(using = FromMillis.class) Instant at,
      @JsonSerialize(using = Nothing.class) @JsonDeserialize(using = Trim.class) String password,
      @JsonSerialize(using = Nothing.class) Stage stage) {}

  public static class OnlyPublic extends StdConverter<List<String>, List<String>> {
    @Override
    public List<String> convert(List<String> all) {
      return all.stream().filter(each -> !each.startsWith(Values.SECRET)).toList();
    }
  }

  record Filtered(
      @JsonSerialize(converter = OnlyPublic.class) List<String> tags,
      @JsonSerialize(contentUsing = Nothing.class) Map<String, String> codes) {}

  /** Stars all texts, and shows null for the secret ones. */
  static SimpleModule hidingTexts() {
    return new SimpleModule()
        .addSerializer(
            String.class,
            Serializers.<String>asText(
                text -> text.isEmpty() || text.startsWith(Values.SECRET) ? null : "****"));
  }

  record Blanked(
      String userName,
      @JsonSerialize(using = NullSerializer.class) String password,
      @JsonSerialize(using = Nothing.class) String token,
      @JsonSerialize(using = Nothing.class) List<String> codes) {}

  record Owned(
      @JsonSerialize(using = OnlyId.class) Owner owner,
      @JsonSerialize(contentUsing = OnlyId.class) Set<Owner> formerOwners) {}

  /** Its setter changes the order. */
  public static class Ranked {
    List<String> names;

    public List<String> getNames() {
      return names;
    }

    public void setNames(List<String> names) {
      this.names = names.stream().sorted().toList();
    }
  }

  /** Its setter changes what the field's serializer shows. */
  public static class Transferred {
    Owner owner;

    @JsonSerialize(using = OnlyId.class)
    public Owner getOwner() {
      return owner;
    }

    public void setOwner(Owner owner) {
      this.owner = new Owner(owner.id() + 1, null);
    }
  }

  /** Its setter drops an element that the field's serializer shows. */
  public static class Pruned {
    List<Owner> owners;

    @JsonSerialize(contentUsing = OnlyId.class)
    public List<Owner> getOwners() {
      return owners;
    }

    public void setOwners(List<Owner> owners) {
      this.owners = owners.subList(1, owners.size());
    }
  }

  /** Its setter changes the order of what the field's serializer shows. */
  public static class Queued {
    List<Owner> owners;

    @JsonSerialize(contentUsing = OnlyId.class)
    public List<Owner> getOwners() {
      return owners;
    }

    public void setOwners(List<Owner> owners) {
      this.owners = owners.reversed();
    }
  }

  record Linked(URI link) {}

  /** Shows a link without the login in it. */
  static SimpleModule linksWithoutLogins() {
    return new SimpleModule()
        .addSerializer(
            URI.class, Serializers.<URI>asText(link -> link.toString().replaceAll("//.*@", "//")));
  }

  public static class Promoted {
    @JsonIgnore boolean isAdmin;

    public boolean isAdmin() {
      return isAdmin;
    }

    public void setAdmin(boolean admin) {
      isAdmin = admin;
    }
  }

  public static class Versioned {
    private final String eTag;
    private final long id;

    public Versioned(String eTag, long id) {
      this.eTag = eTag;
      this.id = id;
    }

    public String getETag() {
      return eTag;
    }

    public long getId() {
      return id;
    }
  }

  @Retention(RetentionPolicy.RUNTIME)
  @interface Dropped {}

  @Retention(RetentionPolicy.RUNTIME)
  @interface Silenced {}

  @Retention(RetentionPolicy.RUNTIME)
  @interface Sensitive {}

  @Retention(RetentionPolicy.RUNTIME)
  @interface Overwritten {}

  record Modified(
      @Dropped String token,
      @Silenced String remark,
      @Sensitive String phoneNumber,
      @Overwritten String mail) {}

  record Joined(Owner newOwner, Object subject) {}

  @JsonFilter("secrets")
  record Connected(String url, String password) {}

  record Person(String fullName, String password) {}

  abstract static class Renaming {
    @JsonProperty("name")
    abstract String fullName();

    @JsonIgnore
    abstract String password();
  }

  interface Public {}

  interface Staff {}

  record Hired(@JsonView(Public.class) String name, @JsonView(Staff.class) String salary) {}

  public static class Ticket {
    public String title;
    private long seat;

    Ticket at(long seat) {
      this.seat = seat;
      return this;
    }
  }

  record Offered(Money unitPrice, String productName, Map<String, Object> more) {}

  /** Stands for a collection of Hibernate. It fails the test if anything loads it. */
  static final class Lazy extends AbstractList<String> {
    @Override
    public String get(int index) {
      throw new AssertionError("loaded");
    }

    @Override
    public int size() {
      throw new AssertionError("loaded");
    }
  }

  public static class Shop {
    public String name;
    public List<String> orders;
    @Dropped public List<String> visits;
  }

  record Opened(Set<Shop> shops) {}

  /** Leaves out what the annotations above mark, and shows of an owner only the id. */
  static SimpleModule hiding() {
    return new SimpleModule("hiding")
        .addSerializer(Owner.class, new OnlyId())
        .addSerializer(Lazy.class, new Nothing())
        .setMixInAnnotation(Person.class, Renaming.class)
        .setSerializerModifier(
            new ValueSerializerModifier() {
              @Override
              public List<BeanPropertyWriter> changeProperties(
                  SerializationConfig config,
                  BeanDescription.Supplier bean,
                  List<BeanPropertyWriter> all) {
                all.removeIf(it -> it.getAnnotation(Dropped.class) != null);
                all.replaceAll(Programs::changed);
                return all;
              }
            });
  }

  private static BeanPropertyWriter changed(BeanPropertyWriter property) {
    if (property.getAnnotation(Sensitive.class) != null) {
      property.assignSerializer(new Stars());
    }
    boolean overwritten = property.getAnnotation(Overwritten.class) != null;
    if (!overwritten && property.getAnnotation(Silenced.class) == null) {
      return property;
    }
    return new BeanPropertyWriter(property) {
      @Override
      public void serializeAsProperty(Object bean, JsonGenerator json, SerializationContext context)
          throws Exception {
        if (overwritten) {
          json.writeName(getName());
          json.writeString("****");
        }
      }
    };
  }
}
