package dev.evenkeel.platform.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.platform.environment.Bucket;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/// A bucket whose objects are the files in a directory. No key can reach outside it, because
/// symbolic links below the directory are never followed. As in a file path, leading and repeated
/// slashes in a key are ignored.
///
/// @param root an absolute path; created by the first put
public record DirectoryBucket(Path root) implements Bucket {
  private static final int NAME_BYTES_MAX = 255;
  private static final String PART = ".evenkeel-part-";

  @Override
  public List<Entry> list(String prefix, int max) throws IOException {
    if (!Files.isDirectory(root)) {
      throw new RejectedException(
          "S3NoSuchBucket", "The bucket's directory does not exist: " + root);
    }
    String directory = prefix.substring(0, prefix.lastIndexOf('/') + 1);
    Path start = path(root.toRealPath(), directory);
    if (!Files.isDirectory(start)) {
      return List.of();
    }
    try (Stream<Path> files =
        Files.find(
            start,
            Integer.MAX_VALUE,
            (file, attributes) ->
                attributes.isRegularFile()
                    && (directory + start.relativize(file)).startsWith(prefix)
                    && !String.valueOf(file.getFileName()).startsWith(PART))) {
      return files.limit(max).map(file -> entry(directory + start.relativize(file), file)).toList();
    } catch (UncheckedIOException e) {
      throw new IOException("cannot list " + start, e);
    }
  }

  private static Entry entry(String key, Path file) {
    return new Entry(key, file.toFile().length(), Long.toString(file.toFile().lastModified()));
  }

  /// A file can be overwritten while it is open, so every read is followed by a check.
  @Override
  public InputStream open(Entry object) throws IOException {
    Path file = file(object.key());
    try {
      return new FilterInputStream(Files.newInputStream(file)) {
        @Override
        public int read() throws IOException {
          return checked(super.read());
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
          return checked(super.read(into, offset, length));
        }

        private int checked(int result) throws IOException {
          if (!object.matches(entry(object.key(), file))) {
            throw object.changed();
          }
          return result;
        }
      };
    } catch (NoSuchFileException _) {
      throw new RejectedException("S3NoSuchKey", "The object was deleted: " + object.key());
    }
  }

  @Override
  public String put(String key, byte[] content) throws IOException {
    Path path = file(key);
    // Readers such as Spark ignore names that start with a dot.
    FileObjectStore.write(path, path.resolveSibling(PART + UUID.randomUUID()), content);
    CRC32C sum = new CRC32C();
    sum.update(content);
    return HexFormat.of().toHexDigits((int) sum.getValue());
  }

  private Path file(String key) throws RejectedException {
    if (key.isEmpty() || key.endsWith("/")) {
      throw invalid(key);
    }
    return path(root, key);
  }

  private static Path path(Path base, String key) throws RejectedException {
    Path path = base;
    for (String name : key.split("/", -1)) {
      if (name.isEmpty()) {
        continue;
      }
      if (name.equals(".") || name.equals("..") || name.getBytes(UTF_8).length > NAME_BYTES_MAX) {
        throw invalid(key);
      }
      try {
        path = path.resolve(name);
      } catch (InvalidPathException _) {
        throw invalid(key);
      }
      if (Files.isSymbolicLink(path)) {
        throw invalid(key);
      }
    }
    return path;
  }

  private static RejectedException invalid(String key) {
    return new RejectedException(
        "S3AccessDenied",
        "A bucket in a directory cannot have this key, because it names a directory, or a part is '.', '..', too long or a symbolic link: "
            + key);
  }
}
