package dev.evenkeel.control.testing;

import dev.evenkeel.data.model.FaultKind;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One run of a sweep's action, with one [Trial] or without any fault.
final class FaultRun implements Run {
  /// An action that retries every error would never end, so an outage ends after this many
  /// requests.
  private static final int OUTAGE_REQUESTS = 50;

  private final @Nullable Trial trial;

  /// Fails the requests that follow a crash.
  private final Fault outage = Fault.crash(OUTAGE_REQUESTS);

  private final AtomicInteger toTarget = new AtomicInteger();
  private final Set<String> functions = new ConcurrentSkipListSet<>();
  private volatile @Nullable Start start;
  private volatile @Nullable Fault fault;
  private volatile boolean isRedelivered;

  /// Whether the struck request may be that of a trigger's function.
  private volatile boolean isInTrigger;

  private volatile boolean isOutageOver;

  /// @param trial null for a run without faults
  FaultRun(@Nullable Trial trial) {
    this.trial = trial;
  }

  @Nullable Trial trial() {
    return trial;
  }

  /// Call once the action has begun.
  Start start() {
    return Objects.requireNonNull(start);
  }

  /// Returns the functions that triggers have called.
  Set<String> functions() {
    return functions;
  }

  @Override
  public Step actionStep() {
    return Step.ACTION;
  }

  @Override
  public void begin(Start begun) {
    start = begun;
    if (trial != null) {
      List<WriteHistory.Entry> undone =
          trial.kind().hidesEarlierWrites() ? begun.earlier() : List.of();
      fault =
          new Fault(
              0, trial.fault(), 0, new TableCopies(begun.database()).of(trial.fault(), undone));
    }
  }

  @Override
  public void admit(RecordedCall call, Consumer<List<Fault>> proceed) {
    if (afterCrash() != null && !isOutageOver) {
      proceed.accept(List.of(outage));
    } else if (trial != null
        && trial.target().equals(Trial.Target.of(call))
        && toTarget.incrementAndGet() == trial.position()) {
      isInTrigger = start().isInTrigger().getAsBoolean();
      proceed.accept(List.of(Objects.requireNonNull(fault)));
    } else {
      proceed.accept(List.of());
    }
  }

  @Override
  public @Nullable String endAction() {
    if (hasStruck()) {
      isOutageOver = true;
    }
    return null;
  }

  @Override
  public @Nullable Step afterCrash() {
    return trial != null && hasStruck() ? trial.kind().afterCrash() : null;
  }

  @Override
  public boolean keepsExpired(String table) {
    return Trial.noExpiry(table).equals(trial);
  }

  /// The number of batches depends on timing, so all batches of the function arrive twice.
  @Override
  public boolean redelivers(String function) {
    boolean isStruck = Trial.redelivery(function).equals(trial);
    if (isStruck) {
      isRedelivered = true;
    }
    return isStruck;
  }

  /// A crash of a function ends with its call, because the trigger then calls it again.
  @Override
  public void onInvoked(String function) {
    functions.add(function);
    if (isInTrigger && hasStruck()) {
      isOutageOver = true;
    }
  }

  boolean hasStruck() {
    @Nullable Fault given = fault;
    return given != null
        && (given.struck() > 0
            || isRedelivered
            || (given.kind() == FaultKind.NO_EXPIRY
                && start().database().tables().stream().anyMatch(it -> keepsExpired(it.name()))));
  }
}
