package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Feature;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// The cluster version, which decides the formats that may be stored; see [Feature]. It is stored
/// in the system item `cluster-version` and never falls. Thread-safe.
public final class ClusterVersion {
  static final String KEY = "cluster-version";

  static final Codec<State> CODEC =
      new Codec<>(
          state ->
              new ItemFields()
                  .put("current", state.current)
                  .put("target", state.target)
                  .put("unique events", unlessZero(state.uniqueEventsMillis))
                  .put("dated events", unlessZero(state.datedEventsMillis))
                  .put("whole events", unlessZero(state.wholeEventsMillis)),
          item ->
              new State(
                  (int) item.number("current"),
                  (int) item.number("target"),
                  item.has("unique events") ? item.number("unique events") : 0,
                  item.has("dated events") ? item.number("dated events") : 0,
                  item.has("whole events") ? item.number("whole events") : 0));

  /// @param target above `current` while a finalization is in progress; from then on, nodes cannot
  ///   be rolled back
  /// @param uniqueEventsMillis see [#hasUniqueEventId]; 0 unless the cluster was upgraded
  /// @param datedEventsMillis the same for [#hasDatedEventId]
  /// @param wholeEventsMillis the same for [#hasWholeEventId]
  public record State(
      int current,
      int target,
      long uniqueEventsMillis,
      long datedEventsMillis,
      long wholeEventsMillis) {
    static final State NEVER_FINALIZED = new State(Feature.OLDEST, Feature.OLDEST);

    /// Long enough for every process to see the new version, and to cover clock offsets.
    private static final Duration EVENT_ID_DELAY = Duration.ofMinutes(10);

    public State(int current, int target) {
      this(current, target, 0, 0, 0);
    }

    public State withTarget(int version) {
      return new State(current, version, uniqueEventsMillis, datedEventsMillis, wholeEventsMillis);
    }

    /// Returns the state after the finalization has completed at the given wall-clock time.
    public State completed(long nowMillis) {
      long soon = nowMillis + EVENT_ID_DELAY.toMillis();
      return new State(
          target,
          target,
          Feature.UNIQUE_EVENT_IDS.isIn(current) ? uniqueEventsMillis : soon,
          adds(Feature.DATED_EVENT_IDS) ? soon : datedEventsMillis,
          adds(Feature.WHOLE_EVENT_IDS) ? soon : wholeEventsMillis);
    }

    private boolean adds(Feature feature) {
      return feature.isIn(target) && !feature.isIn(current);
    }

    /// Whether a stream record with this commit time has a globally unique ID. Earlier records keep
    /// the ID that readers may already have seen.
    public boolean hasUniqueEventId(long commitMillis) {
      return Feature.UNIQUE_EVENT_IDS.isIn(current) && commitMillis >= uniqueEventsMillis;
    }

    /// Whether that ID also depends on the record's time and new item.
    public boolean hasDatedEventId(long commitMillis) {
      return Feature.DATED_EVENT_IDS.isIn(current) && commitMillis >= datedEventsMillis;
    }

    /// Whether it also depends on the old item, which is all that tells two deletions apart.
    public boolean hasWholeEventId(long commitMillis) {
      return Feature.WHOLE_EVENT_IDS.isIn(current) && commitMillis >= wholeEventsMillis;
    }

    private State max(State other) {
      return new State(
          Math.max(current, other.current),
          Math.max(target, other.target),
          Feature.UNIQUE_EVENT_IDS.isIn(current) ? uniqueEventsMillis : other.uniqueEventsMillis,
          Feature.DATED_EVENT_IDS.isIn(current) ? datedEventsMillis : other.datedEventsMillis,
          Feature.WHOLE_EVENT_IDS.isIn(current) ? wholeEventsMillis : other.wholeEventsMillis);
    }
  }

  private final SystemRecord<State> record;
  private final AtomicReference<State> known = new AtomicReference<>(State.NEVER_FINALIZED);

  public ClusterVersion(SystemTable items) {
    this.record = new SystemRecord<>(items, KEY, CODEC);
  }

  private static @Nullable Long unlessZero(long value) {
    return value == 0 ? null : Long.valueOf(value);
  }

  /// Whether the feature's formats may be stored. Does not block, and may lag a finalization by a
  /// second.
  public boolean allows(Feature feature) {
    return feature.isIn(Objects.requireNonNull(known.get()).current);
  }

  /// Returns the version, with the same lag as [#allows].
  public int current() {
    return Objects.requireNonNull(known.get()).current;
  }

  /// Like [#allows], but reads the latest version before it returns false. May block.
  public boolean allowsNow(Feature feature) {
    return allows(feature) || feature.isIn(refresh().current);
  }

  /// Rejects a request that needs a feature which is not enabled yet. May block.
  ///
  /// @throws ApiException a ValidationException that names the command to run
  public void require(Feature feature) {
    if (!allowsNow(feature)) {
      throw ApiException.validation(
          "Cluster version "
              + feature.version()
              + " is required for "
              + feature.description()
              + ": upgrade all nodes, then run 'evenkeel upgrade finalize'");
    }
  }

  /// Reads the latest state. Blocks.
  public State refresh() {
    return known.accumulateAndGet(record.getOrElse(State.NEVER_FINALIZED), State::max);
  }

  /// Raises the stored state to at least the given one. Blocks.
  public State raise(State next) {
    return known.accumulateAndGet(
        record.update(State.NEVER_FINALIZED, stored -> stored.max(next)), State::max);
  }
}
