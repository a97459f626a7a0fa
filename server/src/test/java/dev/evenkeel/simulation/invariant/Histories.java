package dev.evenkeel.simulation.invariant;

import dev.evenkeel.simulation.Service;
import java.util.ArrayList;
import java.util.List;

/// All key histories of a run. A full history is checked as soon as all of its outcomes are final.
public final class Histories {
  private final Service region;
  private final List<History> open = new ArrayList<>();
  private long checked;

  public Histories(Service region) {
    this.region = region;
    region.whenSettled(this::settle);
  }

  /// Starts the history of a new key.
  ///
  /// @param initial the key's initial state
  public History open(String key, String initial) {
    History history = new History(key, initial);
    open.add(history);
    return history;
  }

  /// Returns the current logical timestamp.
  public long now() {
    return region.simulator().steps();
  }

  /// Records that operations with an unknown outcome can no longer take effect.
  private void settle() {
    open.forEach(history -> history.settle(now()));
    checkFull();
  }

  private void checkFull() {
    open.removeIf(history -> {
      boolean ready = history.isFull() && history.isSettled();
      if (ready) {
        history.check();
        checked++;
      }
      return ready;
    });
  }

  /// Checks the remaining histories at the end of a run.
  public void checkAll() {
    open.forEach(History::check);
    checked += open.size();
    open.clear();
  }

  /// Returns the number of histories checked.
  public long checked() {
    return checked;
  }
}
