package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.cluster.catalogue.SystemRecord.Stored;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.platform.deletion.Mark;
import dev.evenkeel.platform.deletion.MarkStore;
import java.util.List;
import java.util.Objects;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/// Stores the marks of expired backups and history in the system table. Thread-safe. All methods
/// block.
///
/// Each mark is the item `expired/<ID>`, and `running-time` is the counter that measures the waits.
/// An operator requests a cleanup through `archive-cleanup`.
public final class DeletionMarks implements MarkStore {
  private static final String PREFIX = "expired/";
  private static final String BACKUP = "backup-";
  private static final Codec<Mark> CODEC =
      new Codec<>(DeletionMarks::encode, DeletionMarks::decode);
  private static final Codec<Long> RUNNING = Codec.number("millis");
  private static final Codec<Cleanup> CLEANUP =
      new Codec<>(
          it ->
              new ItemFields()
                  .put("requested", it.requested)
                  .put("completed", it.completed)
                  .put("problem", it.problem),
          item ->
              new Cleanup(
                  item.number("requested"), item.number("completed"), item.text("problem")));

  private final SystemTable items;
  private final PrefixCache<Mark> cache;
  private final SystemRecord<Long> running;
  private final SystemRecord<Cleanup> cleanup;

  /// @param requested the number of the latest request for a cleanup
  /// @param completed the number of the latest request that a cleanup has fulfilled
  /// @param problem why that cleanup is incomplete, or empty
  public record Cleanup(long requested, long completed, String problem) {
    static final Cleanup NONE = new Cleanup(0, 0, "");
  }

  public DeletionMarks(SystemTable items) {
    this.items = items;
    this.cache = new PrefixCache<>(items, List.of(PREFIX), CODEC::decode, _ -> {});
    this.running = new SystemRecord<>(items, "running-time", RUNNING);
    this.cleanup = new SystemRecord<>(items, "archive-cleanup", CLEANUP);
  }

  /// Returns the ID of a backup's mark.
  public static String id(Backup backup) {
    return BACKUP + backup.id();
  }

  /// Whether a mark's ID is that of a backup. All others are those of history.
  public static boolean isBackup(String id) {
    return id.startsWith(BACKUP);
  }

  @Override
  public List<Mark> all() {
    return cache.all().stream().map(Stored::value).toList();
  }

  public @Nullable Mark find(String id) {
    return record(id).get();
  }

  @Override
  public boolean replace(String id, @Nullable Mark seen, @Nullable Mark next) {
    SystemRecord<Mark> record = record(id);
    @Nullable Stored<Mark> stored = record.read();
    if (!Objects.equals(stored == null ? null : stored.value(), seen)) {
      return false;
    }
    if (seen != null && isClaimedBackup(seen) && (next == null || !isClaimedBackup(next))) {
      // The claim may be that of a paused cleaner, which nothing could interrupt from now on.
      var _ = new BackupStore(items).touch(backupId(seen));
    }
    return next != null
        ? record.replace(stored, next) != null
        : stored == null || record.delete(stored);
  }

  /// Returns the IDs of the backups that a cleaner is about to delete.
  List<String> claimedBackups() {
    return all().stream()
        .filter(DeletionMarks::isClaimedBackup)
        .map(DeletionMarks::backupId)
        .toList();
  }

  private static boolean isClaimedBackup(Mark mark) {
    return isBackup(mark.id()) && mark.state() == Mark.State.DELETING;
  }

  private static String backupId(Mark mark) {
    return mark.id().substring(BACKUP.length());
  }

  private SystemRecord<Mark> record(String id) {
    return new SystemRecord<>(items, PREFIX + id, CODEC);
  }

  @Override
  public long runningMillis() {
    return running.getOrElse(0L);
  }

  @Override
  public long changeRunningMillis(LongUnaryOperator change) {
    return running.update(0L, change::applyAsLong);
  }

  public Cleanup cleanup() {
    return cleanup.getOrElse(Cleanup.NONE);
  }

  /// Requests a cleanup that brings all marks up to date, and returns the request's number.
  public long requestCleanup() {
    return cleanup.update(
            Cleanup.NONE, it -> new Cleanup(it.requested + 1, it.completed, it.problem))
        .requested;
  }

  public void completeCleanup(long request, String problem) {
    cleanup.update(
        Cleanup.NONE,
        it -> it.completed >= request ? it : new Cleanup(it.requested, request, problem));
  }

  private static ItemFields encode(Mark mark) {
    return new ItemFields()
        .put("id", mark.id())
        .put("description", mark.description())
        .put("state", mark.state().name())
        .putList(
            "steps",
            mark.steps(),
            step ->
                ItemFields.tuple(
                    AttributeValue.N.of(step.boundary()), AttributeValue.N.of(step.dueMillis())));
  }

  private static Mark decode(ItemFields item) {
    return new Mark(
        item.text("id"),
        item.text("description"),
        Mark.State.valueOf(item.text("state")),
        item.list("steps", ItemFields::asList).stream()
            .map(step ->
                new Mark.Step(ItemFields.asNumber(step.get(0)), ItemFields.asNumber(step.get(1))))
            .toList());
  }
}
