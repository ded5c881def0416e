package io.memberlist.spring.internal.cache;

import io.memberlist.spring.internal.cache.stores.Stores;
import java.io.IOException;
import java.lang.classfile.AccessFlags;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.FieldRefEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.StringEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.reflect.AccessFlag;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What a class does with JCache, as its class file shows. Its superclasses, lambdas and nested
 * classes count as part of it. Of a class without a file, as in a native image, nothing is known.
 */
final class JCacheCalls {

  private static final String JCACHE = "javax/cache/";
  private static final String ITERATOR = "javax/cache/Cache.iterator";

  private static final Pattern REMOVAL =
      Pattern.compile(
          "javax/cache/Cache\\.(clear|(remove|replace|getAndRemove|getAndReplace)\\w*)");

  private static final Pattern READ =
      Pattern.compile(
          "javax/cache/(Cache|Cache\\$Entry|CacheManager)\\.(get|getAll|containsKey|iterator|forEach"
              + "|spliterator|getKey|getValue|getName|getCache|getCacheNames|getURI|isClosed)");

  private final Set<String> ownClasses = new HashSet<>();
  private final Set<Call> calls = new HashSet<>();
  private final Set<String> texts = new HashSet<>();

  /** Whether a field or a method can give one of JCache's objects to another class. */
  private boolean exposes;

  private boolean incomplete;

  private record Call(String owner, String name, String descriptor) {

    String method() {
      return owner + "." + name;
    }
  }

  JCacheCalls(Class<?> type) {
    for (var each = type; each != null && !Stores.isOfJdk(each); each = each.getSuperclass()) {
      read(each, each.getName().replace('.', '/'));
    }
  }

  /** Returns whether the class removes or replaces entries. */
  boolean removes() {
    return calls.stream().anyMatch(call -> REMOVAL.matcher(call.method()).matches());
  }

  /** Returns whether the class is known to change nothing, and to hand nothing of JCache's on. */
  boolean onlyReads() {
    return !incomplete
        && !exposes
        && !(calls(ITERATOR) && calls("java/util/Iterator.remove"))
        && calls.stream()
            .filter(call -> !ownClasses.contains(call.owner))
            .filter(call -> call.owner.startsWith(JCACHE) || call.descriptor.contains(JCACHE))
            .allMatch(call -> READ.matcher(call.method()).matches());
  }

  /** Returns the string constants, among which are the names of the caches that it asks for. */
  Set<String> texts() {
    return texts;
  }

  private boolean calls(String method) {
    return calls.stream().anyMatch(call -> call.method().equals(method));
  }

  private void read(Class<?> neighbour, String name) {
    if (!ownClasses.add(name)) {
      return;
    }
    try (var file = neighbour.getResourceAsStream("/" + name + ".class")) {
      if (file == null) {
        incomplete = true;
      } else {
        read(neighbour, name, ClassFile.of().parse(file.readAllBytes()));
      }
    } catch (IOException | IllegalArgumentException _) {
      incomplete = true;
    }
  }

  private void read(Class<?> neighbour, String name, ClassModel model) {
    model.fields().forEach(it -> noteMember(it, it.flags(), it.fieldType()));
    model.methods().forEach(it -> noteMember(it, it.flags(), it.methodType()));
    for (var entry : model.constantPool()) {
      switch (entry) {
        case StringEntry text -> texts.add(text.stringValue());
        case ClassEntry nested when nested.asInternalName().startsWith(name + "$") ->
            read(neighbour, nested.asInternalName());
        case MemberRefEntry it when !(it instanceof FieldRefEntry) ->
            calls.add(
                new Call(
                    it.owner().asInternalName(), it.name().stringValue(), it.type().stringValue()));
        default -> {}
      }
    }
  }

  /** Looks at the type of a field, or at the result of a method, with its type arguments. */
  private void noteMember(AttributedElement member, AccessFlags flags, Utf8Entry descriptor) {
    var signature = member.findAttribute(Attributes.signature()).map(it -> it.signature());
    var type = signature.orElse(descriptor).stringValue();
    exposes |= !flags.has(AccessFlag.PRIVATE) && type.indexOf(JCACHE, type.indexOf(')')) >= 0;
  }
}
