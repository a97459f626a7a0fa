package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.RetentionLimits;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Distinguishes a region from the copies of its data directories, which have the same [RegionId].
/// Thread-safe. Methods may block.
///
/// A history is identified by its *runs*: each start of a process has a random ID. The region
/// records a run here before a *witness* outside its directories stores it. A run that a witness
/// has and the region has not recorded shows that the region is a copy.
///
/// The archive is one witness, and its runs are the writers of the [Timeline]. Each paired region
/// is another, and has the [#runs]. A new [Epoch] begins without runs and witnesses.
public final class RegionHistory {
  /// The most runs that any region keeps.
  public static final int RUNS_MAX = RetentionLimits.DEFAULT.counts().runs();

  private static final String KEY = "history";

  private static final Codec<State> CODEC = new Codec<>(State::encode, State::decode);

  private static final Codec<Timeline> TIMELINE =
      new Codec<>(
          it ->
              new ItemFields()
                  .put("id", it.id())
                  .put("since", it.sinceMicros())
                  .putList("writers", it.writers(), AttributeValue.S::new),
          item ->
              new Timeline(
                  item.text("id"), item.number("since"), item.list("writers", ItemFields::asText)));

  /// One start of a process.
  ///
  /// @param micros when it began to serve, in epoch microseconds
  public record Run(long id, long micros) {
    private AttributeValue encode() {
      return new ItemFields().put("id", id).put("at", micros).toValue();
    }

    private static Run decode(AttributeValue value) {
      ItemFields item = ItemFields.of(value);
      return new Run(item.number("id"), item.number("at"));
    }
  }

  /// @param witnesses the IDs of the peers that have stored a run of this epoch. Any other peer may
  ///   still have the runs of an abandoned history. Null in the first epoch, where all peers count.
  /// @param abandoned the unknown runs that such peers have presented
  private record State(List<Run> runs, @Nullable List<String> witnesses, List<Long> abandoned) {
    static final State FIRST = new State(List.of(), null, List.of());

    List<Long> ids() {
      return runs.stream().map(Run::id).toList();
    }

    boolean hasWitness(String peer) {
      return witnesses == null || witnesses.contains(peer);
    }

    State withWitness(String peer) {
      return witnesses == null ? this : new State(runs, plus(witnesses, peer, RUNS_MAX), abandoned);
    }

    State withAbandoned(List<Long> presented) {
      List<Long> known = ids();
      List<Long> all = abandoned;
      for (long id : presented) {
        all = known.contains(id) ? all : plus(all, id, RUNS_MAX);
      }
      return new State(runs, witnesses, all);
    }

    ItemFields encode() {
      ItemFields item =
          new ItemFields()
              .putList("runs", runs, Run::encode)
              .putList("abandoned", abandoned, AttributeValue.N::of);
      return witnesses == null ? item : item.putList("witnesses", witnesses, AttributeValue.S::new);
    }

    static State decode(ItemFields item) {
      List<Run> runs = item.list("runs", Run::decode);
      return item.has("witnesses")
          ? new State(
              runs,
              item.list("witnesses", ItemFields::asText),
              item.list("abandoned", ItemFields::asNumber))
          : new State(runs, null, List.of());
    }
  }

  private final Catalogue catalogue;
  private final CachedRecord<State> record;
  private final SystemRecord<Epoch> epochs;
  private final SystemRecord<Timeline> timeline;
  private final Timeline first;
  private final Run own;
  private final int runsMax;
  private volatile Epoch epoch = Epoch.FIRST;

  public RegionHistory(
      SystemTable items, Catalogue catalogue, String regionId, Run own, int runsMax) {
    this.catalogue = catalogue;
    this.record = new CachedRecord<>(items, catalogue, KEY, CODEC, State.FIRST);
    this.epochs = Epoch.in(items);
    this.timeline = timelineIn(items);
    this.first = new Timeline(regionId, 0, List.of());
    this.own = own;
    this.runsMax = runsMax;
  }

  public static SystemRecord<Timeline> timelineIn(SystemTable items) {
    return new SystemRecord<>(items, "archive-timeline", TIMELINE);
  }

  /// Sets the epoch in which this process runs until it stops.
  public void enter(Epoch current) {
    epoch = current;
  }

  /// Does not block.
  public Epoch epoch() {
    return epoch;
  }

  /// Stops the cluster, unless it has already left the epoch of this process.
  public void reportCopy(Epoch.Evidence evidence) {
    epochs.update(
        Epoch.FIRST,
        it -> it.id().equals(epoch.id()) && it.evidence() == null ? it.with(evidence) : it);
    catalogue.refresh();
  }

  /// Makes the peers replace the runs that they have stored, instead of taking them as evidence.
  public void forgetWitnesses() {
    record.update(it -> new State(it.runs, List.of(), it.abandoned));
  }

  /// Returns the run of this process, which may not have been recorded yet. Does not block.
  public Run run() {
    return own;
  }

  public Timeline timeline() {
    return timeline.getOrElse(first);
  }

  public Timeline changeTimeline(UnaryOperator<Timeline> change) {
    return timeline.update(first, change);
  }

  /// Returns the ID of this process's run, once it is among the [#runs].
  public long recordedRun() {
    if (!record.cached().runs.contains(own)) {
      latest();
    }
    return own.id;
  }

  /// Returns the IDs of the latest runs that have had contact with a peer, oldest first.
  public List<Long> runs() {
    return latest().ids();
  }

  /// Whether a peer with this last run has this history, including the run of this process. Such a
  /// peer is a witness from now on.
  public boolean isWitnessedBy(String peer, long last) {
    boolean isWitnessed = reaches(record.cached().ids(), last) || reaches(runs(), last);
    if (isWitnessed && !record.cached().hasWitness(peer)) {
      record.update(it -> it.withWitness(peer));
    }
    return isWitnessed;
  }

  private boolean reaches(List<Long> ids, long last) {
    int index = ids.lastIndexOf(own.id);
    return index >= 0 && ids.lastIndexOf(last) >= index;
  }

  /// Whether the runs that a peer has stored show that this region is a copy. A peer that has
  /// missed all the runs that are kept proves nothing, because it may be the copy itself.
  public boolean isContradictedBy(String peer, List<Long> witnessed) {
    State state = latest();
    if (!state.hasWitness(peer)) {
      // Another process of the peer may present the same runs after the peer has replaced them.
      record.update(it -> it.withAbandoned(witnessed));
      return false;
    }
    boolean isOutOfReach =
        state.runs.size() >= runsMax && Collections.disjoint(state.ids(), witnessed);
    return !witnessed.isEmpty()
        && !state.ids().contains(witnessed.getLast())
        && !state.abandoned.contains(witnessed.getLast())
        && !isOutOfReach;
  }

  private State latest() {
    return record.update(it -> new State(plus(it.runs, own, runsMax), it.witnesses, it.abandoned));
  }

  private static <T> List<T> plus(List<T> list, T element, int max) {
    return list.contains(element)
        ? list
        : Stream.concat(list.stream().skip(list.size() < max ? 0 : 1), Stream.of(element)).toList();
  }
}
