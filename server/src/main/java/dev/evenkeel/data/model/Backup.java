package dev.evenkeel.data.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A backup of a table.
///
/// @param id a unique ID made of the creation time and a random part
/// @param table the table definition at the time of the backup
/// @param createdMillis the creation time in epoch milliseconds
/// @param moment the point in time to back up, or null to back up the current items
/// @param parts the parts saved so far, in the order in which they were added
/// @param problem why the backup is stalled or has failed or, once it is available, how it is
///   damaged; otherwise empty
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

  /// The start of a stored problem, which must never change.
  private static final String WRONG_REPLICA = "scrub found a wrong replica of partition ";

  /// What initiated the backup. `name()` is the value used in the API.
  public enum Type {
    USER,
    /// Created automatically when a table with point-in-time recovery is deleted.
    SYSTEM
  }

  /// A point in time whose items are rebuilt from the archived log. Such a backup exists only for
  /// the table that is being restored from it.
  ///
  /// @param region the ID of the region that wrote the log; in another archive, followed by `@` and
  ///   the name of that source
  /// @param ledger the initial partition count of that region's transaction ledger
  /// @param ledgerSplits the number of that ledger's splits, including all before the time
  /// @param micros the time in epoch microseconds
  /// @param cut the log positions that define the items, or null if the time selects them
  public record Moment(
      String region, int ledger, int ledgerSplits, long micros, @Nullable LogCut cut) {
    public static Moment of(String region, Partitioning ledger, long micros) {
      return new Moment(region, ledger.initialCount(), ledger.splits().size(), micros, null);
    }

    public static final char SOURCE = '@';

    /// The name under which `restore from` reads the cluster's own archive.
    public static final String OWN_SOURCE = "self";

    /// Whether the items come from a timeline of the cluster's own archive.
    public boolean isIn(String timeline) {
      return region.equals(timeline) || region.equals(timeline + SOURCE + OWN_SOURCE);
    }

    /// Whether the items come from one of the `--restore-sources`.
    public boolean isForeign() {
      return region.indexOf(SOURCE) >= 0;
    }

    public Moment with(LogCut positions) {
      return new Moment(region, ledger, ledgerSplits, micros, positions);
    }
  }

  /// Whether the backup is built from an archive whose transaction ledger has been split.
  public boolean needsLedgerSplits() {
    return moment != null && moment.ledgerSplits > 0;
  }

  /// The lifecycle states of a backup.
  public enum State {
    CREATING,
    AVAILABLE,
    /// The backup is no longer visible, and its objects are being deleted.
    DELETED
  }

  /// The items of one partition, stored as objects in the archive.
  ///
  /// @param partition the partition's bounds at the time of the backup
  /// @param prefix the common name prefix of the objects
  /// @param chunks the number of objects
  /// @param bytes the uncompressed size of the items
  public record Part(Partition partition, String prefix, int chunks, long items, long bytes) {
    /// Returns the last segment of a prefix.
    ///
    /// @param node the number of the node whose replica has the items, or 0
    /// @param nonce distinguishes an attempt from those of crashed nodes
    public static String name(Partition partition, int node, int nonce) {
      return partition.group()
          + "-"
          + Long.toHexString(((long) node << Integer.SIZE) | Integer.toUnsignedLong(nonce));
    }

    /// Returns the number of the node whose replica had the items, or 0 if that is unknown.
    public int node() {
      String last = prefix.substring(prefix.lastIndexOf('-') + 1);
      return last.matches("[0-9a-f]{9,15}") ? (int) (Long.parseLong(last, 16) >>> Integer.SIZE) : 0;
    }
  }

  public Backup {
    parts = List.copyOf(parts);
  }

  /// Returns a backup ID that sorts by creation time, given in epoch milliseconds.
  ///
  /// @param distinct distinguishes backups created in the same millisecond
  public static String newId(long createdMillis, long distinct) {
    return String.format(Locale.ROOT, "%014d-%08x", createdMillis, (int) distinct);
  }

  /// Creates a backup of a table's current state.
  public static Backup started(String id, String name, Table table, long nowMillis, Type type) {
    return new Backup(id, name, table, nowMillis, type, null, State.CREATING, List.of(), "");
  }

  /// Creates a backup of a table's state at an earlier point in time.
  public static Backup asOf(Moment moment, String id, Table table, long nowMillis) {
    return new Backup(
        id, table.name(), table, nowMillis, Type.SYSTEM, moment, State.CREATING, List.of(), "");
  }

  /// Creates the backup into which an import sorts its items. Its moment belongs to no region, so
  /// it is hidden and temporary, but retains no log.
  public static Backup ofImport(String id, Table table, long nowMillis) {
    return asOf(new Moment("", 1, 0, 0, null), id, table, nowMillis);
  }

  /// Creates the record of a failed restore into `target`. Like the backup of an import, it is
  /// hidden and retains no log.
  public static Backup ofFailedRestore(Table target, String reason, long nowMillis) {
    String id = newId(target.identity().createdMillis(), target.id()) + "-failed";
    return ofImport(id, target, nowMillis).failed(reason);
  }

  /// Whether this is the final backup taken when the table was deleted.
  public boolean isFinal() {
    return type == Type.SYSTEM && moment == null;
  }

  /// Returns the expiry time in epoch milliseconds. Meaningful only if [#isFinal] or [#hasFailed].
  public long expiresMillis(RetentionLimits retention) {
    // An inherited backup shares its objects with a region that may have the default limits.
    boolean isInherited = isFinal() && table.settings().recovery() == null;
    return createdMillis
        + (isInherited ? RetentionLimits.DEFAULT : retention).recovery().toMillis();
  }

  /// Whether the deleted table can still be restored to a point in time before its deletion.
  public boolean hasLog() {
    return isFinal() && state != State.DELETED && table.settings().recovery() != null;
  }

  /// Returns the backup as imported by another region, which does not have the table's log.
  public Backup inherited() {
    Table without = table.withSettings(settings -> settings.withRecovery(null));
    return new Backup(id, name, without, createdMillis, type, moment, state, parts, problem);
  }

  /// Returns the hidden, temporary record through which a restore reads this backup in another
  /// archive. It has its own ID, so deleting it cannot delete any object.
  public Backup borrowed(String timeline, String ownId, long nowMillis) {
    return new Backup(
        ownId,
        name,
        table,
        nowMillis,
        Type.SYSTEM,
        new Moment(timeline, 1, 0, 0, null),
        state,
        parts,
        "");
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

  public int chunks() {
    return parts.stream().mapToInt(Part::chunks).sum();
  }

  /// Returns a test of whether a partition's items have been saved, either directly or as part of
  /// an ancestor.
  public Predicate<Partition> covered() {
    return saved()::covers;
  }

  public PartitionSet saved() {
    PartitionSet saved = new PartitionSet();
    parts.forEach(part -> saved.add(part.partition));
    return saved;
  }

  /// Adds the parts of whose range nothing has been saved yet. The backup becomes available once
  /// the last part is added.
  public Backup plus(List<Part> added) {
    PartitionSet saved = saved();
    List<Part> next = new ArrayList<>(parts);
    for (Part part : added) {
      if (saved.add(part.partition)) {
        next.add(part);
      }
    }
    if (state != State.CREATING || next.size() == parts.size()) {
      return this;
    }
    return with(saved.isComplete() ? State.AVAILABLE : State.CREATING, next);
  }

  /// Moves the creation time forward, provided the backup is still in progress.
  public Backup createdAt(long millis) {
    return state == State.CREATING && millis > createdMillis
        ? new Backup(id, name, table, millis, type, moment, state, parts, problem)
        : this;
  }

  /// Ends a backup that is still in progress. It counts as deleted, but its record keeps the
  /// reason.
  public Backup failed(String reason) {
    return state == State.CREATING
        ? new Backup(id, name, table, createdMillis, type, moment, State.DELETED, parts, reason)
        : this;
  }

  public boolean hasFailed() {
    return state == State.DELETED && !problem.isEmpty();
  }

  public Backup withoutParts() {
    return new Backup(id, name, table, createdMillis, type, moment, state, List.of(), problem);
  }

  public Backup with(State next) {
    return with(next, parts);
  }

  private Backup with(State next, List<Part> saved) {
    return new Backup(id, name, table, createdMillis, type, moment, next, saved, "");
  }

  /// Whether the backup is in progress but stalled.
  public boolean isStalled() {
    return state == State.CREATING && !problem.isEmpty();
  }

  /// Whether an audit has found one of the backup's objects missing or corrupt, or the backup
  /// [#isSuspect].
  public boolean isDamaged() {
    return state == State.AVAILABLE && !problem.isEmpty();
  }

  /// Whether the backup may have the items of a wrong replica. Its objects can be intact.
  public boolean isSuspect() {
    return isDamaged() && problem.startsWith(WRONG_REPLICA);
  }

  /// Marks an available backup as suspect, and fails one that is in progress.
  public Backup withWrongReplica(long group) {
    String reason = WRONG_REPLICA + group + ", from which the backup may have been taken";
    return state == State.AVAILABLE ? withDamage(reason) : isFinal() ? this : failed(reason);
  }

  /// Records an audit's result, provided the backup is still available and not suspect.
  ///
  /// @param damage empty if the backup is intact
  public Backup withDamage(String damage) {
    return state == State.AVAILABLE && !isSuspect()
        ? new Backup(id, name, table, createdMillis, type, moment, state, parts, damage)
        : this;
  }

  /// Records why the backup is stalled, provided it is still in progress.
  public Backup stalled(String reason) {
    return state == State.CREATING
        ? new Backup(id, name, table, createdMillis, type, moment, state, parts, reason)
        : this;
  }
}
