package dev.evenkeel.engine.rpc;

import dev.evenkeel.data.model.Feature;
import dev.evenkeel.engine.rpc.ClusterIdentity.Stage;
import dev.evenkeel.engine.rpc.HandshakeRejection.Reason;
import dev.evenkeel.platform.environment.Network;
import java.io.IOException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Decides from their hellos whether two nodes may communicate.
final class Handshake {
  /// The expected node number of an inbound link, where any node may connect.
  static final int ANY_NODE = -1;

  /// Numbers from this value up denote seed addresses whose node is not known yet.
  static final int FIRST_SEED = NodeIdentity.NODES_MAX;

  /// The first cluster version that no migration can reach.
  private static final int ALL_IDENTIFIED = 7;

  private static final String FOREIGN_ADVICE = ": check --data-dir, --nodes and --join";

  private final Hello ours;

  Handshake(Hello ours) {
    this.ours = ours;
  }

  /// @param expected the node that this side dialed, or [#ANY_NODE]
  /// @return the reason to reject the peer, or null to accept it
  @Nullable HandshakeRejection evaluate(Hello theirs, int expected, Network.Connection connection) {
    @Nullable String foreign = whyForeign(theirs);
    if (foreign != null) {
      return ours.cluster().replaces(theirs.cluster())
          ? rejection(Reason.REPLACED, belongs(theirs) + ", which 'evenkeel recover' has replaced")
          : rejection(Reason.OTHER_REGION, foreign);
    }
    if (ours.cluster().versionMin() < Feature.OLDEST && needsOlderVersion(theirs)) {
      // A process that is left over from an earlier cluster must not stop a new one by connecting.
      boolean isOurs =
          !theirs.sender().isRouter()
              && (!ours.cluster().isEmpty() || expected != ANY_NODE || claims(theirs));
      return rejection(
          isOurs ? Reason.OLD_VERSION : Reason.UNKNOWN_VERSION,
          String.format(
              Locale.ROOT,
              "%s runs an earlier release below cluster version %d, so %s cannot run beside it. %s",
              describe(theirs),
              Feature.OLDEST,
              describe(ours),
              Feature.MIGRATION_ADVICE));
    }
    if (!sharesVersion(theirs)) {
      return rejection(
          Reason.UNKNOWN_VERSION,
          String.format(
              Locale.ROOT,
              "%s supports %s, but %s supports %s: run the newer release on both; see Upgrades"
                  + " in the manual",
              describe(theirs),
              versions(theirs),
              describe(ours),
              versions(ours)));
    }
    if (theirs.sender().process() == ours.sender().process()
        && theirs.identity() == ours.identity()) {
      return rejection(
          Reason.OTHER_NODE,
          String.format(
              Locale.ROOT,
              "the address of %s leads back to %s",
              describeExpected(expected),
              describe(ours)));
    }
    @Nullable HandshakeRejection sameNumber = evaluateNumber(theirs);
    return sameNumber == null ? evaluateAddress(theirs, expected, connection) : sameNumber;
  }

  /// Returns why the two processes are not in the same cluster, or null if they may be.
  private @Nullable String whyForeign(Hello theirs) {
    if (!theirs.sender().region().equals(ours.sender().region())) {
      return String.format(
          Locale.ROOT,
          "%s belongs to region '%s', %s to region '%s'",
          describe(theirs),
          theirs.sender().region(),
          describe(ours),
          ours.sender().region());
    }
    if (theirs.cluster().conflictsWith(ours.cluster())) {
      boolean isRecovery =
          ClusterId.parse(theirs.cluster().id())
              .region()
              .equals(ClusterId.parse(ours.cluster().id()).region());
      return belongs(theirs)
          + ", but "
          + belongs(ours)
          + (isRecovery ? ": 'evenkeel recover' has separated them" : FOREIGN_ADVICE);
    }
    if (ours.cluster().stage() == Stage.NEW && theirs.cluster().hasId() && !claims(theirs)) {
      return belongs(theirs) + ", but " + describe(ours) + " has not joined a cluster yet";
    }
    @Nullable String unidentified = whyUnidentified(theirs, ours);
    return unidentified != null ? unidentified : whyUnidentified(ours, theirs);
  }

  /// A migration needs only a quorum, but a finalization needs every node, and each has the ID by
  /// then. A directory without one is therefore from another cluster, or an outdated copy.
  private static @Nullable String whyUnidentified(Hello node, Hello member) {
    return node.cluster().stage() == Stage.UNIDENTIFIED
            && member.cluster().versionMin() >= ALL_IDENTIFIED
        ? describe(node)
            + " has data of an earlier release without a cluster ID, but "
            + belongs(member)
            + FOREIGN_ADVICE
        : null;
  }

  /// Whether the peer is a storage node that counts this process as part of its cluster.
  boolean claims(Hello theirs) {
    return theirs.cluster().hasId()
        && !theirs.sender().isRouter()
        && theirs.target() == ours.node();
  }

  /// Whether a peer of an earlier release may be serving at a version that this one would migrate
  /// from. A migration behind its back would take away the rollback.
  private static boolean needsOlderVersion(Hello peer) {
    boolean hasOldData =
        !peer.sender().isRouter()
            && !peer.cluster().isEmpty()
            && peer.cluster().versionMin() < Feature.OLDEST;
    return peer.versionMax() < (hasOldData ? Feature.NEWEST : Feature.OLDEST);
  }

  boolean sharesVersion(Hello theirs) {
    return theirs.cluster().versionMin() <= ours.versionMax()
        && theirs.versionMax() >= ours.cluster().versionMin();
  }

  private static String belongs(Hello hello) {
    return describe(hello) + " belongs to cluster " + hello.cluster().id();
  }

  private @Nullable HandshakeRejection evaluateNumber(Hello theirs) {
    if (theirs.identity() == ours.identity()) {
      return rejection(
          Reason.OWN_IDENTITY,
          String.format(
                  Locale.ROOT,
                  "two processes run as %s, one of them on a copy of the other's data directory:"
                      + " stop the",
                  describe(ours))
              + " copy and give it an empty directory");
    }
    return theirs.node() == ours.node() ? numberTaken(theirs.sender(), ours.sender()) : null;
  }

  private @Nullable HandshakeRejection evaluateAddress(
      Hello theirs, int expected, Network.Connection connection) {
    if (expected != ANY_NODE && expected < FIRST_SEED && theirs.node() != expected) {
      return rejection(
          Reason.OTHER_NODE,
          String.format(
              Locale.ROOT, "the address of node %d leads to %s", expected, describe(theirs)));
    }
    if (!connection.mayBe(theirs.node())) {
      return rejection(
          Reason.OTHER_NODE,
          String.format(Locale.ROOT, "the certificate of %s does not name it", describe(theirs)));
    }
    return null;
  }

  /// Decides whether a peer may replace the process previously known under its node number.
  ///
  /// A later start of the same data directory replaces an earlier one only after the earlier
  /// process is gone. If it is still responsive, one of the two runs on a copy, and the earlier one
  /// may hold leases.
  ///
  /// @param known the latest start known for that node number
  /// @param connected whether the known process is connected
  /// @param responsive whether the known process has sent anything recently; see [Peer#SILENCE_MAX]
  /// @return the reason to reject the peer, or null to accept it
  static @Nullable HandshakeRejection evaluateReconnect(
      Hello.Sender theirs, Hello.Sender known, boolean connected, boolean responsive) {
    if (theirs.identity() != known.identity()) {
      return connected ? numberTaken(theirs, known) : null;
    }
    if (theirs.startCount() < known.startCount()) {
      return rejection(
          Reason.STALE_START_COUNT,
          String.format(
                  Locale.ROOT,
                  "%s reports %d starts, but %d starts are known: it runs on an old copy"
                      + " of its",
                  describe(theirs),
                  theirs.startCount(),
                  known.startCount())
              + " data directory");
    }
    boolean isOtherProcess = theirs.process() != known.process();
    if ((theirs.startCount() == known.startCount() && isOtherProcess) || theirs.hasMissed(known)) {
      return connected && responsive
          ? cloned(theirs)
          : rejection(
              Reason.STALE_START_COUNT,
              "another process has already continued from the state of "
                  + describe(theirs)
                  + ": it runs on an old copy of its data directory");
    }
    return isOtherProcess && connected && responsive ? cloned(theirs) : null;
  }

  private static String describeExpected(int expected) {
    return expected == ANY_NODE || expected >= FIRST_SEED ? "another node" : "node " + expected;
  }

  private static HandshakeRejection cloned(Hello.Sender theirs) {
    return rejection(
        Reason.CLONED,
        String.format(
            Locale.ROOT,
            "two processes run as %s, one of them on a copy of the other's data directory",
            describe(theirs)));
  }

  static HandshakeRejection routerWithNodeNumber(Hello router) {
    return rejection(
        Reason.NUMBER_TAKEN,
        describe(router) + " has the number of a storage node: give it another number");
  }

  private static HandshakeRejection numberTaken(Hello.Sender theirs, Hello.Sender known) {
    return rejection(
        Reason.NUMBER_TAKEN,
        String.format(
            Locale.ROOT,
            "%s and %s have the same number: assign a different number to one of them",
            describe(theirs),
            describe(known)));
  }

  private static HandshakeRejection rejection(Reason reason, String message) {
    return new HandshakeRejection(reason, false, message);
  }

  private static String describe(Hello hello) {
    return describe(hello.sender());
  }

  private static String describe(Hello.Sender sender) {
    return (sender.isRouter() ? "router " : "node ") + NodeIdentity.text(sender.identity());
  }

  private static String versions(Hello hello) {
    int min = hello.cluster().versionMin();
    return min == hello.versionMax()
        ? "cluster version " + min
        : "cluster versions " + min + " to " + hello.versionMax();
  }

  static void encode(HandshakeRejection rejection, MessageOutput out) {
    out.varint(1, rejection.reason().number());
    out.text(2, rejection.message());
  }

  static HandshakeRejection decode(MessageInput in) throws IOException {
    int reason = 0;
    String message = "";
    while (in.next()) {
      switch (in.field()) {
        case 1 -> reason = in.count();
        case 2 -> message = in.text();
        default -> {}
      }
    }
    return new HandshakeRejection(Reason.of(reason), true, message);
  }
}
