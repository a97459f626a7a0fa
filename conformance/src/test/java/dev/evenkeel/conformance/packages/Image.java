package dev.evenkeel.conformance.packages;

import dev.evenkeel.conformance.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// An unpacked container image archive.
///
/// @param directory the directory that the archive was unpacked into
/// @param layers the layers, lowest first
/// @param configuration the image configuration as JSON
record Image(Path directory, List<String> layers, String configuration) {
  private static final Pattern BLOB = Pattern.compile("\"(blobs/sha256/[0-9a-f]{64})\"");
  private static final Pattern TEXT = Pattern.compile("\"([^\"]*)\"");

  static Image unpack(Path archive, Path into, Tool tool) throws IOException, InterruptedException {
    Files.createDirectories(into);
    untar(archive, into, tool);
    List<String> blobs = new ArrayList<>();
    Matcher named = BLOB.matcher(Files.readString(into.resolve("manifest.json")));
    while (named.find()) {
      blobs.add(named.group(1));
    }
    String configuration = Files.readString(into.resolve(blobs.removeFirst()));
    return new Image(into, blobs, configuration);
  }

  /// Builds a root file system from the lowest `count` layers.
  Path root(Path into, int count, Tool tool) throws IOException, InterruptedException {
    Files.createDirectories(into);
    for (String layer : layers.subList(0, count)) {
      untar(directory.resolve(layer), into, tool);
    }
    return into;
  }

  static void untar(Path archive, Path into, Tool tool) throws IOException, InterruptedException {
    tool.run(
            Dist.TIMEOUT,
            List.of("tar", "-xpf", archive.toString(), "-C", into.toString(), "--same-owner"))
        .orFail();
  }

  /// Returns the value of a configuration member that is a string or an array of strings.
  List<String> strings(String member) {
    Matcher found =
        Pattern.compile("\"" + member + "\":(\\[[^]]*]|\"[^\"]*\")").matcher(configuration);
    if (!found.find()) {
      throw new AssertionError("no " + member + " in " + configuration);
    }
    return TEXT.matcher(found.group(1)).results().map(text -> text.group(1)).toList();
  }

  Map<String, String> variables() {
    Map<String, String> variables = new TreeMap<>();
    for (String variable : strings("Env")) {
      variables.put(
          variable.substring(0, variable.indexOf('=')),
          variable.substring(variable.indexOf('=') + 1));
    }
    return variables;
  }
}
