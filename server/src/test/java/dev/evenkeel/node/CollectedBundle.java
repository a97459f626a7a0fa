package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/// The outcome of `evenkeel support-bundle`.
///
/// @param files the content of each file, with one character per byte
record CollectedBundle(int status, String printed, Map<String, String> files) {
  static CollectedBundle of(AccessClient caller, Path directory, String... options)
      throws IOException {
    Path file = Files.createTempDirectory(directory, "bundle").resolve("bundle.zip");
    Shell shell = new Shell();
    shell.variables.put("EVENKEEL_ENDPOINT", caller.endpoint().toString());
    shell.variables.put("AWS_ACCESS_KEY_ID", caller.id());
    shell.variables.put("AWS_SECRET_ACCESS_KEY", caller.secret());
    int status =
        shell.run(
            Stream.concat(Stream.of("support-bundle", "--output=" + file), Stream.of(options))
                .toArray(String[]::new));
    Map<String, String> files = new TreeMap<>();
    if (Files.exists(file)) {
      try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(file))) {
        for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
          files.put(entry.getName(), new String(zip.readAllBytes(), StandardCharsets.ISO_8859_1));
        }
      }
      assertThat(files).containsKey("manifest.json");
    }
    return new CollectedBundle(status, shell.out() + shell.err(), files);
  }

  CollectedBundle exitedWith(int expected) {
    assertThat(status).as(printed).isEqualTo(expected);
    return this;
  }

  String file(String name) {
    return Objects.requireNonNull(files.get(name), name + " is missing: " + printed);
  }
}
