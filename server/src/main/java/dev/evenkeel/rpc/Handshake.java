package dev.evenkeel.rpc;

import dev.evenkeel.environment.Network;
import dev.evenkeel.rpc.Refusal.Reason;
import java.io.IOException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Decides from their hellos whether two nodes may communicate.
final class Handshake {
  /// The expected node number of an inbound link, where any node may connect.
  static final int ANY_NODE = -1;

  /// Numbers from this value up denote seed addresses whose node is not known yet.
  static final int DOORS = NodeIdentity.NODES_MAX;

  private static final String WHERE_VERSIONS_DIFFER =
      ": stop all nodes, keep a copy of their data directories, and start the same release"
          + " everywhere";

  private final Hello ours;

  Handshake(Hello ours) {
    this.ours = ours;
  }

  /// @param expected the node that this side dialed, or [#ANY_NODE]
  /// @return the reason to reject the peer, or null to accept it
  @Nullable Refusal judge(Hello theirs, int expected, Network.Connection connection) {
    if (!theirs.region().equals(ours.region())) {
      return refusal(
          Reason.OTHER_REGION,
          String.format(
              Locale.ROOT,
              "%s belongs to region '%s', %s to region '%s'",
              text(theirs),
              theirs.region(),
              text(ours),
              ours.region()));
    }
    if (theirs.versionMin() > ours.versionMax() || theirs.versionMax() < ours.versionMin()) {
      return refusal(
          Reason.UNKNOWN_VERSION,
          String.format(
              Locale.ROOT,
              "%s supports %s, but %s supports %s" + WHERE_VERSIONS_DIFFER,
              text(theirs),
              versions(theirs),
              text(ours),
              versions(ours)));
    }
    if (theirs.process() == ours.process() && theirs.identity() == ours.identity()) {
      return refusal(
          Reason.OTHER_NODE,
          String.format(
              Locale.ROOT, "the address of %s leads back to %s", bearer(expected), text(ours)));
    }
    @Nullable Refusal sameNumber = judgeNumber(theirs);
    return sameNumber == null ? judgeAddress(theirs, expected, connection) : sameNumber;
  }

  private @Nullable Refusal judgeNumber(Hello theirs) {
    if (theirs.identity() == ours.identity()) {
      return refusal(
          Reason.OWN_IDENTITY,
          String.format(
                  Locale.ROOT,
                  "two processes run as %s, one of them on a copy of the other's data directory:"
                      + " stop the",
                  text(ours))
              + " copy and give it an empty directory");
    }
    return theirs.node() == ours.node() ? numberTaken(theirs, ours) : null;
  }

  private @Nullable Refusal judgeAddress(Hello theirs, int expected, Network.Connection by) {
    if (expected != ANY_NODE && expected < DOORS && theirs.node() != expected) {
      return refusal(
          Reason.OTHER_NODE,
          String.format(Locale.ROOT, "the address of node %d leads to %s", expected, text(theirs)));
    }
    if (!by.mayBe(theirs.node())) {
      return refusal(
          Reason.OTHER_NODE,
          String.format(Locale.ROOT, "the certificate of %s does not name it", text(theirs)));
    }
    return null;
  }

  /// Decides whether a peer may replace the process previously known under its node number.
  ///
  /// A later start of the same data directory replaces an earlier one only after the earlier
  /// process is gone. If it is still responsive, one of the two runs on a copy, and the earlier one
  /// may hold leases.
  ///
  /// @param known the latest hello received for that node number
  /// @param connected whether the known process is connected
  /// @param heard whether the known process has sent anything recently; see [Peer#SILENCE_MAX]
  /// @return the reason to reject the peer, or null to accept it
  static @Nullable Refusal judgeAgain(Hello theirs, Hello known, boolean connected, boolean heard) {
    if (theirs.identity() != known.identity()) {
      return connected ? numberTaken(theirs, known) : null;
    }
    if (theirs.life() < known.life()) {
      return refusal(
          Reason.OLDER_LIFE,
          String.format(
                  Locale.ROOT,
                  "%s reports %d starts, but %d starts are known: it runs on an old copy"
                      + " of its",
                  text(theirs),
                  theirs.life(),
                  known.life())
              + " data directory");
    }
    boolean another = theirs.process() != known.process();
    if (theirs.life() == known.life() && another) {
      return cloned(theirs);
    }
    return another && connected && heard ? cloned(theirs) : null;
  }

  private static String bearer(int expected) {
    return expected == ANY_NODE || expected >= DOORS ? "another node" : "node " + expected;
  }

  private static Refusal cloned(Hello theirs) {
    return refusal(
        Reason.CLONED,
        String.format(
            Locale.ROOT,
            "two processes run as %s, one of them on a copy of the other's data directory",
            text(theirs)));
  }

  private static Refusal numberTaken(Hello theirs, Hello known) {
    return refusal(
        Reason.NUMBER_TAKEN,
        String.format(
            Locale.ROOT,
            "%s and %s have the same number: assign a different number to one of them",
            text(theirs),
            text(known)));
  }

  private static Refusal refusal(Reason reason, String sentence) {
    return new Refusal(reason, false, sentence);
  }

  private static String text(Hello hello) {
    return "node " + NodeIdentity.text(hello.identity());
  }

  private static String versions(Hello hello) {
    return hello.versionMin() == hello.versionMax()
        ? "protocol version " + hello.versionMin()
        : "protocol versions " + hello.versionMin() + " to " + hello.versionMax();
  }

  static void encode(Refusal refusal, MessageOutput out) {
    out.varint(1, refusal.reason().number());
    out.text(2, refusal.sentence());
  }

  static Refusal decode(MessageInput in) throws IOException {
    int reason = 0;
    String sentence = "";
    while (in.next()) {
      switch (in.field()) {
        case 1 -> reason = in.count();
        case 2 -> sentence = in.text();
        default -> {}
      }
    }
    return new Refusal(Reason.of(reason), true, advised(Reason.of(reason), sentence));
  }

  /// Replaces the advice in a version mismatch message, because earlier releases give different
  /// advice.
  private static String advised(Reason reason, String sentence) {
    int advice = sentence.lastIndexOf(": ");
    return reason == Reason.UNKNOWN_VERSION && advice >= 0
        ? sentence.substring(0, advice) + WHERE_VERSIONS_DIFFER
        : sentence;
  }
}
