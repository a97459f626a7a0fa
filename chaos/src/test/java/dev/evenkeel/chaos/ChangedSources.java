package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.tools.ToolProvider;

/// Changed copies of the server's source files.
public final class ChangedSources {
  private final Map<String, String> sources = new TreeMap<>();

  /// @param file the source file below `dev/evenkeel`
  /// @param original text that occurs once in the file
  public ChangedSources replace(String file, String original, String replacement)
      throws IOException {
    String source =
        sources.getOrDefault(
            file, Files.readString(Path.of("../server/src/main/java/dev/evenkeel", file)));
    assertThat(source).as(file).containsOnlyOnce(original);
    sources.put(file, source.replace(original, replacement));
    return this;
  }

  /// Compiles the files into a directory, which goes before the server on a class path.
  public void compile(Path classes) throws IOException {
    Files.createDirectories(classes);
    List<String> arguments =
        new ArrayList<>(
            List.of("-proc:none", "-cp", ServerProcess.classPath(), "-d", classes.toString()));
    for (Map.Entry<String, String> source : sources.entrySet()) {
      Path copy = classes.resolve(Path.of(source.getKey()).getFileName());
      arguments.add(Files.writeString(copy, source.getValue()).toString());
    }
    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, arguments.toArray(String[]::new));
    assertThat(status).as("the exit status of the compiler").isZero();
  }
}
