package dev.evenkeel.conformance.released;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.tukaani.xz.XZInputStream;

/// A compressed data directory.
///
/// @param file `RELEASE/FORM.tar.xz`, which contains one directory named after the form
record Archive(Path file) {
  private static final String SUFFIX = ".tar.xz";
  private static final int BLOCK = 1 << 16;

  /// Returns all archives in the test resources.
  static List<Archive> all() throws IOException {
    URL directory = Objects.requireNonNull(Archive.class.getResource("/released"));
    try (Stream<Path> files = Files.walk(Path.of(directory.toURI()))) {
      return files.filter(Files::isRegularFile).sorted().map(Archive::new).toList();
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }

  /// Returns the archives of one form, from all releases.
  static List<Archive> of(Form form) throws IOException {
    return all().stream().filter(archive -> archive.form() == form).toList();
  }

  Form form() {
    String name = file.getFileName().toString();
    return Form.valueOf(name.replace(SUFFIX, "").toUpperCase(Locale.ROOT));
  }

  /// Whether the directory holds [WrittenData].
  boolean hasWrittenData() {
    return List.of(Form.REGION, Form.KILLED, Form.SINGLE, Form.NODES).contains(form());
  }

  /// Whether the release supported splits, backups and auto scaling, which the first one did not.
  boolean isPartitioned() {
    return hasWrittenData() && !toString().startsWith("0.1.0");
  }

  /// @return the data directory under `target`, or the parent directory if there are several
  Path unpack(Path target) throws IOException {
    try (InputStream packed = Files.newInputStream(file);
        TarArchiveInputStream tar = new TarArchiveInputStream(decompress(packed))) {
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        Path path = entry.resolveIn(target);
        if (entry.isDirectory()) {
          Files.createDirectories(path);
        } else {
          write(tar, entry.getSize(), path);
        }
      }
    }
    return target.resolve(form().name().toLowerCase(Locale.ROOT));
  }

  /// The checksum of the logs' zeros would take half the time of unpacking. Git already protects
  /// these files, so it is not verified.
  private static InputStream decompress(InputStream packed) throws IOException {
    return new XZInputStream(packed, /* memoryLimit= */ -1, /* verifyCheck= */ false);
  }

  /// Writes a sparse file, because logs consist mostly of zeros.
  private static void write(InputStream from, long size, Path path) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      file.setLength(size);
      byte[] zeros = new byte[BLOCK];
      byte[] block = new byte[BLOCK];
      for (long at = 0; at < size; at += BLOCK) {
        int length = from.readNBytes(block, 0, BLOCK);
        if (!Arrays.equals(block, 0, length, zeros, 0, length)) {
          file.seek(at);
          file.write(block, 0, length);
        }
      }
    }
  }

  @Override
  public String toString() {
    return file.subpath(file.getNameCount() - 2, file.getNameCount()).toString();
  }
}
