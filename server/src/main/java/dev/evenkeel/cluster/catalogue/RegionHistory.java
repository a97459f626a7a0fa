package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.RetentionLimits;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Distinguishes a region from the copies of its data directories, which have the same [RegionId].
/// Thread-safe. Methods may block.
///
/// A history is identified by its *runs*: each start of a process has a random ID. The region
/// records a run here before a *witness* outside its directories stores it. A run that a witness
/// has and the region has not recorded belongs to another history: to a clone, or to a time that
/// was undone by putting back a copy.
///
/// The archive is one witness, and its runs are the writers of the [Timeline]. Each paired region
/// is another, and has the [#runs]. A region that drops both lists and restarts its processes
/// therefore begins a new history for all witnesses.
public final class RegionHistory {
  /// The most runs that any region keeps.
  public static final int RUNS_MAX = RetentionLimits.DEFAULT.counts().runs();

  private static final String KEY = "history";

  private static final Codec<State> CODEC =
      new Codec<>(
          it ->
              new ItemFields()
                  .putList("runs", it.runs, Run::encode)
                  .putList("abandoned", it.abandoned, AttributeValue.N::of),
          item ->
              new State(
                  item.list("runs", Run::decode), item.list("abandoned", ItemFields::asNumber)));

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
  /// @param micros when it began to serve, in µs since the epoch
  public record Run(long id, long micros) {
    private AttributeValue encode() {
      return new ItemFields().put("id", id).put("at", micros).toValue();
    }

    private static Run decode(AttributeValue value) {
      ItemFields item = ItemFields.of(value);
      return new Run(item.number("id"), item.number("at"));
    }
  }

  /// @param abandoned unused; release 0.6.0 cannot read the item without it
  private record State(List<Run> runs, List<Long> abandoned) {
    static final State NONE = new State(List.of(), List.of());

    List<Long> ids() {
      return runs.stream().map(Run::id).toList();
    }
  }

  private final CachedRecord<State> record;
  private final SystemRecord<Timeline> timeline;
  private final Timeline first;
  private final Run own;
  private final int runsMax;

  public RegionHistory(
      SystemTable items, Catalogue catalogue, String regionId, Run own, int runsMax) {
    this.record = new CachedRecord<>(items, catalogue, KEY, CODEC, State.NONE);
    this.timeline = timelineIn(items);
    this.first = new Timeline(regionId, 0, List.of());
    this.own = own;
    this.runsMax = runsMax;
  }

  public static SystemRecord<Timeline> timelineIn(SystemTable items) {
    return new SystemRecord<>(items, "archive-timeline", TIMELINE);
  }

  /// Begins a new history in the system table of a stopped region.
  public static void begin(SystemTable items, Timeline next) {
    new SystemRecord<>(items, KEY, CODEC).update(State.NONE, _ -> State.NONE);
    timelineIn(items).replace(timelineIn(items).read(), next);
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

  /// Whether a witness with this last run has this history, including the run of this process.
  public boolean isWitnessedBy(long last) {
    return reaches(record.cached().ids(), last) || reaches(runs(), last);
  }

  private boolean reaches(List<Long> ids, long last) {
    int index = ids.lastIndexOf(own.id);
    return index >= 0 && ids.lastIndexOf(last) >= index;
  }

  /// Compares a witness's runs with this history. Another history may still be running, and take
  /// this one's place again. It therefore counts each time that a witness has it.
  ///
  /// @param onFork called if the witness has another history, with the earliest start of a run that
  ///   only this history has
  public void compare(List<Long> witnessed, LongConsumer onFork) {
    if (witnessed.isEmpty()) {
      return;
    }
    State state = latest();
    if (!state.ids().contains(witnessed.getLast())) {
      onFork.accept(
          state.runs.reversed().stream()
              .takeWhile(run -> !witnessed.contains(run.id))
              .mapToLong(Run::micros)
              .reduce(own.micros, Math::min));
    }
  }

  private State latest() {
    return record.update(it -> new State(plus(it.runs, own, runsMax), it.abandoned));
  }

  private static <T> List<T> plus(List<T> list, T element, int max) {
    return list.contains(element)
        ? list
        : Stream.concat(list.stream().skip(list.size() < max ? 0 : 1), Stream.of(element)).toList();
  }
}
