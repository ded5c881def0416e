import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiParameter;
import java.io.File;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prints one line for each change that japicmp finds incompatible, so that each can be allowed
 * alone. Its own report and filters cannot do that for a change such as a removed interface.
 *
 * <p>The arguments are the old jars and the new jars, each as a class path, and the types to check.
 */
final class Breaks {

  private static final Set<String> LINES = new TreeSet<>();

  public static void main(String[] arguments) {
    var options = new JarArchiveComparatorOptions();
    options.setAccessModifier(AccessModifier.PROTECTED);
    options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
    options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
    options.setOldClassPath(List.of(arguments[0].split(":")));
    options.setNewClassPath(List.of(arguments[1].split(":")));
    var compared =
        new JarArchiveComparator(options).compare(jars(arguments[0]), jars(arguments[1]));

    for (var name : List.of(arguments).subList(2, arguments.length)) {
      var types =
          compared.stream()
              .filter(type -> type.getOldClass().isPresent())
              .filter(type -> type.getFullyQualifiedName().split("\\$")[0].equals(name))
              .toList();
      if (types.isEmpty()) {
        throw new IllegalArgumentException("The release has no public type " + name);
      }
      types.forEach(Breaks::addType);
    }
    LINES.forEach(System.out::println);
  }

  private static List<JApiCmpArchive> jars(String classPath) {
    return Stream.of(classPath.split(":"))
        .map(jar -> new JApiCmpArchive(new File(jar), "n.a."))
        .toList();
  }

  private static void addType(JApiClass type) {
    var name = type.getFullyQualifiedName();
    add(name, type);
    add(name, type.getSuperclass());
    type.getInterfaces().forEach(each -> add(name + " " + each.getFullyQualifiedName(), each));
    type.getFields().forEach(each -> add(name + "#" + each.getName(), each));
    type.getConstructors().forEach(each -> addBehavior(name, each));
    for (var method : type.getMethods()) {
      var methodName = name + "#" + method.getName();
      addBehavior(methodName, method);
      add(methodName + parameters(method), method.getReturnType());
    }
  }

  private static void addBehavior(String name, JApiBehavior behavior) {
    var signature = name + parameters(behavior);
    add(signature, behavior);
    behavior.getParameters().forEach(each -> add(signature, each));
  }

  private static String parameters(JApiBehavior behavior) {
    return behavior.getParameters().stream()
        .map(JApiParameter::getType)
        .map(type -> type.substring(type.lastIndexOf('.') + 1))
        .collect(Collectors.joining(", ", "(", ")"));
  }

  private static void add(String name, JApiCompatibility element) {
    element.getCompatibilityChanges().stream()
        .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
        .forEach(change -> LINES.add(change.getType() + " " + name));
  }
}
