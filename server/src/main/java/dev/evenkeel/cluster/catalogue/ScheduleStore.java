package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.BackupSchedule;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Stores each [BackupSchedule] in the system item `backup-schedule/<name>`. All methods block.
public final class ScheduleStore {
  public static final String PREFIX = "backup-schedule/";

  private static final SystemRecord.Codec<BackupSchedule> CODEC =
      new SystemRecord.Codec<>(ScheduleStore::encode, ScheduleStore::decode);

  private final SystemTable items;
  private final PrefixCache<BackupSchedule> cache;

  public ScheduleStore(SystemTable items) {
    this.items = items;
    this.cache = new PrefixCache<>(items, List.of(PREFIX), CODEC::decode, _ -> {});
  }

  /// Returns all schedules, sorted by name.
  public List<BackupSchedule> all() {
    return cache.all().stream().map(SystemRecord.Stored::value).toList();
  }

  /// Returns false if the name is taken.
  public boolean add(BackupSchedule schedule) {
    return record(schedule.name()).create(schedule) != null;
  }

  /// See [SystemRecord#updateIfPresent].
  public @Nullable BackupSchedule change(String name, UnaryOperator<BackupSchedule> change) {
    return record(name).updateIfPresent(change);
  }

  /// Returns false if there is no such schedule.
  public boolean remove(String name) {
    SystemRecord.@Nullable Stored<BackupSchedule> seen = record(name).read();
    return seen != null && (record(name).delete(seen) || remove(name));
  }

  private SystemRecord<BackupSchedule> record(String name) {
    return new SystemRecord<>(items, PREFIX + name, CODEC);
  }

  private static ItemFields encode(BackupSchedule schedule) {
    BackupSchedule.Rule rule = schedule.rule();
    BackupSchedule.Round round = schedule.round();
    return new ItemFields()
        .put("name", schedule.name())
        .put("token", schedule.token())
        .putList("tables", rule.tables(), AttributeValue.S::new)
        .put("prefix", rule.prefix())
        .put("expression", rule.expression())
        .put("keep", rule.keepSeconds())
        .put("paused", schedule.pausedBecause())
        .put("round", round.number())
        .put("started", round.startedMillis())
        .put("next", round.nextMillis())
        .put("complete", round.isComplete())
        .put("problem", round.problem());
  }

  private static BackupSchedule decode(ItemFields item) {
    return new BackupSchedule(
        item.text("name"),
        item.number("token"),
        new BackupSchedule.Rule(
            item.list("tables", ItemFields::asText),
            item.optional("prefix", ItemFields::asText),
            item.text("expression"),
            item.number("keep")),
        item.text("paused"),
        new BackupSchedule.Round(
            item.number("round"),
            item.number("started"),
            item.number("next"),
            item.bool("complete"),
            item.text("problem")));
  }
}
