package dev.evenkeel.chaos;

import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.opentest4j.TestAbortedException;

/// A small file system, partly filled by a ballast file that can be deleted to free space.
final class SmallDisk implements AutoCloseable {
  private static final int MEGABYTE = 1 << 20;

  private final Path root;

  private SmallDisk(Path root) {
    this.root = root;
  }

  /// Mounts the file system at the given directory. Skips the test if mounting is not permitted.
  static SmallDisk mount(Path directory, int megabytes, int ballastMegabytes) throws IOException {
    Files.createDirectories(directory);
    run("mount", "-t", "tmpfs", "-o", "size=" + megabytes + "m", "tmpfs", directory.toString());
    SmallDisk disk = new SmallDisk(directory);
    disk.fillBallast(ballastMegabytes);
    return disk;
  }

  private static void run(String... command) throws IOException {
    Process process;
    try {
      process = new ProcessBuilder(command).redirectErrorStream(true).start();
    } catch (IOException e) {
      throw new TestAbortedException("a small file system is needed, and mount is missing", e);
    }
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.onExit().join().exitValue() != 0) {
      throw new TestAbortedException(
          "a small file system is needed, and this process may not mount one: " + output.strip());
    }
  }

  private void fillBallast(int megabytes) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(ballast().toFile(), "rw")) {
      byte[] block = new byte[MEGABYTE];
      for (int i = 0; i < megabytes; i++) {
        file.write(block);
      }
    }
  }

  /// Grows the ballast file until this many bytes are free.
  void fillUpTo(long freeBytes) throws IOException {
    try (OutputStream out =
        Files.newOutputStream(ballast(), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      byte[] block = new byte[MEGABYTE];
      for (long left = freeBytes() - freeBytes; left > 0; left = freeBytes() - freeBytes) {
        out.write(block, 0, (int) Math.min(left, MEGABYTE));
      }
    } catch (IOException e) {
      if (freeBytes() > freeBytes) {
        throw e;
      }
    }
  }

  private long freeBytes() {
    return root.toFile().getUsableSpace();
  }

  private Path ballast() {
    return root.resolve("ballast");
  }

  Path root() {
    return root;
  }

  /// Deletes the ballast file to free space.
  void dropBallast() throws IOException {
    Files.delete(ballast());
  }

  @Override
  public void close() throws IOException {
    run("umount", root.toString());
  }
}
