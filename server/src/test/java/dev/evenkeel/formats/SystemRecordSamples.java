package dev.evenkeel.formats;

import dev.evenkeel.cluster.catalogue.ItemFields;
import dev.evenkeel.cluster.catalogue.PagedSamples;
import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Decodes the items of the system table.
final class SystemRecordSamples {
  /// The constant that holds the codec for each pattern of keys.
  static final Map<String, String> CODECS =
      Map.ofEntries(
          Map.entry("table/*", "cluster.catalogue.TableItem#CODEC"),
          Map.entry("deleted/*/*", "cluster.catalogue.TableItem#CODEC"),
          Map.entry("next-table-id", "cluster.catalogue.Catalogue#NEXT_ID"),
          Map.entry("dropped", "cluster.catalogue.Tombstones#CODEC"),
          Map.entry("dropped/*", "cluster.catalogue.Tombstones#CODEC"),
          Map.entry("page/*/*", "cluster.catalogue.PagedRecords#PAGE"),
          Map.entry("last-page-id", "cluster.catalogue.PagedRecords#LAST_ID"),
          Map.entry("backup/*", "cluster.catalogue.BackupItem#CODEC"),
          Map.entry("backup-positions/*", "cluster.catalogue.BackupPositionsItem#CODEC"),
          Map.entry("recovery/*", "cluster.catalogue.BackupItem#CODEC"),
          Map.entry("last-backup/*", "cluster.catalogue.BackupStore#FINAL_BACKUP_TIME"),
          Map.entry("restored/*/*", "cluster.catalogue.RestoreReceipts#CODEC"),
          Map.entry("scaling/*", "cluster.catalogue.ScalingStore#CODEC"),
          Map.entry("trigger/*", "cluster.catalogue.TriggerStore#CODEC"),
          Map.entry("trigger-hosts", "control.membership.Hosts#CODEC"),
          Map.entry("schedule-hosts", "control.membership.Hosts#CODEC"),
          Map.entry("backup-schedule/*", "cluster.catalogue.ScheduleStore#CODEC"),
          Map.entry("expired/*", "cluster.catalogue.DeletionMarks#CODEC"),
          Map.entry("running-time", "cluster.catalogue.DeletionMarks#RUNNING"),
          Map.entry("archive-cleanup", "cluster.catalogue.DeletionMarks#CLEANUP"),
          Map.entry("cluster-version", "cluster.catalogue.ClusterVersion#CODEC"),
          Map.entry("archive-timeline", "cluster.catalogue.RegionHistory#TIMELINE"),
          Map.entry("history", "cluster.catalogue.RegionHistory#CODEC"),
          Map.entry("peer-history/*", "service.globaltable.peer.PeerHistories#CODEC"),
          Map.entry("replica-fences", "control.epoch.UnfinishedChanges#FENCES"),
          Map.entry("epoch", "cluster.catalogue.Epoch#CODEC"),
          Map.entry("replica-rejoin/*", "cluster.catalogue.RejoinStore#CODEC"),
          Map.entry("archive-alarm", "service.archive.ArchiveRecords#ALARM"),
          Map.entry("archive-audit", "service.archive.ArchiveRecords#AUDIT"),
          Map.entry("archive-identity", "service.archive.ArchiveIdentity#CODEC"),
          Map.entry("archive-snapshots", "service.archive.ArchiveRecords#SNAPSHOTS"),
          Map.entry("scrub-cycle", "cluster.catalogue.ScrubRun#CODEC"),
          Map.entry("scrub-request", "cluster.catalogue.ScrubRun#CODEC"),
          Map.entry("scrub-verified", "cluster.catalogue.ScrubStore#VERIFIED"),
          Map.entry("scrub-findings", "cluster.catalogue.ScrubStore#FINDINGS"),
          Map.entry("scrub-files", "cluster.catalogue.ScrubStore#FILES"),
          Map.entry("scrub-claim", "cluster.catalogue.ScrubStore#CLAIM"),
          Map.entry("iam/*/*", "cluster.catalogue.IamItem#CODEC"),
          Map.entry("sign-outs/*", "cluster.catalogue.SignOuts#CODEC"),
          Map.entry("job-pace", "cluster.catalogue.JobPaceStore#CODEC"),
          Map.entry("settings", "cluster.catalogue.SettingStore#CODEC"),
          Map.entry("removed-keys", "cluster.catalogue.RemovedKeys#CODEC"),
          Map.entry("peers", "service.globaltable.peer.PeerStore#CODEC"),
          Map.entry("replica-status/*", "service.globaltable.StatusStore#CODEC"),
          Map.entry("bulk-put-hosts", "control.membership.Hosts#CODEC"),
          Map.entry("transfer/*", "cluster.catalogue.TransferItem#CODEC"),
          Map.entry("transfer-token/*/*", "cluster.catalogue.TransferStore#TOKEN"),
          Map.entry("alarms", "control.alarm.AlarmBook#CODEC"),
          Map.entry("stop-permit", "control.fleet.StopPermits#CODEC"),
          Map.entry("jobs", "cluster.catalogue.JobStore#CODEC"),
          Map.entry("region", "cluster.catalogue.RegionId#CODEC"),
          Map.entry("nodes", "control.membership.NodeRegistry#CODEC"),
          Map.entry("placement/*", "control.autoadmin.table.Placement#CODEC"),
          Map.entry("ledger", "cluster.catalogue.LedgerRecord#CODEC"),
          Map.entry("shard-rollover", "formats.SystemRecordSamples#SHARD_ROLLOVER"),
          Map.entry("capacity", "control.autoadmin.table.CapacityDecision#CODEC"));

  /// The pages of a running cluster by key, as far as they were decoded. If this is unbound, a
  /// record refers to the golden pages.
  static final ScopedValue<Map<String, BinaryItem>> LIVE_PAGES = ScopedValue.newInstance();

  /// Release 0.6.0 stored this record, which nothing reads any more.
  static final Codec<Boolean> SHARD_ROLLOVER =
      new Codec<>(value -> new ItemFields().put("default", value), item -> item.bool("default"));

  private SystemRecordSamples() {}

  static Decoded record(BinaryItem item) throws IOException {
    String pattern = SystemTable.key(item).replaceAll("/[^/]*", "/*");
    String constant = CODECS.get(pattern);
    if (constant == null) {
      throw Sample.unknown("the system key " + pattern);
    }
    if (LIVE_PAGES.isBound() && pattern.equals("page/*/*")) {
      LIVE_PAGES.get().put(SystemTable.key(item), item);
    }
    Decoded decoded = decode(codec(constant, item), item).mark("system key " + pattern);
    markAttributes(constant.replaceAll(".*\\.|#CODEC", ""), item.toMap(), decoded);
    return decoded;
  }

  static Codec<?> codec(String constant, BinaryItem item) {
    String[] parts = constant.split("#", -1);
    try {
      Field field = Internals.type(parts[0]).getDeclaredField(parts[1]);
      field.setAccessible(true);
      return PagedSamples.codec(
          Objects.requireNonNull(field.get(null)), item, SystemRecordSamples::pages);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(constant, e);
    }
  }

  private static List<BinaryItem> pages() {
    if (LIVE_PAGES.isBound()) {
      return List.copyOf(LIVE_PAGES.get().values());
    }
    return Golden.all().stream()
        .map(Golden::sample)
        .filter(sample -> sample.format().equals("system-record"))
        .map(sample -> BinaryItem.wrap(sample.bytes()))
        .toList();
  }

  private static <T> Decoded decode(Codec<T> codec, BinaryItem item) {
    T value = codec.decoder().apply(ItemFields.of(item));
    String key = SystemTable.key(item);
    if (item.toMap().keySet().stream()
            .anyMatch(name -> name.endsWith(" events") || name.equals("fences"))
        || (item.toMap().get("abandoned") instanceof AttributeValue.L(var runs)
            && !runs.isEmpty())) {
      // These attributes are no longer written.
      return new Decoded(List.of(key, value));
    }
    return new Decoded(List.of(key, value))
        .writes(
            item.bytes(),
            () -> {
              ItemFields fields = codec.encoder().apply(value);
              fields.put(SystemTable.KEY, key).put(SystemTable.VERSION, SystemTable.version(item));
              return BinaryItem.of(((AttributeValue.M) fields.toValue()).values()).bytes();
            });
  }

  /// Marks the path of every attribute. A backup holds a copy of its table's entry, and the names
  /// of tags are user data.
  static void markAttributes(String path, Map<String, AttributeValue> attributes, Decoded decoded) {
    attributes.forEach((name, value) -> {
      decoded.mark("attribute " + path + "." + name);
      if (name.equals("format")) {
        decoded.mark(path + " format " + Values.describe(value));
      } else if (!name.equals("tags")) {
        markValue(name.equals("table") ? "TableItem" : path + "." + name, value, decoded);
      }
    });
  }

  private static void markValue(String path, AttributeValue value, Decoded decoded) {
    if (value instanceof AttributeValue.M(var attributes)) {
      markAttributes(path, attributes, decoded);
    } else if (value instanceof AttributeValue.L(var elements)) {
      elements.forEach(element -> markValue(path, element, decoded));
    }
  }
}
