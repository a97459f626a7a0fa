package dev.evenkeel.suite;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/// The results of a long benchmark, which survive an interruption.
final class SavedResults {
  private final Path file;
  private final Properties values = new Properties();

  SavedResults(Path file) throws IOException {
    this.file = file;
    if (Files.exists(file)) {
      values.load(new StringReader(Files.readString(file)));
    }
  }

  /// Returns an empty string if there is no such result.
  String get(String name) {
    return values.getProperty(name, "");
  }

  double number(String name) {
    return Double.parseDouble(get(name));
  }

  synchronized void put(String name, Object value) throws IOException {
    values.setProperty(name, value.toString());
    StringWriter text = new StringWriter();
    values.store(text, null);
    Files.writeString(file, text.toString());
  }
}
