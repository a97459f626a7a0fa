package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Feature;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/// The cluster version, which decides the formats that may be stored; see [Feature]. It is stored
/// in the system item `cluster-version` and never falls. Thread-safe.
public final class ClusterVersion {
  private static final String KEY = "cluster-version";

  static final Codec<State> CODEC =
      new Codec<>(
          state -> new ItemFields().put("current", state.current).put("target", state.target),
          item -> new State((int) item.number("current"), (int) item.number("target")));

  /// @param target above `current` while a finalization is in progress; from then on, nodes cannot
  ///   be rolled back
  public record State(int current, int target) {
    static final State NEVER_FINALIZED = at(Feature.UNRECORDED);

    public static State at(int version) {
      return new State(version, version);
    }

    private State max(State other) {
      return new State(Math.max(current, other.current), Math.max(target, other.target));
    }
  }

  private final SystemRecord<State> record;
  private final AtomicReference<State> known = new AtomicReference<>(State.NEVER_FINALIZED);

  public ClusterVersion(SystemTable items) {
    this.record = new SystemRecord<>(items, KEY, CODEC);
  }

  /// Whether the feature's formats may be stored. Does not block, and may lag a finalization by a
  /// second.
  public boolean allows(Feature feature) {
    return current() >= Feature.NEWEST;
  }

  /// Returns the version, with the same lag as [#allows].
  public int current() {
    return Objects.requireNonNull(known.get()).current;
  }

  /// Like [#allows], but reads the latest version before it returns false. May block.
  public boolean allowsNow(Feature feature) {
    return allows(feature) || refresh().current >= Feature.NEWEST;
  }

  /// Rejects a request that needs a feature which is not enabled yet. May block.
  ///
  /// @throws ApiException a ValidationException that names the command to run
  public void require(Feature feature) {
    if (!allowsNow(feature)) {
      throw ApiException.validation(
          "Cluster version "
              + Feature.NEWEST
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
