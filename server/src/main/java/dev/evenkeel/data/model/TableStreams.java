package dev.evenkeel.data.model;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A table's streams: the enabled one, and disabled ones that are still readable.
///
/// @param current the enabled stream, or null
/// @param ended the disabled streams, oldest first
/// @param metadata the tags and policies of the streams that have any, by label
/// @param destinations the Kinesis destinations, oldest first. All but the last have ended.
public record TableStreams(
    @Nullable StreamSettings current,
    List<Ended> ended,
    Map<String, ResourceMetadata> metadata,
    List<KinesisDestination> destinations) {
  public static final TableStreams NONE = new TableStreams(null, List.of());

  /// How long a stream record remains readable by default, and how long a disabled stream is
  /// listed.
  public static final Duration RETENTION = Duration.ofHours(24);

  /// How long a shard iterator stays valid.
  public static final Duration ITERATOR_LIFETIME = Duration.ofMinutes(15);

  /// Destinations that have ended stay listed, so their number needs a limit.
  private static final int DESTINATIONS_MAX = 10;

  private static final DateTimeFormatter LABEL =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS").withZone(ZoneOffset.UTC);

  /// A stream that has been disabled.
  ///
  /// @param endedMillis when it was disabled, in epoch milliseconds
  public record Ended(StreamSettings settings, long endedMillis) {}

  public TableStreams {
    ended = List.copyOf(ended);
    destinations = List.copyOf(destinations);
    metadata = Collections.unmodifiableSortedMap(new TreeMap<>(metadata));
  }

  public TableStreams(@Nullable StreamSettings current, List<Ended> ended) {
    this(current, ended, Map.of(), List.of());
  }

  public ResourceMetadata metadata(String label) {
    return metadata.getOrDefault(label, ResourceMetadata.NONE);
  }

  TableStreams withMetadata(String label, ResourceMetadata next) {
    Map<String, ResourceMetadata> all = new HashMap<>(metadata);
    all.put(label, next);
    all.remove(label, ResourceMetadata.NONE);
    return new TableStreams(current, ended, all, destinations);
  }

  /// Ends the current stream, if any, and optionally starts a new one.
  ///
  /// @param view the view type of the new stream, or null for no stream
  /// @param nowMillis the current time in epoch milliseconds
  public TableStreams with(StreamSettings.@Nullable View view, long nowMillis) {
    List<Ended> kept = new ArrayList<>(ended);
    if (current != null) {
      kept.add(new Ended(current, nowMillis));
    }
    long created = nowMillis;
    for (Ended former : kept) {
      created = Math.max(created, createdMillis(former.settings.label()) + 1);
    }
    return new TableStreams(
        view == null ? null : new StreamSettings(LABEL.format(Instant.ofEpochMilli(created)), view),
        kept,
        metadata,
        destinations);
  }

  /// Continues the current stream under a new label, with the same tags and policy.
  ///
  /// @param millis later than the start of every stream so far
  public TableStreams replaced(long millis) {
    StreamSettings before = Objects.requireNonNull(current);
    TableStreams next = with(before.view(), millis);
    String label = Objects.requireNonNull(next.current).label();
    ResourceMetadata kept = metadata(before.label());
    @Nullable ResourcePolicy policy = kept.policy();
    return next.withMetadata(
        label,
        kept.withPolicy(
            policy == null
                ? null
                : new ResourcePolicy(
                    policy.document().replace(before.label(), label),
                    policy.revision(),
                    policy.principalIds())));
  }

  /// Returns the stream that has [#replaced] the given one, or null if it has not ended in that
  /// way.
  public @Nullable StreamSettings successor(String label) {
    return ended.stream()
        .filter(former -> former.settings.label().equals(label))
        .flatMap(former ->
            all(0).stream()
                .filter(later -> !later.label().equals(label))
                .filter(later -> createdMillis(later.label()) == former.endedMillis))
        .findFirst()
        .orElse(null);
  }

  /// Forgets the streams that are no longer readable, with their tags and policies.
  TableStreams withoutExpired(long trustedMillis) {
    Map<String, ResourceMetadata> remaining = new HashMap<>(metadata);
    remaining.keySet().retainAll(all(trustedMillis).stream().map(StreamSettings::label).toList());
    return new TableStreams(current, readable(trustedMillis, RETENTION), remaining, destinations);
  }

  /// Returns the destination that has not ended, or null.
  public @Nullable KinesisDestination destination() {
    return destinations.isEmpty() || destinations.getLast().hasEnded()
        ? null
        : destinations.getLast();
  }

  /// Returns the hidden stream that takes new changes for a destination, or null.
  public @Nullable StreamSettings capture() {
    @Nullable KinesisDestination destination = destination();
    return destination != null && destination.captures() ? destination.hiddenStream() : null;
  }

  /// Returns the label for the hidden stream of a new destination.
  public String nextHiddenLabel(long nowMillis) {
    long after = destinations.isEmpty() ? 0 : createdMillis(destinations.getLast().label());
    return LABEL.format(Instant.ofEpochMilli(Math.max(nowMillis, after + 1)))
        + StreamSettings.HIDDEN;
  }

  /// Makes a destination the last, in place of any for the same data stream. An earlier one that
  /// has lost changes stays, so that its loss is still reported.
  TableStreams withDestination(KinesisDestination next) {
    List<KinesisDestination> all = new ArrayList<>(destinations);
    all.removeIf(each ->
        each.label().equals(next.label())
            || (each.streamArn().equals(next.streamArn()) && !each.hasLostChanges()));
    all.add(next);
    return new TableStreams(
        current,
        ended,
        metadata,
        all.subList(Math.max(0, all.size() - DESTINATIONS_MAX), all.size()));
  }

  /// Like [#all(long, Duration)], followed by a hidden stream that may have undelivered records.
  public List<StreamSettings> retained(long nowMillis, Duration retention) {
    List<StreamSettings> all = new ArrayList<>(all(nowMillis, retention));
    @Nullable KinesisDestination destination = destination();
    if (destination != null
        && (destination.captures()
            || destination.changedMillis() >= nowMillis - retention.toMillis())) {
      all.add(destination.hiddenStream());
    }
    return all;
  }

  /// Returns when the newest stream began, hidden or not, in epoch milliseconds; 0 if there is
  /// none.
  public long latestStartMillis() {
    @Nullable StreamSettings latest = latest();
    return Math.max(
        latest == null ? 0 : createdMillis(latest.label()),
        destinations.isEmpty() ? 0 : createdMillis(destinations.getLast().label()));
  }

  /// Returns the streams that are readable at the given time, oldest first.
  public List<StreamSettings> all(long nowMillis) {
    return all(nowMillis, RETENTION);
  }

  /// Like [#all(long)], for a cluster that may have a shorter retention period.
  public List<StreamSettings> all(long nowMillis, Duration retention) {
    List<StreamSettings> all = new ArrayList<>();
    readable(nowMillis, retention).forEach(former -> all.add(former.settings));
    if (current != null) {
      all.add(current);
    }
    return all;
  }

  /// Returns the newest stream even if it has ended, or null if there never was one.
  public @Nullable StreamSettings latest() {
    return current != null || ended.isEmpty() ? current : ended.getLast().settings;
  }

  /// Returns the creation time encoded in a stream label, in epoch milliseconds.
  public static long createdMillis(String label) {
    return LocalDateTime.parse(label.replace(StreamSettings.HIDDEN, ""))
        .toInstant(ZoneOffset.UTC)
        .toEpochMilli();
  }

  private List<Ended> readable(long nowMillis, Duration retention) {
    long since = nowMillis - retention.toMillis();
    return ended.stream().filter(former -> former.endedMillis >= since).toList();
  }
}
