package dev.evenkeel.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.environment.ConnectionFailure;
import dev.evenkeel.environment.ConnectionFailure.Kind;
import dev.evenkeel.runtime.NetworkOptions.TlsFiles;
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
class AbsenceTest {
  private static final long ONE = NodeIdentity.of(1, 1);
  private static final long TWO = NodeIdentity.of(2, 2);

  @TempDir private static Path folder;
  private static TlsFiles nodeOne;
  private static TlsFiles nodeTwo;
  private static TlsFiles foreignTwo;

  @BeforeAll
  static void makeCertificates() throws Exception {
    Certificates authority = Certificates.in(folder.resolve("ours"));
    nodeOne = authority.issue("node-1");
    nodeTwo = authority.issue("node-2");
    foreignTwo = Certificates.in(folder.resolve("theirs")).issue("node-2");
  }

  private static boolean is(TestNode of, int node, Kind kind) {
    return of.messenger.absences().stream()
        .anyMatch(each -> each.node() == node && each.why().kind() == kind);
  }

  /// Starts both nodes and waits until each reports the expected failure for the other.
  private static void require(
      @Nullable TlsFiles one, Kind seenByFirst, @Nullable TlsFiles two, Kind seenBySecond)
      throws Exception {
    try (RealWorld world = new RealWorld(node -> node == 1 ? one : two)) {
      List<ConnectionFailure> strangers = new CopyOnWriteArrayList<>();
      NetworkMessenger<Note> messenger = world.messenger(ONE, RpcLimits.DEFAULT);
      messenger.onStranger(strangers::add);
      TestNode first = TestNode.start(world, messenger);
      TestNode second = TestNode.start(world, TWO);
      world.await(() -> is(first, 2, seenByFirst) && is(second, 1, seenBySecond));
      world.await(() -> !strangers.isEmpty());
      assertThat(strangers)
          .extracting(ConnectionFailure::sentence)
          .allMatch(each -> each.contains("127.0.0.1") || each.contains("node-2"));
    }
  }

  @Test
  void nobodyListens() throws Exception {
    try (RealWorld world = new RealWorld(_ -> null)) {
      TestNode.start(world, TWO).close();
      TestNode one = TestNode.start(world, ONE);
      world.await(() -> is(one, 2, Kind.REFUSED));
      assertThat(one.messenger.absences()).extracting(Absence::node).contains(2);
    }
  }

  @Test
  void nobodyIsAbsentWhoIsConnected() throws Exception {
    try (RealWorld world = new RealWorld(node -> node == 1 ? nodeOne : nodeTwo)) {
      TestNode one = TestNode.start(world, ONE);
      TestNode two = TestNode.start(world, TWO);
      one.awaitPeers(two);
      assertThat(one.messenger.absences()).extracting(Absence::node).doesNotContain(2);
    }
  }

  @Test
  void oneSideIsWithoutTls() throws Exception {
    require(nodeOne, Kind.ONE_SIDE_WITHOUT_TLS, null, Kind.ONE_SIDE_WITHOUT_TLS);
    require(null, Kind.ONE_SIDE_WITHOUT_TLS, nodeTwo, Kind.ONE_SIDE_WITHOUT_TLS);
  }

  @Test
  void theCertificateIsOfAnotherAuthority() throws Exception {
    require(nodeOne, Kind.CERTIFICATE_NOT_TRUSTED, foreignTwo, Kind.CERTIFICATE_NOT_TRUSTED);
  }
}
