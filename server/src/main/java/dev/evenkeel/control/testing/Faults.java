package dev.evenkeel.control.testing;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.FaultKind;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.environment.Clock;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The faults that tests have requested from this process. Thread-safe and non-blocking.
final class Faults {
  private static final int FAULTS_MAX = 100;

  private final ReentrantLock lock = new ReentrantLock();
  private final Clock clock;
  private final Consumer<String> warnings;
  private final List<Fault> faults = new CopyOnWriteArrayList<>();
  private final AtomicLong ids = new AtomicLong();

  /// The latest faults that have ended, so that a test can still read their strikes.
  private final Queue<Fault.Summary> ended = new ArrayDeque<>();

  Faults(Clock clock, Consumer<String> warnings) {
    this.clock = clock;
    this.warnings = warnings;
  }

  /// Returns the faults that may still have an effect, oldest first.
  List<Fault> active() {
    if (faults.isEmpty()) {
      return List.of();
    }
    long now = clock.wallMillis();
    end(fault -> !fault.isActive(now));
    return List.copyOf(faults);
  }

  List<Fault.Summary> ended() {
    lock.lock();
    try {
      return List.copyOf(ended);
    } finally {
      lock.unlock();
    }
  }

  /// Returns the fault's ID.
  long add(Fault.Request request, @Nullable TableCopy copy) {
    if (active().size() >= FAULTS_MAX) {
      throw ApiException.validation(
          "There are already " + FAULTS_MAX + " faults; run 'evenkeel fault clear'");
    }
    long id = ids.incrementAndGet();
    faults.add(new Fault(id, request, clock.wallMillis(), copy));
    return id;
  }

  void clear() {
    end(_ -> true);
  }

  void onReset() {
    end(fault -> !fault.request().isKept());
  }

  /// A kept fault may be meant for a later test, and gets no warning yet.
  void onTestEnd() {
    active().stream()
        .filter(fault -> !fault.request().isKept())
        .forEach(fault -> fault.takeWarning().ifPresent(warnings));
  }

  private void end(Predicate<Fault> ends) {
    lock.lock();
    try {
      for (Fault fault : List.copyOf(faults)) {
        if (ends.test(fault)) {
          faults.remove(fault);
          fault.takeWarning().ifPresent(warnings);
          ended.add(fault.summary());
          if (ended.size() > FAULTS_MAX) {
            ended.remove();
          }
        }
      }
    } finally {
      lock.unlock();
    }
  }

  /// Whether a table must stay CREATING for now.
  boolean holdsCreation(Table table) {
    if (table.status() != Table.Status.CREATING) {
      return false;
    }
    long age = clock.wallMillis() - table.identity().createdMillis();
    return of(FaultKind.SLOW_CREATE, table).stream()
        .anyMatch(fault -> fault.strikesCreation(table.id()) && fault.isWithinMillis(age));
  }

  /// Whether a table's expired items must stay for now.
  boolean holdsExpiry(Table table) {
    return !of(FaultKind.NO_EXPIRY, table).isEmpty();
  }

  /// Whether a trigger must deliver a batch again.
  boolean redelivers() {
    return active().stream().anyMatch(it -> it.kind() == FaultKind.REDELIVERY && it.strikes());
  }

  private List<Fault> of(FaultKind kind, Table table) {
    return active().stream()
        .filter(fault -> fault.kind() == kind && fault.isFor(table.name()) && !table.isInternal())
        .toList();
  }
}
