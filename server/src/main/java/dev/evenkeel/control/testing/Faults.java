package dev.evenkeel.control.testing;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.FaultKind;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.environment.Clock;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// The faults that tests have requested from this process. Thread-safe and non-blocking.
public final class Faults {
  private static final int FAULTS_MAX = 100;

  private final Clock clock;
  private final List<Fault> faults = new CopyOnWriteArrayList<>();

  public Faults(Clock clock) {
    this.clock = clock;
  }

  /// Returns the faults that may still have an effect, oldest first.
  List<Fault> active() {
    if (faults.isEmpty()) {
      return List.of();
    }
    long now = clock.wallMillis();
    faults.removeIf(fault -> !fault.isActive(now));
    return List.copyOf(faults);
  }

  void add(Fault fault) {
    if (active().size() >= FAULTS_MAX) {
      throw ApiException.validation(
          "There are already " + FAULTS_MAX + " faults; run 'evenkeel fault clear'");
    }
    faults.add(fault);
  }

  void clear() {
    faults.clear();
  }

  /// Whether a table must stay CREATING for now.
  public boolean holdsCreation(Table table) {
    if (table.status() != Table.Status.CREATING) {
      return false;
    }
    long age = clock.wallMillis() - table.identity().createdMillis();
    return of(FaultKind.SLOW_CREATE, table).stream()
        .anyMatch(fault -> fault.strikesCreation(table.id()) && fault.isWithinMillis(age));
  }

  /// Whether a table's expired items must stay for now.
  public boolean holdsExpiry(Table table) {
    return !of(FaultKind.NO_EXPIRY, table).isEmpty();
  }

  private List<Fault> of(FaultKind kind, Table table) {
    return active().stream()
        .filter(fault -> fault.kind() == kind && fault.isFor(table.name()) && !table.isInternal())
        .toList();
  }
}
