package dev.evenkeel.guarantees;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Checks that a region deletes a backup automatically only after its retention has ended, and the
/// operator has had time to notice.
public final class KeptBackups {
  /// The lifetime of a deleted table's final backup.
  private static final long FINAL_MICROS = Duration.ofDays(35).toSeconds() * Period.SECOND;

  private final RegionClock clock;
  private final long waitMicros;

  /// The backups in the last list, by ID.
  private final Map<String, Listed> listed = new TreeMap<>();

  /// The retention of each schedule, by the time from which it may have applied.
  private final Map<String, NavigableMap<Long, Long>> retentions = new TreeMap<>();

  private final Set<String> surrendered = new HashSet<>();
  private final Set<String> kept = new HashSet<>();

  /// A backup that is `AVAILABLE`.
  ///
  /// @param created on the region's clock
  public record Listed(String id, String name, String table, long created, boolean isFinal) {
    String schedule() {
      return name.replaceFirst("-\\d+$", "");
    }
  }

  /// @param waitMicros the running time for which expired data must stay
  public KeptBackups(RegionClock clock, long waitMicros) {
    this.clock = clock;
    this.waitMicros = waitMicros;
  }

  /// Notes a request that has set the retention of a schedule.
  public void retain(String schedule, long micros, Period request) {
    NavigableMap<Long, Long> changes = retentions.computeIfAbsent(schedule, _ -> new TreeMap<>());
    changes.put(request.from(), Math.min(micros, retention(schedule, request.from())));
    changes.put(request.to(), micros);
  }

  private long retention(String schedule, long time) {
    Map.Entry<Long, Long> change =
        retentions.getOrDefault(schedule, new TreeMap<>()).floorEntry(time);
    return change == null ? Long.MAX_VALUE : change.getValue();
  }

  /// Notes that the operator has deleted a backup, or has confirmed a list that shows it.
  public void surrender(String id) {
    surrendered.add(id);
  }

  /// Notes that the operator has kept a backup, or is about to release it.
  public void keep(String id, boolean isKept) {
    var _ = isKept ? kept.add(id) : kept.remove(id);
  }

  /// Notes that the operator has accepted the loss of recent changes to the catalogue.
  public void forget() {
    listed.clear();
  }

  /// Checks a backup that the region lists as expired. An operator may delete it at once.
  public void checkExpired(String id, long now) {
    @Nullable Listed backup = listed.get(id);
    if (backup != null) {
      Guarantee.KEPT.require(expiredFor(backup, now) > 0, "a backup has expired early:", backup);
    }
  }

  private long expiredFor(Listed backup, long now) {
    return clock.spanOf(
        (time, shown) ->
            shown - backup.created
                >= (backup.isFinal ? FINAL_MICROS : retention(backup.schedule(), time)),
        now);
  }

  /// Checks that every backup which has left the list was allowed to.
  public void check(List<Listed> all, long now) {
    Map<String, Listed> gone = new TreeMap<>(listed);
    listed.clear();
    all.forEach(each -> listed.put(each.id, each));
    gone.keySet().removeAll(listed.keySet());
    gone.keySet().removeAll(surrendered);
    for (Listed backup : gone.values()) {
      Guarantee.KEPT.require(!kept.contains(backup.id), "a kept backup was deleted:", backup);
      Guarantee.KEPT.require(
          expiredFor(backup, now) >= waitMicros,
          "a backup was deleted before it had expired for long enough:",
          backup);
      Guarantee.KEPT.require(
          backup.isFinal
              || all.stream()
                  .anyMatch(each ->
                      each.table.equals(backup.table) && each.schedule().equals(backup.schedule()))
              || !surrendered.isEmpty(),
          "the last backup of a schedule was deleted:",
          backup);
    }
  }
}
