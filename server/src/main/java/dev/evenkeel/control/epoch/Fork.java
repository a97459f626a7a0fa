package dev.evenkeel.control.epoch;

import dev.evenkeel.cluster.catalogue.Epoch;
import dev.evenkeel.cluster.catalogue.Epoch.Evidence;
import dev.evenkeel.cluster.catalogue.Epoch.Reason;
import dev.evenkeel.cluster.catalogue.RegionId;
import dev.evenkeel.cluster.catalogue.Timeline;
import dev.evenkeel.data.admin.ForkNotice;
import dev.evenkeel.data.admin.ForkNotice.Choice;
import dev.evenkeel.service.globaltable.peer.PeerStore;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The ways in which a stopped copy can continue. Methods block.
///
/// @param stopped the epoch, which has its evidence
record Fork(EpochContext context, Epoch stopped, RandomGenerator random) {
  /// Copies of one state under a clock that is behind would otherwise choose the same stream
  /// labels.
  private static final int LABEL_SPREAD_MILLIS = 1_000;

  private Evidence evidence() {
    return Objects.requireNonNull(stopped.evidence());
  }

  String describeEvidence() {
    return switch (evidence()) {
      case FILES -> "its nodes have started with copied files or another --archive";
      case ARCHIVE -> "its archive has history that it did not write";
      case PEER -> "a paired region has seen history that it does not have";
    };
  }

  /// Forks a developer's process, which is copied and moved all the time, and shares nothing with
  /// its original. Returns false for any other cluster.
  boolean forkIfSelfContained() {
    boolean isAlone =
        context.options().hasPeersInside()
            || (context.archive() == null && PeerStore.peersIn(context.system()).isEmpty());
    if (context.isMultiProcess() || !isAlone) {
      return false;
    }
    boolean isWhole = evidence() == Evidence.FILES && context.archive() == null;
    replace(next(isWhole ? Reason.SELF_CONTAINED_COPY : Reason.PUT_BACK));
    return true;
  }

  ForkNotice notice() {
    context.catalogue().refresh();
    String timeline = context.history().timeline().id();
    return new ForkNotice(
        describeEvidence(),
        new Choice(new EpochChanges(context, next(Reason.PUT_BACK)).describe(), null),
        new Choice(
            new EpochChanges(context, next(Reason.CLONE)).describe(), cloneRefusal(timeline)),
        moved(timeline));
  }

  /// A clone would overwrite the original's archived keys, and a recovery of it would stop the
  /// original.
  private @Nullable String cloneRefusal(String timeline) {
    String remedy = "; restart the clone with its own empty --archive, and --previous-archive";
    return context
        .writersOf(timeline)
        .map(writers -> writers.isEmpty() ? "" : "the archive is that of the original" + remedy)
        .or(() -> Optional.of("the archive cannot be checked; retry when it responds"))
        .filter(refusal -> !refusal.isEmpty())
        .orElse(null);
  }

  private Choice moved(String timeline) {
    String condition =
        "Streams, triggers and replicas continue. If the files are older than the cluster's last"
            + " run, consumers miss records; if the original still runs, both call the functions.";
    return switch (evidence()) {
      case FILES -> new Choice(List.of(condition), null);
      case ARCHIVE ->
          new Choice(
              List.of(
                  condition,
                  "The recovery period starts again. Earlier times stay in timeline "
                      + timeline
                      + "."),
              null);
      case PEER ->
          new Choice(List.of(), "the cluster has not only moved, because " + describeEvidence());
    };
  }

  void take(ForkNotice.Way way) {
    switch (way) {
      case PUT_BACK -> replace(next(Reason.PUT_BACK));
      case CLONE -> replace(next(Reason.CLONE));
      case MOVED -> {
        if (evidence() == Evidence.ARCHIVE) {
          startTimeline();
        }
        replace(stopped.with(null));
      }
    }
  }

  private void startTimeline() {
    Timeline next =
        new Timeline(
            RegionId.random(random), TimeUnit.MILLISECONDS.toMicros(nowMillis()), List.of());
    context.history().changeTimeline(it -> context.epoch().equals(stopped) ? next : it);
  }

  private Epoch next(Reason reason) {
    context.catalogue().refresh();
    long latestStream =
        context.catalogue().tables().stream()
            .mapToLong(table -> table.derivedState().streams().latestStartMillis())
            .max()
            .orElse(0);
    long now = nowMillis();
    long since = now > latestStream ? now : latestStream + 1 + random.nextInt(LABEL_SPREAD_MILLIS);
    return stopped.next(RegionId.random(random), reason, since);
  }

  /// The marks of the moved nodes go first, because they would stop the cluster again.
  private void replace(Epoch next) {
    context.hosts().accept(context.options().fingerprint());
    Epoch.in(context.system()).update(Epoch.FIRST, it -> it.equals(stopped) ? next : it);
  }

  private long nowMillis() {
    return context.region().peers().time().wallMillis();
  }
}
