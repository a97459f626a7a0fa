package dev.evenkeel.control.trigger;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.TableSelection;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.KinesisDestination;
import dev.evenkeel.data.model.KinesisDestination.Status;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableStreams;
import dev.evenkeel.data.model.Trigger;
import dev.evenkeel.data.monitoring.AlarmKind;
import dev.evenkeel.data.monitoring.Symptom;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.service.stream.TableStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Completes the changes of Kinesis destinations, on the system leader.
///
/// A client changes only the [KinesisDestination] in the table's catalogue entry. This class keeps
/// a [Trigger] in step with it, which delivers the destination's hidden stream. The trigger
/// outlives a deleted table until it has delivered the rest. Every step can be repeated, and writes
/// the table only if the destination is still the one that the step has seen.
public final class Destinations {
  private static final System.Logger LOGGER = System.getLogger(Destinations.class.getName());
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
  private static final Duration IDLE_INTERVAL = Duration.ofSeconds(1);

  /// How long a new destination waits for a service that is unreachable or still creates the
  /// stream.
  private static final Duration ENABLE_PATIENCE = Duration.ofSeconds(30);

  /// A table cannot get another destination while one is DISABLING. The remaining changes are
  /// therefore given up once the service has accepted none for this long.
  private static final Duration DRAIN_PATIENCE = Duration.ofMinutes(1);

  private static final String NO_TRIGGER = "The state of the delivery was lost";

  private final Triggers triggers;
  private final TriggerContext context;
  private final Catalogue catalogue;
  private final TableSelection tables;
  private final BackgroundTask task =
      BackgroundTask.onDemand("kinesis-destinations", this::advanceAll);

  /// The checks of data streams that are being enabled, with their failures. Accessed only by the
  /// task.
  private final Map<KinesisDestination, CompletableFuture<Optional<IOException>>> checks =
      new HashMap<>();

  private volatile Supplier<Duration> transitionTime = () -> Duration.ZERO;

  Destinations(Triggers triggers, TriggerContext context) {
    this.triggers = triggers;
    this.context = context;
    this.catalogue = context.region().catalogue();
    this.tables =
        catalogue.select(table -> !table.derivedState().streams().destinations().isEmpty());
  }

  /// @param minimum how long each transitional status must last
  void start(TaskRunner runner, Supplier<Duration> minimum) {
    transitionTime = minimum;
    tables.onChange(task::wake);
    runner.start(task);
  }

  void wake() {
    task.wake();
  }

  /// Returns what goes wrong with a destination, or an empty string. Blocks.
  public String problem(Table table, KinesisDestination destination) {
    @Nullable Trigger trigger =
        destination.hasEnded() ? null : triggers.store().find(uuid(table, destination));
    if (trigger == null) {
      return destination.problem();
    }
    TriggerStatus status = triggers.status(trigger);
    @Nullable KinesisDestination earlier = recentLoss(table);
    return sentences(
        sentences(
            status.isFailing() ? "Delivery is being retried: " + status.error() : "",
            status.losses()),
        earlier != null && earlier.streamArn().equals(destination.streamArn())
            ? "Before it was enabled again: " + earlier.problem()
            : "");
  }

  /// Returns the table's latest destination that was recently disabled with changes undelivered, or
  /// null. Enabling a destination does not bring those changes back.
  private @Nullable KinesisDestination recentLoss(Table table) {
    return table.derivedState().streams().destinations().reversed().stream()
        .filter(each -> each.hasLostChanges() && isLossShown(each.changedMillis()))
        .findFirst()
        .orElse(null);
  }

  private static String sentences(String first, String second) {
    return first.isEmpty() || second.isEmpty() ? first + second : first + ". " + second;
  }

  /// Reports the destinations that have recently been disabled with changes undelivered. Does not
  /// block.
  List<Symptom> symptoms() {
    List<Symptom> symptoms = new ArrayList<>();
    for (Table table : tables.tables()) {
      @Nullable KinesisDestination last = recentLoss(table);
      if (last != null) {
        symptoms.add(
            new Symptom(
                AlarmKind.TRIGGER_STALLED,
                "table " + table.name(),
                "the Kinesis destination of table "
                    + table.name()
                    + " was disabled, and has missed records",
                last.problem()));
      }
    }
    return symptoms;
  }

  private void advanceAll() throws InterruptedException {
    List<Trigger> running =
        triggers.store().all().stream()
            .filter(each -> each.isDestination() && each.state() != Trigger.State.DELETING)
            .toList();
    checks.keySet().retainAll(tables.tables().stream().map(Destinations::changing).toList());
    boolean isChanging = tables.tables().stream().anyMatch(table -> changing(table) != null);
    if (!isChanging && running.stream().allMatch(this::hasDestination)) {
      return;
    }
    task.wakeAfter(isChanging ? POLL_INTERVAL : IDLE_INTERVAL);
    if (!context.region().isSystemLeader()) {
      return;
    }
    // A trigger that is newer than this process's catalogue would seem to have no destination.
    catalogue.refresh();
    for (Table table : tables.tables()) {
      try {
        advance(table);
      } catch (IOException | ApiException e) {
        task.deferred("cannot change the Kinesis destination of table " + table.name(), e);
      }
    }
    for (Trigger trigger : running) {
      try {
        retireIfUnused(trigger);
      } catch (IOException | ApiException e) {
        task.deferred("cannot clean up after " + trigger.name(), e);
      }
    }
  }

  /// Returns the table's destination if its status is transitional, or null.
  private static @Nullable KinesisDestination changing(Table table) {
    @Nullable KinesisDestination destination = table.derivedState().streams().destination();
    return destination == null || destination.status() == Status.ACTIVE || !table.servesItems()
        ? null
        : destination;
  }

  private void advance(Table table) throws IOException, InterruptedException {
    @Nullable KinesisDestination destination = changing(table);
    if (destination == null
        || !table.derivedState().isConfigured()
        || !hasLasted(destination.changedMillis(), transitionTime.get())) {
      return;
    }
    switch (destination.status()) {
      case ENABLING -> enable(table, destination);
      case UPDATING -> update(table, destination);
      default -> disable(table, destination);
    }
  }

  private void enable(Table table, KinesisDestination destination) throws InterruptedException {
    // An earlier attempt that has stored the trigger has passed the check, and may be delivering.
    if (triggers.store().find(uuid(table, destination)) == null) {
      CompletableFuture<Optional<IOException>> check =
          checks.computeIfAbsent(destination, this::startCheck);
      if (!check.isDone()) {
        return;
      }
      checks.remove(destination);
      @Nullable IOException failure = check.join().orElse(null);
      if (failure != null) {
        if (failure instanceof RemoteResource.RejectedException
            || hasLasted(destination.changedMillis(), ENABLE_PATIENCE)) {
          finish(table, destination, Status.ENABLE_FAILED, String.valueOf(failure.getMessage()));
        }
        return;
      }
    }
    Trigger trigger = newTrigger(table, destination);
    triggers.store().putIfAbsent(trigger);
    @Nullable Trigger begun = triggers.begin(trigger);
    if (begun != null && begun.isActive()) {
      triggers.wake();
      finish(table, destination, Status.ACTIVE, "");
    }
  }

  /// A stream that does not respond must not delay the destinations of other tables, so each check
  /// has its own thread.
  private CompletableFuture<Optional<IOException>> startCheck(KinesisDestination destination) {
    CompletableFuture<Optional<IOException>> check = new CompletableFuture<>();
    context
        .tasks()
        .fork(
            "kinesis-check",
            () -> {
              try {
                checkStream(destination);
                check.complete(Optional.empty());
                task.wake();
              } catch (IOException e) {
                check.complete(Optional.of(e));
              } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
              }
            });
    return check;
  }

  private void checkStream(KinesisDestination destination)
      throws IOException, InterruptedException {
    RemoteResource stream = RemoteResource.stream(context.options(), destination.streamArn());
    Map<?, ?> response =
        stream.call(
            "DescribeStreamSummary", JsonOut.start().string("StreamName", stream.arn().name()));
    // A stream is UPDATING while it is resharded, and accepts records meanwhile.
    if (!(response.get("StreamDescriptionSummary") instanceof Map<?, ?> summary
        && summary.get("StreamStatus") instanceof String status
        && status.matches("ACTIVE|UPDATING"))) {
      throw new IOException("the data stream " + stream.arn().name() + " is not active");
    }
  }

  private Trigger newTrigger(Table table, KinesisDestination destination) {
    return new Trigger(
        uuid(table, destination),
        destination.streamArn(),
        TableStream.arn(table.arn(), destination.label()),
        false,
        Trigger.Delivery.toKinesis(destination.precision()),
        new TreeMap<>(),
        Trigger.State.ENABLED,
        Trigger.USER_ACTION,
        Trigger.Positions.NEW,
        context.nowMillis());
  }

  private void update(Table table, KinesisDestination destination) {
    Trigger.Delivery wanted = Trigger.Delivery.toKinesis(destination.precision());
    @Nullable Trigger trigger =
        triggers
            .store()
            .change(
                uuid(table, destination),
                it ->
                    it.delivery().equals(wanted)
                        ? it
                        : it.with(it.function(), wanted)
                            .with(it.state(), it.reason(), context.nowMillis()));
    if (trigger == null) {
      finish(table, destination, Status.DISABLED, NO_TRIGGER);
    } else if (hasLasted(trigger.modifiedMillis(), Triggers.SETTLED)) {
      finish(table, destination, Status.ACTIVE, "");
    }
  }

  private void disable(Table table, KinesisDestination destination) throws IOException {
    @Nullable Trigger trigger = triggers.store().find(uuid(table, destination));
    if (trigger == null) {
      finish(table, destination, Status.DISABLED, NO_TRIGGER);
      return;
    }
    // The status is read afterwards, so that it has the losses among the last records.
    boolean isDrained = triggers.isDrained(trigger);
    TriggerStatus status = triggers.status(trigger);
    if (isDrained) {
      finish(table, destination, Status.DISABLED, status.losses());
    } else if (status.isFailing()
        && hasLasted(
            Math.max(destination.changedMillis(), status.succeededMillis()), DRAIN_PATIENCE)) {
      finish(
          table,
          destination,
          Status.DISABLED,
          sentences("The last changes were not delivered: " + status.error(), status.losses()));
    } else if (context.streams().findRetained(trigger.streamArn()) == null) {
      finish(
          table,
          destination,
          Status.DISABLED,
          "The last changes may have expired before their delivery");
    }
  }

  private void finish(Table table, KinesisDestination seen, Status status, String problem) {
    KinesisDestination next = seen.with(status, problem, context.nowMillis());
    Table changed =
        catalogue.change(
            table.name(),
            now ->
                now.id() == table.id()
                        && now.servesItems()
                        && seen.equals(now.derivedState().streams().destination())
                    ? now.withDerivedState(it -> it.withDestination(next))
                    : now);
    if (!problem.isEmpty() && changed.derivedState().streams().destinations().contains(next)) {
      LOGGER.log(
          System.Logger.Level.WARNING,
          "the Kinesis destination of table " + table.name() + " is " + status + ": " + problem);
    }
  }

  private boolean hasDestination(Trigger trigger) {
    @Nullable Table table = catalogue.find(trigger.table());
    @Nullable KinesisDestination destination =
        table == null ? null : table.derivedState().streams().destination();
    return table != null && destination != null && trigger.uuid().equals(uuid(table, destination));
  }

  /// Deletes a trigger whose destination has ended, or that has delivered the rest of a deleted
  /// table.
  private void retireIfUnused(Trigger trigger) throws IOException {
    if (hasDestination(trigger)) {
      return;
    }
    @Nullable Table table = catalogue.find(trigger.table());
    if (table != null && trigger.uuid().startsWith(prefix(table))) {
      delete(trigger);
    } else if (trigger.state() == Trigger.State.DISABLED) {
      if (!isLossShown(trigger.modifiedMillis())) {
        delete(trigger);
      }
    } else if (triggers.isDrained(trigger)) {
      end(trigger, triggers.status(trigger).losses());
    } else if (context.streams().findRetained(trigger.streamArn()) == null) {
      // This also ends the trigger of a table that was deleted during a split, whose children it
      // cannot read.
      end(trigger, "The last changes of the deleted table may have expired before their delivery");
    }
  }

  /// Ends the trigger of a deleted table. After a loss, it stays for a day to keep the alarm
  /// raised.
  private void end(Trigger trigger, String losses) {
    if (losses.isEmpty()) {
      delete(trigger);
    } else {
      LOGGER.log(System.Logger.Level.WARNING, trigger.name() + ": " + losses);
      triggers
          .store()
          .change(
              trigger.uuid(), it -> it.with(Trigger.State.DISABLED, losses, context.nowMillis()));
    }
  }

  private void delete(Trigger trigger) {
    triggers
        .store()
        .change(
            trigger.uuid(),
            it ->
                it.state() == Trigger.State.DELETING
                    ? it
                    : it.with(Trigger.State.DELETING, Trigger.USER_ACTION, context.nowMillis()));
    triggers.wake();
  }

  private boolean isLossShown(long sinceMillis) {
    long now = context.region().peers().trustedTime().wallMillis();
    return now - sinceMillis < TriggerStatus.LOSS_SHOWN.toMillis();
  }

  private boolean hasLasted(long sinceMillis, Duration time) {
    return context.region().peers().trustedTime().hasLasted(sinceMillis, time);
  }

  /// Returns the ID of a destination's trigger. No client names it, so it need not be a real UUID.
  private static String uuid(Table table, KinesisDestination destination) {
    return prefix(table) + TableStreams.createdMillis(destination.label());
  }

  private static String prefix(Table table) {
    return "kinesis-" + table.id() + "-";
  }
}
