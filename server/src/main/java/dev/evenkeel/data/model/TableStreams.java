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
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A table's streams: the enabled one, and disabled ones that are still readable.
///
/// @param current the enabled stream, or null
/// @param ended the disabled streams, oldest first
/// @param metadata the tags and policies of the streams that have any, by label
public record TableStreams(
    @Nullable StreamSettings current, List<Ended> ended, Map<String, ResourceMetadata> metadata) {
  public static final TableStreams NONE = new TableStreams(null, List.of());

  /// How long a stream record remains readable by default, and how long a disabled stream is
  /// listed.
  public static final Duration RETENTION = Duration.ofHours(24);

  /// How long a shard iterator stays valid.
  public static final Duration ITERATOR_LIFETIME = Duration.ofMinutes(15);

  private static final DateTimeFormatter LABEL =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS").withZone(ZoneOffset.UTC);

  /// A stream that has been disabled.
  ///
  /// @param endedMillis when it was disabled, in epoch milliseconds
  public record Ended(StreamSettings settings, long endedMillis) {}

  public TableStreams {
    ended = List.copyOf(ended);
    metadata = Collections.unmodifiableSortedMap(new TreeMap<>(metadata));
  }

  public TableStreams(@Nullable StreamSettings current, List<Ended> ended) {
    this(current, ended, Map.of());
  }

  public ResourceMetadata metadata(String label) {
    return metadata.getOrDefault(label, ResourceMetadata.NONE);
  }

  TableStreams withMetadata(String label, ResourceMetadata next) {
    Map<String, ResourceMetadata> all = new HashMap<>(metadata);
    all.put(label, next);
    all.remove(label, ResourceMetadata.NONE);
    return new TableStreams(current, ended, all);
  }

  /// Ends the current stream, if any, and optionally starts a new one.
  ///
  /// @param view the view type of the new stream, or null for no stream
  /// @param nowMillis the current time in epoch milliseconds
  public TableStreams with(StreamSettings.@Nullable View view, long nowMillis) {
    List<Ended> kept = new ArrayList<>(readable(nowMillis, RETENTION));
    if (current != null) {
      kept.add(new Ended(current, nowMillis));
    }
    long created = nowMillis;
    for (Ended former : kept) {
      created = Math.max(created, createdMillis(former.settings.label()) + 1);
    }
    Map<String, ResourceMetadata> remaining = new HashMap<>(metadata);
    remaining.keySet().retainAll(kept.stream().map(former -> former.settings.label()).toList());
    return new TableStreams(
        view == null ? null : new StreamSettings(LABEL.format(Instant.ofEpochMilli(created)), view),
        kept,
        remaining);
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
    return LocalDateTime.parse(label).toInstant(ZoneOffset.UTC).toEpochMilli();
  }

  private List<Ended> readable(long nowMillis, Duration retention) {
    long since = nowMillis - retention.toMillis();
    return ended.stream().filter(former -> former.endedMillis >= since).toList();
  }
}
