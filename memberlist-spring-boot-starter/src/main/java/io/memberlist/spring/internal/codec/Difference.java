package io.memberlist.spring.internal.codec;

import io.memberlist.cluster.internal.codec.UnreadableException;
import io.memberlist.spring.internal.codec.Shape.Slot;
import io.memberlist.spring.internal.spi.JsonFailure;
import io.memberlist.spring.internal.spi.Layout;
import java.lang.reflect.Modifier;
import org.jspecify.annotations.Nullable;

/**
 * Says where a receiver's copy would differ from a value, or why there would be none, and what
 * helps. It names classes and fields, and never shows data.
 */
final class Difference extends Exception {
  private static final long serialVersionUID = 1L;

  private static final String NAME_SUBTYPES =
      "Give the declared type @JsonTypeInfo and @JsonSubTypes";
  private static final String KEEP_THE_VALUE =
      "Give it a getter, and a constructor or setter, that keep the value as it is. If it should"
          + " stay local, give it @JsonIgnore";

  private Difference(@Nullable String reason, String remedy) {
    super(reason + ". " + remedy, null, false, false);
  }

  static Difference between(@Nullable Object sent, @Nullable Object copy, Slot at) {
    if (sent == null) {
      return new Difference(
          "a value instead of null in " + at.name(), "Send an empty value in place of null");
    }
    if (copy == null || copy.getClass() == sent.getClass()) {
      var what = copy == null ? "no value in " : "another value in ";
      return new Difference(what + at.name(), KEEP_THE_VALUE);
    }
    var arrives = copy.getClass();
    return new Difference(
        "%s instead of %s in %s"
            .formatted(arrives.getSimpleName(), sent.getClass().getSimpleName(), at.name()),
        arrives.isInstance(sent) && !Shape.isOfPlatform(arrives)
            ? NAME_SUBTYPES
            : "Declare the field with the class of its values");
  }

  static Difference inSize(Slot at) {
    return new Difference("another number of elements in " + at.name(), KEEP_THE_VALUE);
  }

  static Difference unpaired(Slot at) {
    return new Difference(
        "too many elements that cannot be told apart in " + at.name(), "Declare it as a list");
  }

  static Difference of(Throwable failure) {
    return switch (failure) {
      case Difference itself -> itself;
      case JsonFailure json -> new Difference(json.getMessage(), remedyFor(json));
      case UnreadableException safe ->
          new Difference(safe.getMessage(), "Send a value there, or make its type accept none");
      default ->
          new Difference(
              UnreadableException.of(failure).getMessage(), "Copy the values into a record");
    };
  }

  private static String remedyFor(JsonFailure failure) {
    return switch (failure.kind()) {
      case KEY -> "Use texts or numbers as keys, and not null";
      case CONSTRUCTOR -> "Let the constructor accept these values, and null for a hidden field";
      case FORM -> "Give a serializer its deserializer, or the class a @JsonCreator";
      case CLASS -> remedyFor(failure.unfit());
      case OTHER -> "Copy the values into a record";
    };
  }

  private static String remedyFor(@Nullable Class<?> unfit) {
    if (unfit != null && Layout.isOfJackson(unfit)) {
      return "Use that class from the Jackson of your version of Spring Boot";
    }
    if (unfit == null || !Modifier.isAbstract(unfit.getModifiers())) {
      return "Make that class a record, or give it a @JsonCreator";
    }
    return Shape.isOfPlatform(unfit) || unfit.getName().startsWith("org.springframework.")
        ? "Declare the field with a class that can be created, or copy its values into a record"
        : NAME_SUBTYPES;
  }
}
