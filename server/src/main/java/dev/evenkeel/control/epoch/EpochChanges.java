package dev.evenkeel.control.epoch;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.Epoch;
import dev.evenkeel.cluster.catalogue.Epoch.Reason;
import dev.evenkeel.cluster.catalogue.ScheduleStore;
import dev.evenkeel.cluster.catalogue.Timeline;
import dev.evenkeel.cluster.catalogue.Transfer;
import dev.evenkeel.cluster.catalogue.TransferState;
import dev.evenkeel.cluster.catalogue.TriggerStore;
import dev.evenkeel.data.model.BackupSchedule;
import dev.evenkeel.data.model.GlobalTable;
import dev.evenkeel.data.model.KinesisDestination;
import dev.evenkeel.data.model.RestoreState;
import dev.evenkeel.data.model.StreamSettings;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableStreams;
import dev.evenkeel.data.model.Trigger;
import dev.evenkeel.service.globaltable.peer.PairedRegion;
import dev.evenkeel.service.globaltable.peer.PeerHistories;
import dev.evenkeel.service.globaltable.peer.PeerStore;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Everything that a new epoch changes in the catalogue. Methods block.
///
/// | Subject | Recovery | Put back | Clone | Self-contained copy |
/// |---|---|---|---|---|
/// | Triggers, destinations, bulk puts | stop | stop | stop | stop |
/// | Streams | stay, because slots skip ahead | replaced | replaced | replaced |
/// | Backup schedules | stay | pause | pause | pause |
/// | Timeline | new | new | new | stays |
/// | Global replicas | outdated | outdated | regional | stay |
record EpochChanges(EpochContext context, Epoch epoch) {
  private static final int NAMES_MAX = 20;

  /// Describes the changes to the operator.
  List<String> describe() {
    List<String> lines = new ArrayList<>();
    add(
        "These streams are replaced, so their consumers need the new ARN",
        tables(this::replacesStream),
        lines);
    add(
        "These triggers are disabled",
        new TriggerStore(context.system())
            .mappings().stream()
                .filter(each -> each.state() == Trigger.State.ENABLED)
                .map(Trigger::uuid),
        lines);
    add(
        "The Kinesis destinations of these tables are disabled",
        tables(table -> table.derivedState().streams().destination() != null),
        lines);
    add(
        "These backup schedules are paused, and no longer expire their earlier backups",
        new ScheduleStore(context.system()).all().stream().map(BackupSchedule::name),
        lines);
    add("These bulk puts are cancelled", bulkPuts().map(Transfer::id), lines);
    boolean isClone = epoch.reason() == Reason.CLONE;
    add(
        isClone
            ? "These global tables become regional"
            : "These global replicas reject writes until you run 'evenkeel replicas rejoin'",
        tables(table -> table.global() != null),
        lines);
    if (isClone) {
      add("The pairings with these regions end", peers().map(PairedRegion::region), lines);
    } else {
      lines.add("Writes that the cluster accepted after the copy was made stay lost.");
    }
    if (context.archive() != null && !isClone) {
      lines.add(
          "The recovery period starts again. Earlier times stay in timeline "
              + context.history().timeline().id()
              + ".");
    }
    return lines;
  }

  private static void add(String heading, Stream<String> subjects, List<String> lines) {
    List<String> names = subjects.toList();
    if (!names.isEmpty()) {
      lines.add(
          heading
              + ": "
              + String.join(", ", names.subList(0, Math.min(names.size(), NAMES_MAX)))
              + (names.size() > NAMES_MAX ? " and " + (names.size() - NAMES_MAX) + " more." : "."));
    }
  }

  private Stream<String> tables(Predicate<Table> filter) {
    return context.catalogue().tables().stream().filter(filter).map(Table::name);
  }

  private Stream<Transfer> bulkPuts() {
    return context.transfers().all().stream().filter(each -> each.isBulkPut() && each.isRunning());
  }

  private Stream<PairedRegion> peers() {
    return PeerStore.peersIn(context.system()).stream();
  }

  /// Writes the changes. Does nothing once the epoch has begun.
  void apply() {
    Catalogue catalogue = context.catalogue();
    catalogue.refresh();
    for (Table table : catalogue.tables()) {
      catalogue.change(
          table.name(), whilePending(it -> withReplica(withStream(withoutDestination(it)))));
    }
    TriggerStore triggers = new TriggerStore(context.system());
    triggers.all().forEach(each -> triggers.change(each.uuid(), whilePending(this::stopped)));
    TransferState.End cancelled =
        new TransferState.End(
            TransferState.Status.CANCELLED, epoch.sinceMillis(), "ClusterRestored", cause());
    bulkPuts()
        .forEach(each ->
            context.transfers().change(each.id(), whilePending(it -> it.stopping(cancelled))));
    if (epoch.reason() != Reason.RECOVERY) {
      pauseSchedules();
    }
    if (epoch.reason() != Reason.SELF_CONTAINED_COPY) {
      leaveWitnesses();
    }
  }

  /// The caller has read the value before this check, and writes it only if it is unchanged.
  /// Another process that has ended the pending state in between has therefore changed it too.
  private <T> UnaryOperator<T> whilePending(UnaryOperator<T> change) {
    return value -> {
      T next = change.apply(value);
      return next.equals(value) || isPending() ? next : value;
    };
  }

  private boolean isPending() {
    Epoch stored = context.epoch();
    return stored.isPending() && stored.id().equals(epoch.id());
  }

  private String cause() {
    return epoch.reason() == Reason.RECOVERY
        ? "The cluster was recovered from the loss of a quorum"
        : "The cluster runs on copied data directories";
  }

  private Table withoutDestination(Table table) {
    @Nullable KinesisDestination destination = table.derivedState().streams().destination();
    return destination == null
        ? table
        : table.withDerivedState(it ->
            it.withDestination(
                destination.with(
                    KinesisDestination.Status.DISABLED, cause(), epoch.sinceMillis())));
  }

  /// A restored table whose indexes are being backfilled gets no new schema before it serves.
  private boolean replacesStream(Table table) {
    @Nullable RestoreState restore = table.restoreState();
    return epoch.reason() != Reason.RECOVERY
        && table.derivedState().streams().current() != null
        && !hasNewStream(table)
        && table.status() != Table.Status.DELETING
        && (restore == null || restore.phase() != RestoreState.Phase.INDEXING);
  }

  private boolean hasNewStream(Table table) {
    @Nullable StreamSettings stream = table.derivedState().streams().current();
    return stream != null && TableStreams.createdMillis(stream.label()) == epoch.sinceMillis();
  }

  private Table withStream(Table table) {
    return replacesStream(table)
        ? table.withDerivedState(it -> it.withStreams(it.streams().replaced(epoch.sinceMillis())))
        : table;
  }

  private Table withReplica(Table table) {
    @Nullable GlobalTable global = table.derivedState().global();
    return global == null || epoch.reason() == Reason.SELF_CONTAINED_COPY
        ? table
        : table.withGlobal(epoch.reason() == Reason.CLONE ? null : global.outdated());
  }

  private Trigger stopped(Trigger trigger) {
    if (trigger.state() == Trigger.State.DELETING) {
      return trigger;
    }
    if (trigger.isDestination()) {
      return trigger.with(Trigger.State.DELETING, Trigger.USER_ACTION, epoch.sinceMillis());
    }
    // A recovery may have cut a partition's log below a checkpoint, so the trigger begins again.
    Trigger next =
        epoch.reason() == Reason.RECOVERY ? trigger.rewound(trigger.streamArn()) : trigger;
    return trigger.state() == Trigger.State.ENABLED
        ? next.with(Trigger.State.DISABLED, cause(), epoch.sinceMillis())
        : next;
  }

  private void pauseSchedules() {
    ScheduleStore schedules = new ScheduleStore(context.system());
    for (BackupSchedule schedule : schedules.all()) {
      long token = (epoch.id() + schedule.name()).hashCode();
      schedules.change(
          schedule.name(),
          whilePending(it -> it.inCopy(token, "the cluster runs on copied data directories")));
    }
  }

  /// The archive and the peers have seen the abandoned history. This cluster's record of the peers
  /// is as old as the copy, and must not make them look like copies.
  private void leaveWitnesses() {
    Timeline next =
        new Timeline(epoch.id(), TimeUnit.MILLISECONDS.toMicros(epoch.sinceMillis()), List.of());
    context.history().changeTimeline(whilePending(it -> it.id().equals(next.id()) ? it : next));
    if (isPending()) {
      context.history().forgetWitnesses();
      peers().forEach(peer -> PeerHistories.forget(context.system(), peer.regionId()));
    }
    if (epoch.reason() == Reason.CLONE) {
      PeerStore.removeAll(context.system(), this::isPending);
    }
  }

  /// Returns a table whose partitions could still take a write as part of the previous epoch, or
  /// null.
  @Nullable Table unconfigured() {
    return context.catalogue().tables().stream()
        .filter(table -> table.servesItems() && !table.derivedState().isConfigured())
        .filter(table -> table.global() != null || hasNewStream(table))
        .findFirst()
        .orElse(null);
  }
}
