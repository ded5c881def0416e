package io.memberlist.manual;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/** Compiles snippets against the class path of these tests. */
final class Javac {

  private Javac() {}

  /** Compiles sources without public classes into the folder, and returns the errors. */
  static List<String> errors(List<String> sources, Path folder) {
    var files = new ArrayList<JavaFileObject>();
    sources.forEach(text -> files.add(new Source("Snippet" + files.size(), text)));
    var problems = new DiagnosticCollector<JavaFileObject>();
    var options = List.of("-d", folder.toString(), "-parameters", "-proc:none", "-Xlint:-options");
    ToolProvider.getSystemJavaCompiler().getTask(null, null, problems, options, null, files).call();
    return problems.getDiagnostics().stream()
        .filter(problem -> problem.getKind() == Diagnostic.Kind.ERROR)
        .map(Object::toString)
        .toList();
  }

  private static final class Source extends SimpleJavaFileObject {
    private final String text;

    Source(String name, String text) {
      super(URI.create("string:///" + name + ".java"), Kind.SOURCE);
      this.text = text;
    }

    @Override
    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
      return text;
    }
  }
}
