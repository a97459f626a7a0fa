package dev.evenkeel.engine.paxos;

import java.util.List;

/// The state that a replica recovered from disk at startup.
///
/// @param promised the highest ballot in which it promised or accepted
/// @param applied the store has applied every slot up to this one; for a log replica, the slot
///   after which its log starts
/// @param configurationSlot the slot of the entry that introduced `configuration`; 0 for a group's
///   initial configuration
/// @param configuration the configuration in effect after `applied`
/// @param chosen every slot up to this one was known to be chosen; at least `applied`
/// @param accepted the entries after `applied`, in slot order and without gaps
/// @param truncated the log on disk starts after this slot. Must equal `applied` unless the log
///   proves that its entries up to there are the chosen ones, either by recording `applied` as
///   chosen or by holding that entry in the ballot in which it was applied. The proof can be
///   missing because the store may become durable before the log or come from a snapshot.
/// @param restoring whether the store is waiting for a snapshot
/// @param stage the group's lifecycle stage
public record Recovered(
    Ballot promised,
    long applied,
    long configurationSlot,
    Configuration configuration,
    long chosen,
    List<Entry> accepted,
    long truncated,
    boolean restoring,
    Stage stage) {
  /// The lifecycle stages of a group.
  public enum Stage {
    /// The group is starting as the child of a split (R9). Its promise becomes durable with the
    /// first record that the host appends for it.
    BORN,
    ALIVE,
    /// The group has applied a split.
    ENDED
  }

  public Recovered {
    accepted = List.copyOf(accepted);
  }

  public Recovered(
      Ballot promised,
      long applied,
      long configurationSlot,
      Configuration configuration,
      long chosen,
      List<Entry> accepted,
      long truncated,
      boolean restoring) {
    this(
        promised,
        applied,
        configurationSlot,
        configuration,
        chosen,
        accepted,
        truncated,
        restoring,
        Stage.ALIVE);
  }

  /// Returns this state for a replica whose store has turned out to be invalid.
  public Recovered withoutStore() {
    return new Recovered(
        promised,
        applied,
        configurationSlot,
        configuration,
        chosen,
        accepted,
        truncated,
        true,
        stage);
  }

  /// Returns the state of a new, empty group.
  public static Recovered fresh(Configuration first) {
    return new Recovered(Ballot.NONE, 0, 0, first, 0, List.of(), 0, false);
  }
}
