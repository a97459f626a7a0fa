package dev.evenkeel.engine.paxos.world;

import dev.evenkeel.engine.paxos.AcceptorRecord;
import dev.evenkeel.engine.paxos.Ballot;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.engine.paxos.Value;
import java.util.TreeMap;

/// The state that results from applying one group's log records.
final class LogImage {
  final TreeMap<Long, Entry> entries = new TreeMap<>();
  Ballot promised = Ballot.NONE;
  long chosen;

  /// The slot after which the log starts, and the configuration in effect there.
  long truncated;

  long configurationSlot;
  Configuration configuration;

  LogImage(Configuration first) {
    this.configuration = first;
  }

  LogImage copy() {
    LogImage copy = new LogImage(configuration);
    copy.entries.putAll(entries);
    copy.promised = promised;
    copy.chosen = chosen;
    copy.truncated = truncated;
    copy.configurationSlot = configurationSlot;
    return copy;
  }

  void apply(AcceptorRecord record) {
    switch (record) {
      case AcceptorRecord.Promised(var ballot) -> promise(ballot);
      case AcceptorRecord.Accepted(var entry, var known) -> {
        promise(entry.ballot());
        chosen = Math.max(chosen, known);
        if (entry.slot() > truncated) {
          entries.put(entry.slot(), entry);
        }
      }
      case AcceptorRecord.Based(var slot, var inEffect) -> {
        release(slot, slot, inEffect);
        chosen = Math.max(chosen, slot);
      }
    }
  }

  private void promise(Ballot ballot) {
    if (ballot.compareTo(promised) > 0) {
      promised = ballot;
    }
  }

  /// Discards the entries up to `slot`, which are all chosen.
  void release(long slot) {
    long changed = configurationSlot;
    Configuration inEffect = configuration;
    for (Entry entry : entries.headMap(slot, true).values()) {
      if (entry.value() instanceof Value.Reconfigure(var next)) {
        changed = entry.slot();
        inEffect = next;
      }
    }
    release(slot, changed, inEffect);
  }

  /// Restarts the log after `slot`, regardless of its earlier contents.
  void release(long slot, long newConfigurationSlot, Configuration inEffect) {
    if (slot > truncated) {
      truncated = slot;
      entries.headMap(slot, true).clear();
      configurationSlot = newConfigurationSlot;
      configuration = inEffect;
    }
  }
}
