package io.memberlist.compatibility;

import static com.tngtech.archunit.core.domain.JavaModifier.ABSTRACT;
import static com.tngtech.archunit.core.domain.JavaModifier.FINAL;
import static com.tngtech.archunit.core.domain.JavaModifier.PROTECTED;
import static com.tngtech.archunit.core.domain.JavaModifier.PUBLIC;
import static com.tngtech.archunit.core.domain.JavaModifier.STATIC;
import static com.tngtech.archunit.core.domain.JavaModifier.SYNTHETIC;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaConstructor;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaType;
import com.tngtech.archunit.core.domain.JavaTypeVariable;
import com.tngtech.archunit.core.domain.properties.HasName;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a program can see of the library's types, one line for each thing that it can use. */
final class PublicTypes {

  private static final String OURS = "io.memberlist.";
  private static final String INTERNAL = ".internal.";
  private static final Set<String> OF_EVERY_OBJECT =
      Set.of("String toString()", "boolean equals(Object)", "int hashCode()");
  private static final Pattern NOT_FOR_PROGRAMS =
      Pattern.compile(".*/io/memberlist/(cli|compatibility|research|simulator|(.*/)?internal)/.*");

  /** The classes of the modules that applications depend on, except for internal packages. */
  static final JavaClasses PUBLISHED =
      new ClassFileImporter()
          .withImportOption(location -> !location.matches(NOT_FOR_PROGRAMS))
          .importPackages("io.memberlist");

  private PublicTypes() {}

  /** The types of some classes, each with its lines. */
  static Map<String, Set<String>> of(JavaClasses classes) {
    var types = new TreeMap<String, Set<String>>();
    classes.stream()
        .filter(PublicTypes::isVisible)
        .forEach(type -> types.put(type.getName(), lines(type)));
    return types;
  }

  static boolean isVisible(JavaClass type) {
    return !type.getName().contains(INTERNAL)
        && (type.getModifiers().contains(PUBLIC)
            || type.getModifiers().contains(PROTECTED)
                && type.getEnclosingClass().filter(PublicTypes::isExtensible).isPresent())
        && type.getEnclosingClass().map(PublicTypes::isVisible).orElse(true);
  }

  private static Set<String> lines(JavaClass type) {
    var lines = new TreeSet<String>();
    lines.add((isExtensible(type) ? "" : "final ") + (type.isInterface() ? "interface" : "class"));
    Stream.concat(type.getAllRawSuperclasses().stream(), type.getAllRawInterfaces().stream())
        .filter(parent -> !parent.getName().equals(Object.class.getName()))
        .filter(parent -> !parent.getName().startsWith(OURS) || isVisible(parent))
        .forEach(parent -> lines.add("is a " + parent.getName()));
    type.getAllMembers().stream()
        .filter(member -> member.getOwner().getName().startsWith(OURS))
        .filter(member -> isUsable(member, type))
        .map(PublicTypes::line)
        .filter(line -> !line.contains(INTERNAL) && !OF_EVERY_OBJECT.contains(line))
        .forEach(lines::add);
    return lines;
  }

  /** By applications: a class may have constructors for its own package only. */
  private static boolean isExtensible(JavaClass type) {
    return type.isInterface()
        || !type.getModifiers().contains(FINAL)
            && type.getConstructors().stream()
                .anyMatch(
                    each ->
                        each.getModifiers().contains(PUBLIC)
                            || each.getModifiers().contains(PROTECTED));
  }

  private static boolean isUsable(JavaMember member, JavaClass type) {
    return (member.getModifiers().contains(PUBLIC)
            || member.getModifiers().contains(PROTECTED) && isExtensible(type))
        && !(member instanceof JavaConstructor && !member.getOwner().equals(type))
        && !member.getModifiers().contains(SYNTHETIC);
  }

  private static String line(JavaMember member) {
    var modifiers =
        (mustBeWritten(member) ? "abstract " : "")
            + (member.getModifiers().contains(STATIC) ? "static " : "");
    if (member instanceof JavaField field) {
      return modifiers + written(field.getType()) + " " + field.getName();
    }
    var unit = (JavaCodeUnit) member;
    var arguments =
        unit.getParameterTypes().stream()
            .map(PublicTypes::written)
            .collect(Collectors.joining(", ", "(", ")"));
    var failures =
        unit.getThrowsClause().getTypes().stream()
            .filter(type -> !type.isAssignableTo(RuntimeException.class))
            .map(HasName::getName)
            .sorted()
            .collect(Collectors.joining(", "));
    return modifiers
        + (unit instanceof JavaConstructor
            ? "new"
            : written(unit.getReturnType()) + " " + unit.getName())
        + arguments
        + (failures.isEmpty() ? "" : " throws " + failures);
  }

  /** By everybody who implements the type; not so the attributes of annotations with a default. */
  private static boolean mustBeWritten(JavaMember member) {
    return member.getModifiers().contains(ABSTRACT)
        && !(member instanceof JavaMethod method && method.getDefaultValue().isPresent());
  }

  /** A type variable as what compiled programs have in its place. */
  private static String written(JavaType type) {
    var shown = type instanceof JavaTypeVariable<?> ? type.toErasure() : type;
    return shown instanceof JavaClass array && array.isArray()
        ? written(array.getComponentType()) + "[]"
        : shown.getName().replace("java.lang.", "");
  }
}
