package dev.evenkeel.engine.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.engine.rpc.CallOutcome.Responded;
import dev.evenkeel.engine.rpc.HandshakeRejection.Reason;
import dev.evenkeel.platform.runtime.NetworkOptions;
import dev.evenkeel.platform.runtime.NetworkOptions.TlsFiles;
import dev.evenkeel.platform.runtime.RealEnvironment;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests mutual TLS authentication between nodes.
@Tag("extended")
class MutualTlsTest {
  private static final long ONE = NodeIdentity.of(1, 1);
  private static final long TWO = NodeIdentity.of(2, 2);

  @TempDir private static Path directory;
  private static TlsFiles nodeOne;
  private static TlsFiles nodeTwo;
  private static TlsFiles foreignTwo;

  @BeforeAll
  static void createCertificates() throws Exception {
    Certificates authority = Certificates.in(directory.resolve("ours"));
    nodeOne = authority.issue("node-1");
    nodeTwo = authority.issue("node-2.example.internal");
    foreignTwo = Certificates.in(directory.resolve("theirs")).issue("node-2");
  }

  @Test
  void nodesWithTrustedCertificatesConnect() throws Exception {
    try (RealWorld world = new RealWorld(node -> node == 1 ? nodeOne : nodeTwo)) {
      TestNode one = TestNode.start(world, ONE);
      TestNode two = TestNode.start(world, TWO);
      one.awaitPeers(two);
      two.awaitPeers(one);
      assertThat(one.call(two, new Note(1, 1 << 20)).await())
          .isEqualTo(new Responded<>(new Note(2, 1 << 20)));
      assertThat(two.call(one, Note.of(5)).await()).isEqualTo(new Responded<>(Note.of(6)));
    }
  }

  @Test
  void rejectsCertificateForDifferentNode() throws Exception {
    try (RealWorld world = new RealWorld(node -> nodeOne)) {
      TestNode one = TestNode.start(world, ONE);
      TestNode two = TestNode.start(world, TWO);
      world.await(() -> !one.rejections.isEmpty() && !two.rejections.isEmpty());
      HandshakeRejection rejection = one.rejections.getFirst();
      assertThat(rejection.reason()).isEqualTo(Reason.OTHER_NODE);
      assertThat(rejection.message())
          .isEqualTo("the certificate of node 2-000000000002 does not name it");
      assertThat(one.messenger.connected()).isEmpty();
    }
  }

  @Test
  void rejectsCertificateFromOtherAuthority() throws Exception {
    assertNeverConnects(foreignTwo);
  }

  @Test
  void rejectsPlaintextPeer() throws Exception {
    assertNeverConnects(null);
  }

  private static void assertNeverConnects(@Nullable TlsFiles stranger) throws Exception {
    try (RealWorld world = new RealWorld(node -> node == 2 ? stranger : nodeOne)) {
      TestNode one = TestNode.start(world, ONE);
      TestNode two = TestNode.start(world, TWO);
      world.await(() -> world.attempts.get() > 4);
      assertThat(one.events).isEmpty();
      assertThat(two.events).isEmpty();
    }
  }

  @Test
  void errorNamesUnreadableFile() {
    TlsFiles missing =
        new TlsFiles(
            directory.resolve("no.crt"), directory.resolve("no.key"), directory.resolve("ca"));
    NetworkOptions options = new NetworkOptions(1, new InetSocketAddress(0), node -> null, missing);
    assertThatThrownBy(() -> RealEnvironment.inMemory(0, options, bug -> {}))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("no.crt");
  }
}
