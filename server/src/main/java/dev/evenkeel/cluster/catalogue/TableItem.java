package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.B;
import dev.evenkeel.data.model.AttributeValue.Bool;
import dev.evenkeel.data.model.AttributeValue.L;
import dev.evenkeel.data.model.AttributeValue.M;
import dev.evenkeel.data.model.AttributeValue.N;
import dev.evenkeel.data.model.AttributeValue.S;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.LocalIndex;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.ResourcePolicy;
import dev.evenkeel.data.model.RestoreState;
import dev.evenkeel.data.model.Split;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableCapacity;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.data.model.TableSettings;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Encodes a table's catalogue entry as an item of the system table.
///
/// Format 1 has these attributes: `key` = `table/<name>`, `version`, `format`, `id`, `name`,
/// `uuid`, `arn`, `created`, `status`, `keys` [name…], `definitions` [[name, type]…], `indexes`
/// [{…}…], `capacity` {…}, `pending` {…}?, `history` [4 numbers], `class` [name, changed]?,
/// `protected`, `keyed`?, `recovery` [days, since]?, `insights` [[number, throttled only, changed]
/// …]?, `partitions` if the table was created with several, `splits` [[parent, at, first, when,
/// state]…] if there were any, `tags` {…}, `policy` [document, revision]?, `derivation` {…}? (see
/// [DerivedStateItem]). Readers ignore unknown attributes.
///
/// Format 2 marks a table whose partitions, or whose index partitions, have been split. Versions
/// that do not support splits must not route by such an entry.
///
/// Format 3 marks a table that is being restored and adds `restoration` {…}. Versions that do not
/// support it would mistake the table for one that starts empty.
final class TableItem {
  static final String PREFIX = "table/";
  static final String PARTITIONS = "partitions";
  static final String SPLITS = "splits";
  private static final long FORMAT = 1;
  private static final long FORMAT_SPLIT = 2;
  private static final long FORMAT_RESTORED = 3;

  private TableItem() {}

  static String key(String table) {
    return PREFIX + table;
  }

  static BinaryItem of(Table table, long version) {
    Map<String, AttributeValue> item = new LinkedHashMap<>();
    item.put(SystemTable.KEY, new S(key(table.name())));
    item.put(SystemTable.VERSION, N.of(version));
    item.put("format", N.of(format(table)));
    item.put("id", N.of(table.id()));
    item.put("name", new S(table.name()));
    item.put("uuid", new S(table.identity().uuid()));
    item.put("arn", new S(table.arn()));
    item.put("created", N.of(table.identity().createdMillis()));
    item.put("status", new S(table.status().name()));
    partitioning(table.schema().partitioning(), item);
    item.put("keys", keys(table.schema().keys()));
    item.put(
        "definitions", new L(table.definitions().stream().map(TableItem::definition).toList()));
    item.put(
        "indexes", new L(table.schema().localIndexes().stream().map(TableItem::index).toList()));
    settings(table.settings(), item);
    Map<String, AttributeValue> tags = new LinkedHashMap<>();
    table.tags().forEach((name, value) -> tags.put(name, new S(value)));
    item.put("tags", M.of(tags));
    ResourcePolicy policy = table.policy();
    if (policy != null) {
      item.put("policy", new L(List.of(new S(policy.document()), N.of(policy.revision()))));
    }
    item.put("derivation", DerivedStateItem.of(table.derivedState()));
    RestoreState restore = table.restoreState();
    if (restore != null) {
      item.put("restoration", restore(restore));
    }
    return BinaryItem.of(item);
  }

  static Table table(BinaryItem stored) {
    Map<String, AttributeValue> item = stored.toMap();
    long format = number(value(item, "format"));
    if (format < FORMAT || format > FORMAT_RESTORED) {
      throw new IllegalStateException("catalogue entry has unknown format " + format);
    }
    List<KeySchema.KeyAttribute> definitions =
        list(value(item, "definitions")).stream().map(TableItem::definition).toList();
    TableSchema schema =
        new TableSchema(
            number(value(item, "id")),
            text(value(item, "name")),
            keys(value(item, "keys"), definitions),
            list(value(item, "indexes")).stream().map(at -> index(at, definitions)).toList(),
            partitioning(number(value(item, "id")), item));
    TreeMap<String, String> tags = new TreeMap<>();
    map(value(item, "tags")).forEach((name, tag) -> tags.put(name, text(tag)));
    return new Table(
        new Table.Identity(
            schema,
            text(value(item, "uuid")),
            text(value(item, "arn")),
            number(value(item, "created"))),
        definitions,
        settings(item),
        DerivedStateItem.derivation(item.get("derivation"), definitions, schema.keys()),
        tags,
        policy(item.get("policy")),
        Table.Status.valueOf(text(value(item, "status"))),
        restore(item.get("restoration")));
  }

  private static long format(Table table) {
    return table.restoreState() != null ? FORMAT_RESTORED : isSplit(table) ? FORMAT_SPLIT : FORMAT;
  }

  private static AttributeValue restore(RestoreState restore) {
    Map<String, AttributeValue> stored = new LinkedHashMap<>();
    stored.put("backup", strings(List.of(restore.backup(), restore.backupArn())));
    stored.put("source", new S(restore.sourceArn()));
    stored.put("asked", N.of(restore.restoreMillis()));
    stored.put("phase", new S(restore.phase().name()));
    stored.put("done", numbers(restore.done(), restore.total()));
    if (restore.isStalled()) {
      stored.put("problem", new S(restore.problem()));
    }
    return M.of(stored);
  }

  private static @Nullable RestoreState restore(@Nullable AttributeValue kept) {
    if (kept == null) {
      return null;
    }
    Map<String, AttributeValue> stored = map(kept);
    List<AttributeValue> backup = list(value(stored, "backup"));
    List<AttributeValue> done = list(value(stored, "done"));
    return new RestoreState(
        text(backup.get(0)),
        text(backup.get(1)),
        text(value(stored, "source")),
        number(value(stored, "asked")),
        RestoreState.Phase.valueOf(text(value(stored, "phase"))),
        (int) number(done.get(0)),
        (int) number(done.get(1)),
        stored.get("problem") instanceof S(var problem) ? problem : "");
  }

  private static void settings(TableSettings settings, Map<String, AttributeValue> item) {
    item.put("capacity", capacity(settings.capacity()));
    TableCapacity pending = settings.pending();
    if (pending != null) {
      item.put("pending", capacity(pending));
    }
    item.put("history", history(settings.history()));
    TableSettings.ChosenClass chosen = settings.tableClass();
    if (chosen != null) {
      item.put(
          "class", new L(List.of(new S(chosen.tableClass().name()), N.of(chosen.changedMillis()))));
    }
    item.put("protected", new Bool(settings.deletionProtected()));
    if (settings.keyed()) {
      item.put("keyed", new Bool(true));
    }
    TableSettings.Recovery recovery = settings.recovery();
    if (recovery != null) {
      item.put("recovery", new L(List.of(N.of(recovery.days()), N.of(recovery.sinceMillis()))));
    }
    if (!settings.insights().isEmpty()) {
      item.put(
          "insights",
          new L(
              settings.insights().entrySet().stream()
                  .<AttributeValue>map(each -> insights(each.getKey(), each.getValue()))
                  .toList()));
    }
  }

  private static TableSettings settings(Map<String, AttributeValue> item) {
    @Nullable AttributeValue pending = item.get("pending");
    @Nullable AttributeValue chosen = item.get("class");
    return new TableSettings(
        capacity(value(item, "capacity")),
        pending == null ? null : capacity(pending),
        history(value(item, "history")),
        chosen == null ? null : chosenClass(list(chosen)),
        ((Bool) value(item, "protected")).value(),
        item.containsKey("keyed"),
        recovery(item.get("recovery")),
        insights(item.get("insights")));
  }

  private static L insights(long number, TableSettings.Insights insights) {
    return new L(
        List.of(N.of(number), new Bool(insights.throttledOnly()), N.of(insights.changedMillis())));
  }

  private static Map<Long, TableSettings.Insights> insights(@Nullable AttributeValue stored) {
    Map<Long, TableSettings.Insights> insights = new HashMap<>();
    for (AttributeValue each : stored == null ? List.<AttributeValue>of() : list(stored)) {
      List<AttributeValue> parts = list(each);
      insights.put(
          number(parts.get(0)),
          new TableSettings.Insights(((Bool) parts.get(1)).value(), number(parts.get(2))));
    }
    return insights;
  }

  private static TableSettings.@Nullable Recovery recovery(@Nullable AttributeValue stored) {
    if (stored == null) {
      return null;
    }
    List<AttributeValue> recovery = list(stored);
    return new TableSettings.Recovery(
        (int) number(recovery.getFirst()), number(recovery.getLast()));
  }

  private static @Nullable ResourcePolicy policy(@Nullable AttributeValue stored) {
    if (stored == null) {
      return null;
    }
    List<AttributeValue> policy = list(stored);
    return new ResourcePolicy(text(policy.get(0)), number(policy.get(1)));
  }

  private static TableSettings.ChosenClass chosenClass(List<AttributeValue> chosen) {
    return new TableSettings.ChosenClass(
        TableSettings.TableClass.valueOf(text(chosen.get(0))), number(chosen.get(1)));
  }

  static AttributeValue history(TableSettings.History history) {
    return numbers(
        history.lastIncreaseMillis(),
        history.lastDecreaseMillis(),
        history.decreases(),
        history.lastOnDemandMillis());
  }

  static TableSettings.History history(AttributeValue stored) {
    List<AttributeValue> history = list(stored);
    return new TableSettings.History(
        number(history.get(0)),
        number(history.get(1)),
        (int) number(history.get(2)),
        number(history.get(3)));
  }

  static AttributeValue capacity(TableCapacity capacity) {
    Map<String, AttributeValue> stored = new LinkedHashMap<>();
    stored.put("mode", new S(capacity.mode().name()));
    stored.put("provisioned", numbers(capacity.readUnits(), capacity.writeUnits()));
    stored.put("maximum", numbers(capacity.maximum().readUnits(), capacity.maximum().writeUnits()));
    stored.put("warm", numbers(capacity.warm().readUnits(), capacity.warm().writeUnits()));
    return M.of(stored);
  }

  static TableCapacity capacity(AttributeValue stored) {
    Map<String, AttributeValue> capacity = map(stored);
    List<AttributeValue> provisioned = list(value(capacity, "provisioned"));
    List<AttributeValue> maximum = list(value(capacity, "maximum"));
    List<AttributeValue> warm = list(value(capacity, "warm"));
    return new TableCapacity(
        TableCapacity.BillingMode.valueOf(text(value(capacity, "mode"))),
        number(provisioned.get(0)),
        number(provisioned.get(1)),
        new TableCapacity.OnDemandMaximum(number(maximum.get(0)), number(maximum.get(1))),
        new TableCapacity.Warm(number(warm.get(0)), number(warm.get(1))));
  }

  private static AttributeValue keys(KeySchema keys) {
    return strings(keys.attributes().stream().map(KeySchema.KeyAttribute::name).toList());
  }

  private static KeySchema keys(AttributeValue stored, List<KeySchema.KeyAttribute> definitions) {
    List<AttributeValue> names = list(stored);
    return new KeySchema(
        defined(text(names.get(0)), definitions),
        names.size() == 1 ? null : defined(text(names.get(1)), definitions));
  }

  private static AttributeValue definition(KeySchema.KeyAttribute attribute) {
    return strings(List.of(attribute.name(), attribute.type().name()));
  }

  private static KeySchema.KeyAttribute definition(AttributeValue stored) {
    List<AttributeValue> parts = list(stored);
    return new KeySchema.KeyAttribute(
        text(parts.get(0)), AttributeValue.Type.valueOf(text(parts.get(1))));
  }

  static KeySchema.KeyAttribute defined(String name, List<KeySchema.KeyAttribute> definitions) {
    return definitions.stream()
        .filter(attribute -> attribute.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("key " + name + " is not defined"));
  }

  private static AttributeValue index(LocalIndex index) {
    Map<String, AttributeValue> stored = new LinkedHashMap<>();
    stored.put("name", new S(index.name()));
    stored.put("number", N.of(index.number()));
    stored.put("keys", keys(index.keys()));
    stored.put("projection", new S(index.projection().name()));
    stored.put("attributes", strings(index.nonKeyAttributes()));
    return M.of(stored);
  }

  private static LocalIndex index(AttributeValue stored, List<KeySchema.KeyAttribute> definitions) {
    Map<String, AttributeValue> index = map(stored);
    return new LocalIndex(
        text(value(index, "name")),
        (int) number(value(index, "number")),
        keys(value(index, "keys"), definitions),
        LocalIndex.Projection.valueOf(text(value(index, "projection"))),
        list(value(index, "attributes")).stream().map(TableItem::text).toList());
  }

  static AttributeValue strings(List<String> texts) {
    return new L(texts.stream().<AttributeValue>map(S::new).toList());
  }

  static AttributeValue numbers(long... values) {
    return new L(Arrays.stream(values).<AttributeValue>mapToObj(N::of).toList());
  }

  static AttributeValue value(Map<String, AttributeValue> item, String name) {
    @Nullable AttributeValue value = item.get(name);
    if (value == null) {
      throw new IllegalStateException("catalogue entry is missing attribute " + name);
    }
    return value;
  }

  static String text(AttributeValue value) {
    return ((S) value).value();
  }

  private static boolean isSplit(Table table) {
    return table.partitionings().stream().anyMatch(each -> !each.splits().isEmpty());
  }

  /// Adds the attributes that describe the partitioning of a table or index.
  static void partitioning(Partitioning partitioning, Map<String, AttributeValue> stored) {
    if (partitioning.initialCount() > 1) {
      stored.put(PARTITIONS, N.of(partitioning.initialCount()));
    }
    if (!partitioning.splits().isEmpty()) {
      stored.put(SPLITS, new L(partitioning.splits().stream().map(TableItem::split).toList()));
    }
  }

  static Partitioning partitioning(long number, Map<String, AttributeValue> stored) {
    @Nullable AttributeValue several = stored.get(PARTITIONS);
    @Nullable AttributeValue splits = stored.get(SPLITS);
    return new Partitioning(
        number,
        several == null ? 1 : (int) number(several),
        splits == null ? List.of() : list(splits).stream().map(TableItem::split).toList());
  }

  private static AttributeValue split(Split split) {
    return new L(
        List.of(
            N.of(split.parent()),
            new B(split.at()),
            N.of(split.first()),
            N.of(split.millis()),
            new S(split.state().name())));
  }

  private static Split split(AttributeValue stored) {
    List<AttributeValue> split = list(stored);
    return new Split(
        number(split.get(0)),
        ((B) split.get(1)).value(),
        number(split.get(2)),
        number(split.get(3)),
        Split.State.valueOf(text(split.get(4))));
  }

  static long number(AttributeValue value) {
    return ((N) value).value().longValueExact();
  }

  static List<AttributeValue> list(AttributeValue value) {
    return ((L) value).values();
  }

  static Map<String, AttributeValue> map(AttributeValue value) {
    return ((M) value).values();
  }
}
