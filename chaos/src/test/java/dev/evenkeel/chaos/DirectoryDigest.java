package dev.evenkeel.chaos;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/// Summarizes a data directory, so that a test can detect changes to it.
final class DirectoryDigest {
  private DirectoryDigest() {}

  /// Returns the size and checksum of each file by relative path. Omits `lock`, which holds the ID
  /// of the last process that opened the directory.
  static Map<String, String> of(Path directory) throws IOException {
    Map<String, String> digests = new TreeMap<>();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        CRC32C checksum = new CRC32C();
        try (InputStream in = new CheckedInputStream(Files.newInputStream(file), checksum)) {
          long size = in.transferTo(OutputStream.nullOutputStream());
          digests.put(directory.relativize(file).toString(), size + "/" + checksum.getValue());
        }
      }
    }
    digests.remove("lock");
    return digests;
  }
}
