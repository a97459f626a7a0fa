package dev.evenkeel.engine.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.environment.ConnectionFailure;
import dev.evenkeel.platform.environment.ConnectionFailure.Kind;
import dev.evenkeel.platform.runtime.NetworkOptions.TlsFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that each side reports why its peer is unreachable.
@Tag("extended")
class UnreachablePeerTest {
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
    nodeTwo = authority.issue("node-2");
    foreignTwo = Certificates.in(directory.resolve("theirs")).issue("node-2");
  }

  private static boolean reports(TestNode of, int node, Kind kind) {
    return of.messenger.unreachablePeers().stream()
        .anyMatch(each -> each.node() == node && each.cause().kind() == kind);
  }

  /// Starts both nodes and waits until each reports the expected failure for the other.
  ///
  /// @return the failures of the first node's incoming connections
  private static List<ConnectionFailure> requireFailures(
      @Nullable TlsFiles one, Kind seenByFirst, @Nullable TlsFiles two, Kind seenBySecond)
      throws Exception {
    try (RealWorld world = new RealWorld(node -> node == 1 ? one : two)) {
      List<ConnectionFailure> unidentified = new CopyOnWriteArrayList<>();
      NetworkMessenger<Note> messenger = world.messenger(ONE, RpcLimits.DEFAULT);
      messenger.onUnidentifiedFailure(unidentified::add);
      TestNode first = TestNode.start(world, messenger);
      TestNode second = TestNode.start(world, TWO);
      world.await(() -> reports(first, 2, seenByFirst) && reports(second, 1, seenBySecond));
      world.await(() -> !unidentified.isEmpty());
      assertThat(unidentified)
          .extracting(ConnectionFailure::message)
          .allMatch(each -> each.contains("127.0.0.1") || each.contains("node-2"));
      return unidentified;
    }
  }

  @Test
  void reportsConnectionRefused() throws Exception {
    try (RealWorld world = new RealWorld(_ -> null)) {
      TestNode.start(world, TWO).close();
      TestNode one = TestNode.start(world, ONE);
      world.await(() -> reports(one, 2, Kind.REFUSED));
      assertThat(one.messenger.unreachablePeers()).extracting(UnreachablePeer::node).contains(2);
    }
  }

  @Test
  void connectedPeerIsNotReported() throws Exception {
    try (RealWorld world = new RealWorld(node -> node == 1 ? nodeOne : nodeTwo)) {
      TestNode one = TestNode.start(world, ONE);
      TestNode two = TestNode.start(world, TWO);
      one.awaitPeers(two);
      assertThat(one.messenger.unreachablePeers())
          .extracting(UnreachablePeer::node)
          .doesNotContain(2);
    }
  }

  /// A closed connection proves nothing, because a proxy also closes it if its node is down. The
  /// side that accepts the connection knows the cause.
  @Test
  void reportsTlsOnOneSideOnly() throws Exception {
    assertThat(requireFailures(nodeOne, Kind.CLOSED, null, Kind.CLOSED))
        .extracting(ConnectionFailure::kind)
        .contains(Kind.TLS_MISMATCH);
    assertThat(requireFailures(null, Kind.CLOSED, nodeTwo, Kind.CLOSED))
        .extracting(ConnectionFailure::kind)
        .contains(Kind.TLS_MISMATCH);
  }

  @Test
  void reportsUntrustedCertificate() throws Exception {
    requireFailures(
        nodeOne, Kind.CERTIFICATE_NOT_TRUSTED, foreignTwo, Kind.CERTIFICATE_NOT_TRUSTED);
  }
}
