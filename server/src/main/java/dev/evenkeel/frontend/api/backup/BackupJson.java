package dev.evenkeel.frontend.api.backup;

import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.Expiry;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.LocalIndex;
import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.data.model.StreamSettings;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableCapacity;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.frontend.api.Arns;
import dev.evenkeel.frontend.api.table.TableJson;
import dev.evenkeel.frontend.api.wire.JsonOut;

/// Writes backup descriptions as JSON.
final class BackupJson {
  private BackupJson() {}

  static void details(Backup backup, RetentionLimits retention, JsonOut out) {
    out.object("BackupDetails");
    members(backup, retention, out);
    out.end();
  }

  private static void members(Backup backup, RetentionLimits retention, JsonOut out) {
    out.string("BackupArn", backup.arn())
        .string("BackupName", backup.name())
        .number("BackupSizeBytes", backup.bytes())
        .string("BackupStatus", backup.isDamaged() ? "DAMAGED" : backup.state().name())
        .string("BackupType", backup.type().name())
        .seconds("BackupCreationDateTime", backup.createdMillis());
    if (backup.isFinal()) {
      out.seconds("BackupExpiryDateTime", backup.expiresMillis(retention));
    }
  }

  /// Writes one element of `BackupSummaries`.
  static void summary(Backup backup, RetentionLimits retention, JsonOut out) {
    out.object();
    Table table = backup.table();
    out.string("TableName", table.name())
        .string("TableId", table.identity().uuid())
        .string("TableArn", table.arn());
    members(backup, retention, out);
    out.end();
  }

  static void description(Backup backup, RetentionLimits retention, Arns arns, JsonOut out) {
    out.object("BackupDescription");
    details(backup, retention, out);
    source(backup, out);
    features(backup.table(), arns, out);
    out.end();
  }

  private static void source(Backup backup, JsonOut out) {
    Table table = backup.table();
    TableCapacity capacity = table.settings().capacity();
    out.object("SourceTableDetails")
        .string("TableName", table.name())
        .string("TableId", table.identity().uuid())
        .string("TableArn", table.arn())
        .number("TableSizeBytes", backup.bytes())
        .number("ItemCount", backup.items());
    TableJson.keys(table.schema().keys(), out);
    out.seconds("TableCreationDateTime", table.identity().createdMillis());
    throughput(capacity, out);
    out.string("BillingMode", capacity.mode().name()).end();
  }

  private static void throughput(TableCapacity capacity, JsonOut out) {
    out.object("ProvisionedThroughput")
        .number("ReadCapacityUnits", capacity.readUnits())
        .number("WriteCapacityUnits", capacity.writeUnits())
        .end();
  }

  private static void features(Table table, Arns arns, JsonOut out) {
    out.object("SourceTableFeatureDetails");
    if (!table.schema().localIndexes().isEmpty()) {
      out.array("LocalSecondaryIndexes");
      for (LocalIndex index : table.schema().localIndexes()) {
        out.object().string("IndexName", index.name());
        TableJson.keys(index.keys(), out);
        TableJson.projection(index.projection(), index.nonKeyAttributes(), out);
        out.end();
      }
      out.endArray();
    }
    if (!table.derivedState().secondaryIndexes().isEmpty()) {
      out.array("GlobalSecondaryIndexes");
      table.derivedState().secondaryIndexes().forEach(index -> globalIndex(index, out));
      out.endArray();
    }
    TableJson.vectorIndexes(table, _ -> {}, out);
    StreamSettings stream = table.derivedState().streams().current();
    if (stream != null) {
      out.object("StreamDescription")
          .bool("StreamEnabled", true)
          .string("StreamViewType", stream.view().name())
          .end();
    }
    if (table.settings().keyed()) {
      TableJson.encryption("ENABLED", table.settings().kmsKey(), arns, out);
    }
    // A backup never changes, so a change in progress counts as complete, as it does for streams.
    Expiry expiry = table.derivedState().expiry();
    if (expiry != null && expiry.status() != Expiry.Status.DISABLING) {
      out.object("TimeToLiveDescription")
          .string("TimeToLiveStatus", Expiry.Status.ENABLED.name())
          .string("AttributeName", expiry.attribute())
          .end();
    }
    out.end();
  }

  private static void globalIndex(TableIndex index, JsonOut out) {
    GlobalIndex definition = index.definition();
    out.object().string("IndexName", index.name()).array("KeySchema");
    definition.keys().partition().forEach(each -> TableJson.key(each, "HASH", out));
    definition.keys().sort().forEach(each -> TableJson.key(each, "RANGE", out));
    out.endArray();
    TableJson.projection(definition.projection(), definition.nonKeyAttributes(), out);
    throughput(index.capacity(), out);
    out.end();
  }
}
