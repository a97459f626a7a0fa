package dev.evenkeel.cluster.router;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.DerivedState;
import dev.evenkeel.data.model.Expiry;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.LocalIndex;
import dev.evenkeel.data.model.ResourcePolicy;
import dev.evenkeel.data.model.StreamSettings;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableCapacity;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.data.model.TableSettings;
import dev.evenkeel.data.model.TableStreams;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Table fixtures for tests.
public final class Tables {
  private Tables() {}

  /// Returns a table with a sort key, a local index, and a value in every field.
  public static Table rich(long id, String name, Table.Status status) {
    KeySchema.KeyAttribute hash = new KeySchema.KeyAttribute("pk", AttributeValue.Type.S);
    KeySchema.KeyAttribute sort = new KeySchema.KeyAttribute("sk", AttributeValue.Type.N);
    KeySchema.KeyAttribute other = new KeySchema.KeyAttribute("other", AttributeValue.Type.B);
    LocalIndex index =
        new LocalIndex(
            "byOther",
            1,
            new KeySchema(hash, other),
            LocalIndex.Projection.INCLUDE,
            List.of("x", "y"));
    TableSchema schema = new TableSchema(id, name, new KeySchema(hash, sort), List.of(index));
    TableCapacity.Warm warm = new TableCapacity.Warm(12_000, 4_001);
    return new Table(
        new Table.Identity(
            schema,
            "00000000-0000-4000-8000-00000000000" + id,
            "arn:aws:dynamodb:local:000000000000:table/" + name,
            1_700_000_000_123L),
        List.of(other, sort, hash),
        new TableSettings(
            TableCapacity.onDemand(new TableCapacity.OnDemandMaximum(5, -1), warm),
            TableCapacity.provisioned(7, 8, warm),
            new TableSettings.History(1, 2, 3, 4),
            new TableSettings.ChosenClass(TableSettings.TableClass.STANDARD, 9),
            true,
            true,
            new TableSettings.Recovery(7, 8),
            Map.of(5L, new TableSettings.Insights(true, 6))),
        derivation(schema.keys(), other, warm),
        new TreeMap<>(Map.of("team", "blue", "cost", "")),
        new ResourcePolicy("{}", 17, null),
        status);
  }

  /// Returns a global index for such a table, before its partition has been created.
  public static TableIndex index(long id, String name) {
    KeySchema.KeyAttribute hash = new KeySchema.KeyAttribute("pk", AttributeValue.Type.S);
    KeySchema.KeyAttribute sort = new KeySchema.KeyAttribute("sk", AttributeValue.Type.N);
    GlobalIndex.Keys keys =
        new GlobalIndex.Keys(List.of(sort), List.of(), new KeySchema(hash, sort));
    return TableIndex.creating(
        new GlobalIndex(name, id, keys, LocalIndex.Projection.ALL, List.of()),
        TableCapacity.provisioned(1, 1, new TableCapacity.Warm(12_000, 4_000)));
  }

  private static DerivedState derivation(
      KeySchema keys, KeySchema.KeyAttribute other, TableCapacity.Warm warm) {
    GlobalIndex index =
        new GlobalIndex(
            "global",
            77,
            new GlobalIndex.Keys(List.of(other, keys.partition()), List.of(keys.partition()), keys),
            LocalIndex.Projection.INCLUDE,
            List.of("z"));
    TableIndex backfilling =
        new TableIndex(
            index,
            TableIndex.Status.CREATING,
            true,
            TableCapacity.provisioned(3, 4, warm),
            TableCapacity.provisioned(5, 6, warm),
            new TableSettings.History(5, 6, 7, 8));
    return new DerivedState(
        9,
        8,
        List.of(backfilling),
        new TableStreams(
            new StreamSettings("2026-01-01T00:00:00.000", StreamSettings.View.OLD_IMAGE),
            List.of(
                new TableStreams.Ended(
                    new StreamSettings("before", StreamSettings.View.KEYS_ONLY), 11))),
        new Expiry("expires", Expiry.Status.ENABLING),
        null);
  }
}
