package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("chaos")
class RefusedStartTest {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  @TempDir private Path directory;

  @Test
  void rejectsSecondProcessOnTheSameDirectory() throws Exception {
    try (ServerProcess first = ServerProcess.start(directory, ServerProcess.freePort());
        Connection connection = first.connect()) {
      assertThat(startupError(directory, ServerProcess.freePort())).contains(directory.toString());
      assertThat(connection.call("ListTables", "{}").isSuccess()).isTrue();
    }
  }

  @Test
  void rejectsPortInUse() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String port = Integer.toString(taken.getLocalPort());
      assertThat(startupError(directory, taken.getLocalPort())).contains(port);
    }
  }

  @Test
  void rejectsDirectoryThatCannotBeCreated() throws Exception {
    Path file = Files.createFile(directory.resolve("file"));
    assertThat(startupError(file.resolve("data"), ServerProcess.freePort()))
        .contains(file.toString());
  }

  @Test
  void rejectsReadOnlyDirectory() throws Exception {
    Path closed = Files.createDirectory(directory.resolve("closed"));
    Files.setPosixFilePermissions(closed, PosixFilePermissions.fromString("r-xr-xr-x"));
    assumeFalse(Files.isWritable(closed), "this user may write everywhere");
    assertThat(startupError(closed, ServerProcess.freePort())).contains(closed.toString());
  }

  @Test
  void rejectsFileAsDirectory() throws Exception {
    Path file = Files.createFile(directory.resolve("file"));
    assertThat(startupError(file, ServerProcess.freePort())).contains(file.toString());
  }

  @Test
  void rejectsUnrelatedDirectoryWithoutModifyingIt() throws Exception {
    Path letter = Files.writeString(directory.resolve("letter.txt"), "Dear reader");
    assertThat(startupError(directory, ServerProcess.freePort())).contains(directory.toString());
    assertThat(directory).isDirectoryNotContaining(file -> !file.equals(letter));
  }

  @Test
  void directoryIsFreeAgainAfterTheProcessWasKilled() throws Exception {
    int port = ServerProcess.freePort();
    try (ServerProcess first = ServerProcess.start(directory, port)) {
      first.kill();
    }
    try (ServerProcess second = ServerProcess.start(directory, port)) {
      assertThat(second.errors()).doesNotContain("Exception");
    }
  }

  /// Starts a server that must fail to start, and returns its one-line error message.
  private static String startupError(Path data, int port) throws IOException, InterruptedException {
    try (ServerProcess server = ServerProcess.launch(data, port)) {
      assertThat(server.exitsWithin(LIMIT)).as("startup is rejected").isTrue();
      assertThat(server.exitCode()).isNotZero();
      String errors = server.errors();
      assertThat(errors.lines()).as(errors).hasSize(1);
      assertThat(errors).doesNotContain("Exception");
      return errors;
    }
  }
}
