package dev.evenkeel.tools.gameday;

import dev.evenkeel.tools.cluster.Member;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;

/// One fault, with the nodes that it affects.
///
/// @param nodes for a cut link, the sender and then the receiver
public record Fault(Kind kind, List<Member> nodes) {
  /// The kinds of fault. The command line and the fault command use the labels.
  public enum Kind {
    /// The nodes stop at once, and lose their unsynced data.
    POWER_OFF,
    /// The process is killed, but its machine keeps running.
    CRASH,
    LOSE_ZONE,
    FREEZE,
    /// The traffic from one node to another is dropped, but not that in the other direction.
    CUT_LINK,
    FILL_DISK,
    /// One table receives far more requests than its capacity allows.
    OVERLOAD,
    LOSE_ARCHIVE,

    /// Two of three nodes lose their disks, one after the other. `evenkeel recover` ends the
    /// outage.
    LOSE_QUORUM;

    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /// Chooses the nodes at random.
  ///
  /// @param mayLoseQuorum whether a power failure may affect several zones
  static Fault draw(Kind kind, List<Member> members, boolean mayLoseQuorum, Random random) {
    List<Member> shuffled = new ArrayList<>(members);
    Collections.shuffle(shuffled, random);
    Member first = shuffled.getFirst();
    List<Member> nodes =
        switch (kind) {
          case POWER_OFF -> {
            // Only a failure of a majority shows whether acknowledged writes were synced.
            int count = mayLoseQuorum ? 1 + random.nextInt(3) : 1;
            yield count == 3
                ? members
                : members.stream().filter(shuffled.subList(0, count)::contains).toList();
          }
          case CRASH, FREEZE, FILL_DISK -> List.of(first);
          case LOSE_ZONE ->
              members.stream().filter(each -> each.zone().equals(first.zone())).toList();
          case CUT_LINK ->
              List.of(
                  first,
                  shuffled.stream()
                      .filter(each -> !each.zone().equals(first.zone()))
                      .findFirst()
                      .orElseThrow());
          case LOSE_QUORUM -> shuffled.subList(0, 2);
          case OVERLOAD, LOSE_ARCHIVE -> List.of();
        };
    return new Fault(kind, nodes);
  }

  /// Whether an outage is to be expected.
  boolean losesQuorum() {
    return kind == Kind.POWER_OFF && nodes.stream().map(Member::zone).distinct().count() > 1;
  }

  @Override
  public String toString() {
    String names =
        (nodes.size() == 1 ? "node " : "nodes ")
            + nodes.stream()
                .map(each -> Integer.toString(each.node()))
                .collect(Collectors.joining(", "));
    return switch (kind) {
      case POWER_OFF -> "power off " + names;
      case CRASH -> "kill " + names;
      case LOSE_ZONE -> "lose zone " + nodes.getFirst().zone() + " (" + names + ")";
      case FREEZE -> "freeze " + names;
      case CUT_LINK -> "cut the link from " + nodes.getFirst() + " to " + nodes.getLast();
      case FILL_DISK -> "fill the disk of " + names;
      case OVERLOAD -> "overload one table";
      case LOSE_ARCHIVE -> "lose the archive";
      case LOSE_QUORUM -> "lose the disks of " + names;
    };
  }
}
