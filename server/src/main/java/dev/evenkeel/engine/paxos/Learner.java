package dev.evenkeel.engine.paxos;

/// The Paxos learner. Tracks the chosen prefix of the log and whether it contains a split, and
/// delivers chosen entries in slot order.
final class Learner {
  private final AcceptedLog log;
  private final Configurations configurations;
  private final Effects effects;
  private long chosen;
  private boolean ended;

  Learner(
      AcceptedLog log, Configurations configurations, Effects effects, long chosen, boolean ended) {
    this.log = log;
    this.configurations = configurations;
    this.effects = effects;
    this.chosen = chosen;
    this.ended = ended;
  }

  /// Whether a split has been chosen (R9).
  boolean hasEnded() {
    return ended;
  }

  /// Returns the slot up to which all entries are known to be chosen. Up to that slot, the log
  /// holds the chosen values.
  long chosen() {
    return chosen;
  }

  /// Marks slots up to `upTo` as chosen and delivers their entries. The log must already hold the
  /// chosen values.
  ///
  /// @return whether any of the entries changed the configuration
  boolean advance(long upTo) {
    boolean reconfigured = false;
    while (chosen < upTo) {
      Entry entry = log.get(chosen + 1);
      chosen++;
      log.chosen(chosen);
      if (entry.value() instanceof Value.Reconfigure(var next)) {
        configurations.chosen(entry.slot(), next);
        reconfigured = true;
      }
      ended |= entry.value() instanceof Value.Split;
      effects.choose(entry);
    }
    return reconfigured;
  }

  void based(long slot) {
    chosen = slot;
  }
}
