package dev.evenkeel.frontend.console;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Loads the console's files, which are resources next to this class. Thread-safe.
public final class ConsoleFiles {
  /// The `Content-Security-Policy`: only the page's own files, no inline code and no framing.
  public static final String CONTENT_SECURITY_POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self';"
          + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

  /// Excludes paths outside the page's directory and other file types.
  private static final Pattern PATH = Pattern.compile("([a-z-]+/)?[a-z-]+\\.(html|css|js|svg)");

  private static final Map<String, String> TYPES =
      Map.of(
          "html", "text/html; charset=utf-8",
          "css", "text/css; charset=utf-8",
          "js", "text/javascript; charset=utf-8",
          "svg", "image/svg+xml");

  private final Map<String, File> read = new ConcurrentHashMap<>();

  /// @param type the media type
  @SuppressWarnings("ArrayRecordComponent") // instances are never compared
  public record File(String type, byte[] content) {}

  /// @param path the path relative to the page's URL; empty for the page itself
  /// @return the file, or null if it does not exist
  public @Nullable File find(String path) {
    String name = path.isEmpty() ? "index.html" : path;
    return PATH.matcher(name).matches() ? read.computeIfAbsent(name, ConsoleFiles::read) : null;
  }

  private static @Nullable File read(String name) {
    try (InputStream file = ConsoleFiles.class.getResourceAsStream(name)) {
      String extension = name.substring(name.lastIndexOf('.') + 1);
      return file == null ? null : new File(TYPES.getOrDefault(extension, ""), file.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read console resource: " + name, e);
    }
  }
}
