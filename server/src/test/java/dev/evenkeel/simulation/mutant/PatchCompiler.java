package dev.evenkeel.simulation.mutant;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/// Compiles patched source files in memory.
final class PatchCompiler extends ForwardingJavaFileManager<JavaFileManager> {
  private static final JavaCompiler JAVAC = ToolProvider.getSystemJavaCompiler();
  private static final List<String> OPTIONS = List.of("-proc:none", "-nowarn");

  /// Shared, because opening every JAR of the class path takes longer than compiling a file.
  private static final JavaFileManager CLASS_PATH = JAVAC.getStandardFileManager(null, null, null);

  private final Map<String, byte[]> classes = new TreeMap<>();

  private PatchCompiler() {
    super(CLASS_PATH);
  }

  /// Returns the classes of the patched files by name, including nested classes.
  static Map<String, byte[]> compile(List<Patch> patches) throws IOException {
    List<JavaFileObject> sources = new ArrayList<>();
    for (Patch patch : patches) {
      sources.add(SimpleJavaFileObject.forSource(URI.create(patch.file()), patch.apply()));
    }
    PatchCompiler output = new PatchCompiler();
    StringWriter problems = new StringWriter();
    if (!JAVAC.getTask(problems, output, null, OPTIONS, null, sources).call()) {
      throw new IllegalArgumentException("the mutant does not compile: " + problems);
    }
    return output.classes;
  }

  @Override
  public JavaFileObject getJavaFileForOutput(
      Location location, String className, JavaFileObject.Kind kind, FileObject sibling) {
    return new SimpleJavaFileObject(URI.create(className), kind) {
      @Override
      public OutputStream openOutputStream() {
        return new ByteArrayOutputStream() {
          @Override
          public void close() {
            classes.put(className, toByteArray());
          }
        };
      }
    };
  }
}
