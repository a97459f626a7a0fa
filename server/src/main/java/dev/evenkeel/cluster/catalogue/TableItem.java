package dev.evenkeel.cluster.catalogue;

import static dev.evenkeel.cluster.catalogue.ItemFields.asBool;
import static dev.evenkeel.cluster.catalogue.ItemFields.asList;
import static dev.evenkeel.cluster.catalogue.ItemFields.asNumber;
import static dev.evenkeel.cluster.catalogue.ItemFields.asText;
import static dev.evenkeel.cluster.catalogue.ItemFields.tuple;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bool;
import dev.evenkeel.data.model.AttributeValue.L;
import dev.evenkeel.data.model.AttributeValue.N;
import dev.evenkeel.data.model.AttributeValue.S;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.LocalIndex;
import dev.evenkeel.data.model.ResourcePolicy;
import dev.evenkeel.data.model.RestoreState;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableCapacity;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.data.model.TableSettings;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/// Encodes a table's catalogue entry as an item of the system table.
///
/// Format 1 has these attributes: `key` = `table/<name>`, `version`, `format`, `id`, `name`,
/// `uuid`, `arn`, `created`, `status`, `keys` [name…], `definitions` [[name, type]…], `indexes`
/// [{…}…], `capacity` {…}, `pending` {…}?, `history` [4 numbers], `class` [name, changed]?,
/// `protected`, `keyed`?, `kmsKey`?, `recovery` [days, since]?, `insights` [[number, throttled
/// only, changed] …]?, the attributes of [PartitioningItem], `tags` {…}, `policy` [document,
/// revision, {`principals`}?]?, `derivation` {…}? (see [DerivedStateItem]). Readers ignore unknown
/// attributes.
///
/// Format 2 marks a table whose partitions, or whose index partitions, have been split. Versions
/// that do not support splits must not route by such an entry.
///
/// Format 3 marks a table that is being restored and adds `restoration` {…}. Versions that do not
/// support it would mistake the table for one that starts empty.
///
/// Format 4 marks an entry whose record has pages; see [PagedRecords].
final class TableItem implements PagedCodec<Table> {
  static final TableItem CODEC = new TableItem();

  static final String PREFIX = "table/";
  static final long FORMAT_PAGED = 4;

  private static final long FORMAT = 1;
  private static final long FORMAT_SPLIT = 2;
  private static final long FORMAT_RESTORED = 3;

  private TableItem() {}

  static String key(String table) {
    return PREFIX + table;
  }

  @Override
  public List<Prefix<?>> prefixes(Table table) {
    return table.partitionings().stream().<Prefix<?>>map(PartitioningItem::prefix).toList();
  }

  @Override
  public ItemFields encode(Table table, ToIntFunction<String> paged) {
    ItemFields item = new ItemFields();
    boolean isPaged =
        table.partitionings().stream()
            .anyMatch(each -> paged.applyAsInt(PartitioningItem.listName(each.table())) > 0);
    item.put("format", isPaged ? FORMAT_PAGED : format(table));
    item.put("id", table.id());
    item.put("name", table.name());
    item.put("uuid", table.identity().uuid());
    item.put("arn", table.arn());
    item.put("created", table.identity().createdMillis());
    item.put("status", table.status().name());
    PartitioningItem.encode(table.schema().partitioning(), paged, item);
    item.put("keys", keys(table.schema().keys()));
    item.putList("definitions", table.definitions(), TableItem::definition);
    item.putList("indexes", table.schema().localIndexes(), TableItem::index);
    settings(table.settings(), item);
    return item.putTexts("tags", table.tags())
        .put("policy", table.policy(), TableItem::policy)
        .put("derivation", DerivedStateItem.of(table.derivedState(), paged))
        .put("restoration", table.restoreState(), TableItem::restore);
  }

  @Override
  public Table decode(ItemFields item, Pages pages) {
    long format = item.number("format");
    if (format < FORMAT || format > FORMAT_PAGED) {
      throw new IllegalStateException("catalogue entry has unknown format " + format);
    }
    List<KeySchema.KeyAttribute> definitions = item.list("definitions", TableItem::definition);
    TableSchema schema =
        new TableSchema(
            item.number("id"),
            item.text("name"),
            keys(item.value("keys"), definitions),
            item.list("indexes", at -> index(at, definitions)),
            PartitioningItem.decode(item.number("id"), item, pages));
    return new Table(
        new Table.Identity(schema, item.text("uuid"), item.text("arn"), item.number("created")),
        definitions,
        settings(item),
        DerivedStateItem.derivation(
            item.optional("derivation", ItemFields::of), definitions, schema.keys(), pages),
        item.texts("tags"),
        item.optional("policy", TableItem::policy),
        Table.Status.valueOf(item.text("status")),
        item.optional("restoration", TableItem::restore));
  }

  private static long format(Table table) {
    return table.restoreState() != null ? FORMAT_RESTORED : isSplit(table) ? FORMAT_SPLIT : FORMAT;
  }

  private static AttributeValue restore(RestoreState restore) {
    ItemFields stored = new ItemFields();
    stored.put("backup", strings(List.of(restore.backup(), restore.backupArn())));
    stored.put("source", restore.sourceArn());
    stored.put("asked", restore.restoreMillis());
    stored.put("phase", restore.phase().name());
    stored.put("done", numbers(restore.done(), restore.total()));
    if (restore.isStalled()) {
      stored.put("problem", restore.problem());
    }
    return stored.toValue();
  }

  private static RestoreState restore(AttributeValue kept) {
    ItemFields stored = ItemFields.of(kept);
    List<AttributeValue> backup = stored.list("backup");
    List<AttributeValue> done = stored.list("done");
    return new RestoreState(
        asText(backup.get(0)),
        asText(backup.get(1)),
        stored.text("source"),
        stored.number("asked"),
        RestoreState.Phase.valueOf(stored.text("phase")),
        (int) asNumber(done.get(0)),
        (int) asNumber(done.get(1)),
        stored.has("problem") ? stored.text("problem") : "");
  }

  private static void settings(TableSettings settings, ItemFields item) {
    item.put("capacity", capacity(settings.capacity()));
    item.put("pending", settings.pending(), TableItem::capacity);
    item.put("history", history(settings.history()));
    item.put(
        "class",
        settings.tableClass(),
        it -> tuple(new S(it.tableClass().name()), N.of(it.changedMillis())));
    item.put("protected", settings.deletionProtected());
    if (settings.keyed()) {
      item.put("keyed", true);
      item.put("kmsKey", settings.kmsKey().isEmpty() ? null : settings.kmsKey());
    }
    item.put("recovery", settings.recovery(), it -> tuple(N.of(it.days()), N.of(it.sinceMillis())));
    if (!settings.insights().isEmpty()) {
      item.putList(
          "insights", settings.insights().entrySet(), it -> insights(it.getKey(), it.getValue()));
    }
  }

  private static TableSettings settings(ItemFields item) {
    return new TableSettings(
        capacity(item.value("capacity")),
        item.optional("pending", TableItem::capacity),
        history(item.value("history")),
        item.optional("class", chosen -> chosenClass(asList(chosen))),
        item.bool("protected"),
        item.has("keyed"),
        item.optional("recovery", TableItem::recovery),
        item.has("insights") ? insights(item.list("insights")) : Map.of(),
        item.has("kmsKey") ? item.text("kmsKey") : "");
  }

  private static AttributeValue insights(long number, TableSettings.Insights insights) {
    return tuple(N.of(number), new Bool(insights.throttledOnly()), N.of(insights.changedMillis()));
  }

  private static Map<Long, TableSettings.Insights> insights(List<AttributeValue> stored) {
    Map<Long, TableSettings.Insights> insights = new HashMap<>();
    for (AttributeValue each : stored) {
      List<AttributeValue> parts = asList(each);
      insights.put(
          asNumber(parts.get(0)),
          new TableSettings.Insights(asBool(parts.get(1)), asNumber(parts.get(2))));
    }
    return insights;
  }

  private static TableSettings.Recovery recovery(AttributeValue stored) {
    List<AttributeValue> recovery = asList(stored);
    return new TableSettings.Recovery(
        (int) asNumber(recovery.getFirst()), asNumber(recovery.getLast()));
  }

  static ResourcePolicy policy(AttributeValue stored) {
    List<AttributeValue> policy = asList(stored);
    return new ResourcePolicy(
        asText(policy.get(0)),
        asNumber(policy.get(1)),
        policy.size() > 2 ? ItemFields.of(policy.get(2)).texts("principals") : null);
  }

  static AttributeValue policy(ResourcePolicy policy) {
    S document = new S(policy.document());
    @Nullable Map<String, String> ids = policy.principalIds();
    return ids == null
        ? tuple(document, N.of(policy.revision()))
        : tuple(
            document,
            N.of(policy.revision()),
            new ItemFields().putTexts("principals", ids).toValue());
  }

  private static TableSettings.ChosenClass chosenClass(List<AttributeValue> chosen) {
    return new TableSettings.ChosenClass(
        TableSettings.TableClass.valueOf(asText(chosen.get(0))), asNumber(chosen.get(1)));
  }

  static AttributeValue history(TableSettings.History history) {
    return numbers(
        history.lastIncreaseMillis(),
        history.lastDecreaseMillis(),
        history.decreases(),
        history.lastOnDemandMillis());
  }

  static TableSettings.History history(AttributeValue stored) {
    List<AttributeValue> history = asList(stored);
    return new TableSettings.History(
        asNumber(history.get(0)),
        asNumber(history.get(1)),
        (int) asNumber(history.get(2)),
        asNumber(history.get(3)));
  }

  static AttributeValue capacity(TableCapacity capacity) {
    ItemFields stored = new ItemFields();
    stored.put("mode", capacity.mode().name());
    stored.put("provisioned", numbers(capacity.readUnits(), capacity.writeUnits()));
    stored.put("maximum", numbers(capacity.maximum().readUnits(), capacity.maximum().writeUnits()));
    stored.put("warm", numbers(capacity.warm().readUnits(), capacity.warm().writeUnits()));
    return stored.toValue();
  }

  static TableCapacity capacity(AttributeValue stored) {
    ItemFields capacity = ItemFields.of(stored);
    List<AttributeValue> provisioned = capacity.list("provisioned");
    List<AttributeValue> maximum = capacity.list("maximum");
    List<AttributeValue> warm = capacity.list("warm");
    return new TableCapacity(
        TableCapacity.BillingMode.valueOf(capacity.text("mode")),
        asNumber(provisioned.get(0)),
        asNumber(provisioned.get(1)),
        new TableCapacity.OnDemandMaximum(asNumber(maximum.get(0)), asNumber(maximum.get(1))),
        new TableCapacity.Warm(asNumber(warm.get(0)), asNumber(warm.get(1))));
  }

  private static AttributeValue keys(KeySchema keys) {
    return strings(keys.attributes().stream().map(KeySchema.KeyAttribute::name).toList());
  }

  private static KeySchema keys(AttributeValue stored, List<KeySchema.KeyAttribute> definitions) {
    List<AttributeValue> names = asList(stored);
    return new KeySchema(
        defined(asText(names.get(0)), definitions),
        names.size() == 1 ? null : defined(asText(names.get(1)), definitions));
  }

  private static AttributeValue definition(KeySchema.KeyAttribute attribute) {
    return strings(List.of(attribute.name(), attribute.type().name()));
  }

  private static KeySchema.KeyAttribute definition(AttributeValue stored) {
    List<AttributeValue> parts = asList(stored);
    return new KeySchema.KeyAttribute(
        asText(parts.get(0)), AttributeValue.Type.valueOf(asText(parts.get(1))));
  }

  static KeySchema.KeyAttribute defined(String name, List<KeySchema.KeyAttribute> definitions) {
    return definitions.stream()
        .filter(attribute -> attribute.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("key " + name + " is not defined"));
  }

  private static AttributeValue index(LocalIndex index) {
    ItemFields stored = new ItemFields();
    stored.put("name", index.name());
    stored.put("number", index.number());
    stored.put("keys", keys(index.keys()));
    stored.put("projection", index.projection().name());
    stored.put("attributes", strings(index.nonKeyAttributes()));
    return stored.toValue();
  }

  private static LocalIndex index(AttributeValue stored, List<KeySchema.KeyAttribute> definitions) {
    ItemFields index = ItemFields.of(stored);
    return new LocalIndex(
        index.text("name"),
        (int) index.number("number"),
        keys(index.value("keys"), definitions),
        LocalIndex.Projection.valueOf(index.text("projection")),
        index.list("attributes", ItemFields::asText));
  }

  static AttributeValue strings(List<String> texts) {
    return new L(texts.stream().<AttributeValue>map(S::new).toList());
  }

  static AttributeValue numbers(long... values) {
    return new L(Arrays.stream(values).<AttributeValue>mapToObj(N::of).toList());
  }

  private static boolean isSplit(Table table) {
    return table.partitionings().stream().anyMatch(each -> !each.splits().isEmpty());
  }
}
