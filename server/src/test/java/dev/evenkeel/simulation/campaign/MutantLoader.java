package dev.evenkeel.simulation.campaign;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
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
import org.jspecify.annotations.Nullable;

/// A class loader that reloads all project classes, with a bug injected into one of them.
public final class MutantLoader extends ClassLoader {
  static final Path SOURCES = Path.of("src", "main", "java", "dev", "evenkeel");
  private static final String OURS = "dev.evenkeel.";

  private final Map<String, byte[]> changed;

  private MutantLoader(Map<String, byte[]> changed) {
    super(MutantLoader.class.getClassLoader());
    this.changed = changed;
  }

  /// Returns a loader with the bug injected. Fails if the original text does not occur exactly once
  /// in the file, or if the result does not compile.
  public static MutantLoader inject(InjectedBug bug) throws IOException {
    return inject(List.of(bug));
  }

  /// Injects several bugs together, each into a different file.
  static MutantLoader inject(List<InjectedBug> bugs) throws IOException {
    Map<String, byte[]> changed = new TreeMap<>();
    for (InjectedBug bug : bugs) {
      changed.putAll(compile(bug.className(), sourceWith(bug)));
    }
    return new MutantLoader(changed);
  }

  /// Returns the current source of the bug's file, with the bug injected.
  public static String sourceWith(InjectedBug bug) throws IOException {
    return bug.inject(Files.readString(SOURCES.resolve(bug.file())));
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!name.startsWith(OURS)) {
      return super.loadClass(name, resolve);
    }
    Class<?> loaded = findLoadedClass(name);
    if (loaded != null) {
      return loaded;
    }
    byte[] bytes = bytes(name);
    return defineClass(name, bytes, 0, bytes.length);
  }

  private byte[] bytes(String name) throws ClassNotFoundException {
    byte[] mutant = changed.get(name);
    if (mutant != null) {
      return mutant;
    }
    String resource = name.replace('.', '/') + ".class";
    try (@Nullable InputStream in = getParent().getResourceAsStream(resource)) {
      if (in == null) {
        throw new ClassNotFoundException(name);
      }
      return in.readAllBytes();
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  /// Compiles a source file and returns its classes by name, including nested ones.
  private static Map<String, byte[]> compile(String className, String source) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    StringWriter problems = new StringWriter();
    try (Compiled compiled = new Compiled(compiler.getStandardFileManager(null, null, null))) {
      List<String> options =
          List.of("-proc:none", "-nowarn", "-classpath", System.getProperty("java.class.path"));
      boolean done =
          compiler
              .getTask(
                  problems, compiled, null, options, null, List.of(new Source(className, source)))
              .call();
      if (!done) {
        throw new IllegalArgumentException("the injected bug does not compile: " + problems);
      }
      return compiled.classes();
    }
  }

  private static URI uri(String className, JavaFileObject.Kind kind) {
    return URI.create("memory:///" + className.replace('.', '/') + kind.extension);
  }

  private static final class Source extends SimpleJavaFileObject {
    private final String text;

    Source(String className, String text) {
      super(uri(className, Kind.SOURCE), Kind.SOURCE);
      this.text = text;
    }

    @Override
    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
      return text;
    }
  }

  private static final class Output extends SimpleJavaFileObject {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    Output(String className) {
      super(uri(className, Kind.CLASS), Kind.CLASS);
    }

    @Override
    public OutputStream openOutputStream() {
      return bytes;
    }
  }

  private static final class Compiled extends ForwardingJavaFileManager<JavaFileManager> {
    private final Map<String, Output> outputs = new TreeMap<>();

    Compiled(JavaFileManager files) {
      super(files);
    }

    @Override
    public JavaFileObject getJavaFileForOutput(
        Location location, String className, JavaFileObject.Kind kind, FileObject sibling) {
      return outputs.computeIfAbsent(className, Output::new);
    }

    Map<String, byte[]> classes() {
      Map<String, byte[]> classes = new TreeMap<>();
      outputs.forEach((name, output) -> classes.put(name, output.bytes.toByteArray()));
      return classes;
    }
  }
}
