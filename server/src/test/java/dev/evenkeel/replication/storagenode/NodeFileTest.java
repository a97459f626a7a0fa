package dev.evenkeel.replication.storagenode;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.engine.wal.ExpectedContents;
import dev.evenkeel.platform.environment.Disk;
import dev.evenkeel.platform.runtime.RealEnvironment;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests which node may start in a data directory, and with which identity.
class NodeFileTest {
  private final RealEnvironment environment =
      RealEnvironment.inMemory(
          1 << 20,
          bug -> {
            throw new AssertionError(bug);
          });
  private final Disk disk = environment.disk();

  @AfterEach
  void close() {
    environment.close();
  }

  private NodeFile open(int number) throws IOException {
    return NodeFile.open(environment, "local", number, false);
  }

  private String text() throws IOException {
    try (Disk.File file = disk.open(NodeFile.NAME)) {
      byte[] bytes = new byte[(int) file.size()];
      file.read(0, ByteBuffer.wrap(bytes));
      return new String(bytes, UTF_8);
    }
  }

  private void write(String text) throws IOException {
    if (disk.exists(NodeFile.NAME)) {
      disk.delete(NodeFile.NAME);
    }
    try (Disk.File file = disk.open(NodeFile.NAME)) {
      file.write(0, ByteBuffer.wrap(text.getBytes(UTF_8)));
    }
  }

  @Test
  void aDirectoryKeepsItsIdentityAndCountsItsStarts() throws IOException {
    NodeFile first = open(2);
    assertThat(NodeIdentity.node(first.identity())).isEqualTo(2);
    assertThat(first.startCount()).isEqualTo(1);
    assertThat(first.awaitsEarlierSupport()).as("no support was given earlier").isFalse();
    NodeFile second = open(2);
    assertThat(second.identity()).isEqualTo(first.identity());
    assertThat(second.startCount()).isEqualTo(2);
    assertThat(second.awaitsEarlierSupport()).isTrue();
  }

  @Test
  void rejectsAnotherNodesDirectory() throws IOException {
    open(2);
    String before = text();
    assertThatThrownBy(() -> open(3)).hasMessageContaining("belongs to node 2, not to node 3");
    assertThat(text()).isEqualTo(before);
  }

  @Test
  void rejectsAnotherRegionsDirectory() throws IOException {
    open(2);
    String before = text();
    assertThatThrownBy(() -> NodeFile.open(environment, "moon", 2, false))
        .hasMessageContaining("belongs to region local, not to moon");
    assertThat(text()).isEqualTo(before);
  }

  @Test
  void anEmptiedDirectoryHasANewIdentity() throws IOException {
    NodeFile first = open(2);
    first.markInitialized(environment);
    disk.delete(NodeFile.NAME);
    NodeFile second = open(2);
    assertThat(NodeIdentity.node(second.identity())).isEqualTo(2);
    assertThat(second.identity()).isNotEqualTo(first.identity());
    assertThat(second.startCount()).isEqualTo(1);
    assertThat(second.expected()).isEqualTo(ExpectedContents.NOTHING);
  }

  @Test
  void rejectsALogWithoutANodeFile() throws IOException {
    disk.open("log/range-0000000000000001-0000000000000000.log").close();
    assertThatThrownBy(() -> open(2)).hasMessageContaining("the file node is missing");
  }

  @Test
  void rejectsAFileThatEndsWithinItsRequiredLines() throws IOException {
    String whole = "region=local\nidentity=" + NodeIdentity.of(2, 77) + "\nlife=42\nalone=false\n";
    for (int length = 1; length < whole.length(); length++) {
      write(whole.substring(0, length));

      assertThatThrownBy(() -> open(2)).hasMessageContaining("truncated");
    }
  }

  @Test
  void rejectsAnEmptyNodeFile() throws IOException {
    open(2);
    write("");
    assertThatThrownBy(() -> open(2)).hasMessageContaining("no valid number for identity");
  }

  @Test
  void requiresNoLogAfterAnIncompleteFirstStart() throws IOException {
    assertThat(open(2).expected()).isEqualTo(ExpectedContents.NOTHING);
    assertThat(open(2).expected()).isEqualTo(ExpectedContents.NOTHING);
  }

  @Test
  void requiresTheLogOnceInitialized() throws IOException {
    NodeFile first = open(2);
    first.markInitialized(environment);
    assertThat(open(2).expected()).isEqualTo(ExpectedContents.RANGE);
    NodeFile third = open(2);
    third.markInitialized(environment);
    assertThat(third.expected()).isEqualTo(ExpectedContents.RANGE);
    assertThat(third.identity()).isEqualTo(first.identity());
    assertThat(third.startCount()).isEqualTo(3);
  }

  @Test
  void treatsAFileFromAnOlderReleaseAsInitialized() throws IOException {
    long identity = NodeIdentity.of(2, 77);
    write("region=local\nidentity=" + identity + "\nlife=4\nalone=false\n");
    assertThat(open(2).expected()).isEqualTo(ExpectedContents.SEGMENT);
    NodeFile again = open(2);
    assertThat(again.expected())
        .as("unchanged until the node has started here")
        .isEqualTo(ExpectedContents.SEGMENT);
    again.markInitialized(environment);
    NodeFile next = open(2);
    assertThat(next.expected()).isEqualTo(ExpectedContents.RANGE);
    assertThat(next.identity()).isEqualTo(identity);
    assertThat(next.startCount()).isEqualTo(7);
  }
}
