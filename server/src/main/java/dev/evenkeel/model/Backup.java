package dev.evenkeel.model;

import dev.evenkeel.model.AttributeValue.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// A backup of a table.
///
/// @param id unique for ever: when it was made, and chance
/// @param table as it was then
/// @param createdMillis wall-clock milliseconds since 1970
/// @param moment null where its items are saved as they are when it is made
/// @param parts what is saved, in the order of the keys
/// @param problem why it is not saved further; empty where it is
public record Backup(
    String id,
    String name,
    Table table,
    long createdMillis,
    Type type,
    @Nullable Moment moment,
    State state,
    List<Part> parts,
    String problem) {
  /// How long the last state of a deleted table is there.
  private static final Duration KEPT_OF_DELETED = Duration.ofDays(35);

  /// Who wanted it; `name()` is the wire's word.
  public enum Type {
    USER,
    /// What a table had when it was deleted that could be restored to a point in time.
    SYSTEM
  }

  /// A time from which the items are taken, out of the archived log: such a backup is only there
  /// for the table that is restored from it.
  ///
  /// @param region id of the region whose log that is
  /// @param ledger with how many partitions its ledger of transactions began
  /// @param micros the time, µs since 1970
  public record Moment(String region, int ledger, long micros) {}

  /// The life of a backup.
  public enum State {
    CREATING,
    AVAILABLE,
    /// Nobody sees it any more; its objects are being deleted.
    DELETED
  }

  /// The items of a partition, as objects in the archive.
  ///
  /// @param partition as it was divided then
  /// @param folder the name that its objects have in common
  /// @param pieces how many objects
  /// @param bytes of the items, uncompressed
  public record Part(Partition partition, String folder, int pieces, long items, long bytes) {}

  public Backup {
    parts = parts.stream().sorted(Comparator.comparing(part -> part.partition().from())).toList();
  }

  /// Backups sort by when they were made, wall-clock milliseconds since 1970.
  ///
  /// @param distinct tells it from others of that millisecond
  public static String newId(long createdMillis, long distinct) {
    return String.format(Locale.ROOT, "%014d-%08x", createdMillis, (int) distinct);
  }

  /// Of a table as it is now.
  public static Backup begun(String id, String name, Table table, long nowMillis, Type type) {
    return new Backup(id, name, table, nowMillis, type, null, State.CREATING, List.of(), "");
  }

  /// Of a table as it was.
  public static Backup asOf(Moment moment, String id, Table table, long nowMillis) {
    return new Backup(
        id, table.name(), table, nowMillis, Type.SYSTEM, moment, State.CREATING, List.of(), "");
  }

  /// Whether it is what a table had when it was deleted.
  public boolean isLast() {
    return type == Type.SYSTEM && moment == null;
  }

  /// When it ends, if [#isLast]; wall-clock milliseconds since 1970.
  public long expiresMillis() {
    return createdMillis + KEPT_OF_DELETED.toMillis();
  }

  /// Whether that table can still be restored to the times before.
  public boolean hasLog() {
    return isLast() && state != State.DELETED && table.settings().recovery() != null;
  }

  /// As another region takes it over, which has not the table's log.
  public Backup inherited() {
    Table without = table.withSettings(settings -> settings.withRecovery(null));
    return new Backup(id, name, without, createdMillis, type, moment, state, parts, problem);
  }

  public String arn() {
    return table.arn() + "/backup/" + id;
  }

  public long items() {
    return parts.stream().mapToLong(Part::items).sum();
  }

  public long bytes() {
    return parts.stream().mapToLong(Part::bytes).sum();
  }

  public int pieces() {
    return parts.stream().mapToInt(Part::pieces).sum();
  }

  /// Whether what lies in the partition is saved, be it of the partition of which it came.
  public boolean covers(Partition partition) {
    return parts.stream()
        .map(Part::partition)
        .anyMatch(saved ->
            saved.from().compareTo(partition.from()) <= 0
                && (saved.to().length() == 0
                    || (partition.to().length() > 0 && saved.to().compareTo(partition.to()) >= 0)));
  }

  /// With a part more, if what it holds was not saved by somebody else meanwhile; available when
  /// that was the last.
  public Backup plus(Part part) {
    if (state != State.CREATING || covers(part.partition())) {
      return this;
    }
    List<Part> next = new ArrayList<>(parts);
    next.add(part);
    Backup saved = with(State.CREATING, next);
    return saved.isComplete() ? saved.with(State.AVAILABLE) : saved;
  }

  /// Partitions are divided and never joined, so none is saved in part.
  private boolean isComplete() {
    Bytes reached = new Bytes(new byte[0]);
    for (Part part : parts) {
      if (!part.partition().from().equals(reached)) {
        return false;
      }
      reached = part.partition().to();
    }
    return !parts.isEmpty() && reached.length() == 0;
  }

  public Backup with(State next) {
    return with(next, parts);
  }

  private Backup with(State next, List<Part> saved) {
    return new Backup(id, name, table, createdMillis, type, moment, next, saved, "");
  }

  /// Whether it is being made and cannot go on.
  public boolean waits() {
    return !problem.isEmpty();
  }

  /// With a problem, if it is still being made.
  public Backup waiting(String why) {
    return state == State.CREATING
        ? new Backup(id, name, table, createdMillis, type, moment, state, parts, why)
        : this;
  }
}
