package dev.evenkeel.simulation.model;

import dev.evenkeel.simulation.model.Acceptors.Report;
import dev.evenkeel.simulation.model.Acceptors.Vote;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The messages of each ballot: promises with their reports, proposals and votes.
final class Ballots {
  /// The minimum number of ballots to retain. Older ones are discarded.
  private static final int KEPT = 64;

  private final TreeMap<AbstractBallot, Campaign> campaigns = new TreeMap<>();

  /// The ballot with which each node is a candidate or a leader.
  private final Map<Long, AbstractBallot> leading = new HashMap<>();

  /// The messages of one ballot.
  static final class Campaign {
    private final long from;
    private final Map<Long, Report> reports = new HashMap<>();
    private final TreeMap<Long, Long> proposals = new TreeMap<>();
    private final TreeMap<Long, Set<Long>> votes = new TreeMap<>();
    private boolean settled;

    private Campaign(long from) {
      this.from = from;
    }

    long from() {
      return from;
    }

    boolean hasReport(long node) {
      return reports.containsKey(node);
    }

    void report(long node, Report report) {
      reports.put(node, report);
    }

    @Nullable Long proposal(long slot) {
      return proposals.get(slot);
    }

    void propose(long slot, long digest) {
      proposals.put(slot, digest);
    }

    boolean voted(long slot, long node) {
      return votes.getOrDefault(slot, Set.of()).contains(node);
    }

    void vote(long slot, long node) {
      votes.computeIfAbsent(slot, _ -> new HashSet<>()).add(node);
    }

    /// Whether some quorum reported no vote for the slot, so that any entry may be proposed.
    boolean isFree(AbstractConfiguration configuration, long slot) {
      return configuration.quorums().stream()
          .anyMatch(quorum -> allReported(quorum, slot) && highest(quorum, slot) == null);
    }

    /// Whether some quorum's reports require this entry to be proposed again.
    boolean isReported(AbstractConfiguration configuration, long slot, long digest) {
      return configuration.quorums().stream()
          .filter(quorum -> allReported(quorum, slot))
          .map(quorum -> highest(quorum, slot))
          .anyMatch(vote -> vote != null && vote.digest() == digest);
    }

    /// Whether the leader knows every entry chosen in lower ballots. This stays true once set,
    /// since all later entries are its own (R2).
    boolean isSettled() {
      return settled;
    }

    /// Updates the settled flag after the leader has applied everything up to the slot. It is
    /// settled if a quorum of the configuration in effect after that slot reported no later votes.
    void settle(AbstractConfiguration configuration, long slot) {
      settled =
          configuration.isQuorum(node -> {
            Report report = reports.get(node);
            return report != null && report.isEmptyAbove(slot);
          });
    }

    /// Whether every member of the quorum reported on the slot. A truncated log does not count as a
    /// report (R4).
    private boolean allReported(Set<Long> quorum, long slot) {
      return quorum.stream()
          .map(reports::get)
          .allMatch(report -> report != null && report.truncated() < slot);
    }

    private @Nullable Vote highest(Set<Long> quorum, long slot) {
      return reports.entrySet().stream()
          .filter(entry -> quorum.contains(entry.getKey()))
          .map(entry -> entry.getValue().votes().get(slot))
          .filter(vote -> vote != null && vote.counts())
          .max(Comparator.comparing(Vote::ballot))
          .orElse(null);
    }
  }

  @Nullable Campaign campaign(AbstractBallot ballot) {
    return campaigns.get(ballot);
  }

  /// Whether any node has campaigned with a higher ballot.
  boolean isOvertaken(AbstractBallot ballot) {
    return !campaigns.isEmpty() && ballot.isBelow(campaigns.lastKey());
  }

  Campaign begin(AbstractBallot ballot, long from) {
    Campaign campaign = new Campaign(from);
    campaigns.put(ballot, campaign);
    leading.put(ballot.node(), ballot);
    if (campaigns.size() > 2 * KEPT) {
      Set<AbstractBallot> led = new HashSet<>(leading.values());
      AbstractBallot oldest = campaigns.keySet().stream().skip(KEPT).findFirst().orElseThrow();
      campaigns.headMap(oldest).keySet().removeIf(old -> !led.contains(old));
    }
    return campaign;
  }

  /// Returns the ballot with which the node is a candidate or a leader, or null.
  @Nullable AbstractBallot led(long node) {
    return leading.get(node);
  }

  /// Returns the nodes that consider themselves candidates or leaders.
  Set<Long> leaders() {
    return leading.keySet();
  }

  boolean leads(AbstractBallot ballot) {
    return ballot.equals(led(ballot.node()));
  }

  /// Ends the node's leadership, unless the ballot it adopted is its own.
  void stepDown(long node, AbstractBallot adopted) {
    if (adopted.node() != node) {
      leading.remove(node);
    }
  }

  void stop(long node) {
    leading.remove(node);
  }

  /// Discards the proposals and votes for slots up to this one.
  void forget(long slot) {
    for (Campaign campaign : campaigns.values()) {
      campaign.proposals.headMap(slot + 1).clear();
      campaign.votes.headMap(slot + 1).clear();
    }
  }

  /// Whether the slot has a quorum of votes in the campaign.
  static boolean isChosen(Campaign campaign, long slot, AbstractConfiguration configuration) {
    return configuration.isQuorum(node -> campaign.voted(slot, node));
  }
}
