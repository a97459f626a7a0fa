package dev.evenkeel.cluster.catalogue;

import static dev.evenkeel.cluster.catalogue.ItemFields.asList;
import static dev.evenkeel.cluster.catalogue.ItemFields.asNumber;
import static dev.evenkeel.cluster.catalogue.ItemFields.asText;
import static dev.evenkeel.cluster.catalogue.ItemFields.tuple;
import static dev.evenkeel.cluster.catalogue.TableItem.capacity;
import static dev.evenkeel.cluster.catalogue.TableItem.history;
import static dev.evenkeel.cluster.catalogue.TableItem.strings;

import dev.evenkeel.data.codec.GlobalTableCodec;
import dev.evenkeel.data.codec.SchemaCodec;
import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.B;
import dev.evenkeel.data.model.AttributeValue.N;
import dev.evenkeel.data.model.AttributeValue.S;
import dev.evenkeel.data.model.DerivedState;
import dev.evenkeel.data.model.Expiry;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.KeySchema.KeyAttribute;
import dev.evenkeel.data.model.KinesisDestination;
import dev.evenkeel.data.model.LocalIndex;
import dev.evenkeel.data.model.ResourceMetadata;
import dev.evenkeel.data.model.StreamSettings;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.data.model.TableStreams;
import dev.evenkeel.data.model.VectorSpec;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/// Encodes a table's derived state (global indexes, streams and TTL) within its catalogue entry.
///
/// Attributes: `generation`, `configured`, `indexes` [{`name`, `id`, `partitions`?, `splits`?,
/// `partition` [name…], `sort` [name…], `projection`, `attributes` [name…], `status`,
/// `backfilling`, `capacity` {…}, `pending` {…}?, `history` [4 numbers], `vector` (see
/// [SchemaCodec])?}…], `stream` [label, view]?, `ended streams` [[label, view, when]…], `expiry`
/// [attribute, status]?, `global` (see [GlobalTableCodec])?, `stream metadata` [{`name`, `tags`
/// {…}, `policy` […]?}…]?, `kinesis` [{`arn`, `label`, `status`, `precision`, `problem`,
/// `changed`}…]?. An entry without this map has no derived state.
final class DerivedStateItem {
  private DerivedStateItem() {}

  static AttributeValue of(DerivedState derivation, ToIntFunction<String> paged) {
    ItemFields stored = new ItemFields();
    stored.put("generation", derivation.generation());
    stored.put("configured", derivation.configured());
    stored.putList("indexes", derivation.globalIndexes(), index -> index(index, paged));
    stored.put(
        "stream",
        derivation.streams().current(),
        it -> strings(List.of(it.label(), it.view().name())));
    stored.putList("ended streams", derivation.streams().ended(), DerivedStateItem::ended);
    stored.put(
        "expiry", derivation.expiry(), it -> strings(List.of(it.attribute(), it.status().name())));
    stored.put("global", derivation.global(), it -> B.of(GlobalTableCodec.encode(it)));
    if (!derivation.streams().metadata().isEmpty()) {
      stored.putList(
          "stream metadata",
          derivation.streams().metadata().entrySet(),
          it ->
              new ItemFields()
                  .put("name", it.getKey())
                  .putTexts("tags", it.getValue().tags())
                  .put("policy", it.getValue().policy(), TableItem::policy)
                  .toValue());
    }
    if (!derivation.streams().destinations().isEmpty()) {
      stored.putList("kinesis", derivation.streams().destinations(), DerivedStateItem::destination);
    }
    return stored.toValue();
  }

  private static AttributeValue destination(KinesisDestination destination) {
    return new ItemFields()
        .put("arn", destination.streamArn())
        .put("label", destination.label())
        .put("status", destination.status().name())
        .put("precision", destination.precision().name())
        .put("problem", destination.problem())
        .put("changed", destination.changedMillis())
        .toValue();
  }

  private static KinesisDestination destination(AttributeValue value) {
    ItemFields stored = ItemFields.of(value);
    return new KinesisDestination(
        stored.text("arn"),
        stored.text("label"),
        KinesisDestination.Status.valueOf(stored.text("status")),
        KinesisDestination.Precision.valueOf(stored.text("precision")),
        stored.text("problem"),
        stored.number("changed"));
  }

  private static Map<String, ResourceMetadata> streamMetadata(ItemFields stored) {
    Map<String, ResourceMetadata> all = new HashMap<>();
    if (stored.has("stream metadata")) {
      for (ItemFields each : stored.<ItemFields>list("stream metadata", ItemFields::of)) {
        all.put(
            each.text("name"),
            new ResourceMetadata(each.texts("tags"), each.optional("policy", TableItem::policy)));
      }
    }
    return all;
  }

  static DerivedState derivation(
      @Nullable ItemFields stored,
      List<KeyAttribute> definitions,
      KeySchema table,
      PagedCodec.Pages pages) {
    if (stored == null) {
      return DerivedState.NONE;
    }
    return new DerivedState(
        stored.number("generation"),
        stored.number("configured"),
        stored.list("indexes", at -> index(ItemFields.of(at), definitions, table, pages)),
        new TableStreams(
            stored.optional("stream", it -> stream(asList(it))),
            stored.list("ended streams", DerivedStateItem::ended),
            streamMetadata(stored),
            stored.has("kinesis")
                ? stored.list("kinesis", DerivedStateItem::destination)
                : List.of()),
        stored.optional("expiry", it -> expiry(asList(it))),
        stored.optional("global", it -> GlobalTableCodec.decode(ItemFields.asBytes(it).array())));
  }

  private static AttributeValue ended(TableStreams.Ended ended) {
    StreamSettings settings = ended.settings();
    return tuple(new S(settings.label()), new S(settings.view().name()), N.of(ended.endedMillis()));
  }

  private static TableStreams.Ended ended(AttributeValue stored) {
    List<AttributeValue> ended = asList(stored);
    return new TableStreams.Ended(stream(ended), asNumber(ended.get(2)));
  }

  private static Expiry expiry(List<AttributeValue> stored) {
    return new Expiry(asText(stored.get(0)), Expiry.Status.valueOf(asText(stored.get(1))));
  }

  private static StreamSettings stream(List<AttributeValue> stored) {
    return new StreamSettings(
        asText(stored.get(0)), StreamSettings.View.valueOf(asText(stored.get(1))));
  }

  private static AttributeValue index(TableIndex index, ToIntFunction<String> paged) {
    GlobalIndex definition = index.definition();
    ItemFields stored = new ItemFields();
    stored.put("name", definition.name());
    stored.put("id", definition.id());
    PartitioningItem.encode(definition.partitioning(), paged, stored);
    stored.put("partition", names(definition.keys().partition()));
    stored.put("sort", names(definition.keys().sort()));
    stored.put("projection", definition.projection().name());
    stored.put("attributes", strings(definition.nonKeyAttributes()));
    stored.put("status", index.status().name());
    stored.put("backfilling", index.backfilling());
    stored.put("capacity", capacity(index.capacity()));
    stored.put("pending", index.pending(), TableItem::capacity);
    stored.put("history", history(index.history()));
    stored.put(
        "vector",
        definition.vector(),
        it -> B.of(SchemaCodec.write(it, new WireWriter(0)).finish()));
    return stored.toValue();
  }

  private static TableIndex index(
      ItemFields stored, List<KeyAttribute> definitions, KeySchema table, PagedCodec.Pages pages) {
    GlobalIndex definition =
        new GlobalIndex(
            stored.text("name"),
            stored.number("id"),
            new GlobalIndex.Keys(
                attributes(stored.value("partition"), definitions),
                attributes(stored.value("sort"), definitions),
                table),
            LocalIndex.Projection.valueOf(stored.text("projection")),
            stored.list("attributes", ItemFields::asText),
            PartitioningItem.decode(stored.number("id"), stored, pages),
            stored.optional("vector", DerivedStateItem::vector));
    return new TableIndex(
        definition,
        TableIndex.Status.valueOf(stored.text("status")),
        stored.bool("backfilling"),
        capacity(stored.value("capacity")),
        stored.optional("pending", TableItem::capacity),
        history(stored.value("history")));
  }

  private static VectorSpec vector(AttributeValue stored) {
    try {
      return SchemaCodec.vector(new WireReader(ItemFields.asBytes(stored).array()));
    } catch (IOException e) {
      throw new IllegalStateException("cannot decode a vector index", e);
    }
  }

  private static AttributeValue names(List<KeyAttribute> attributes) {
    return strings(attributes.stream().map(KeyAttribute::name).toList());
  }

  private static List<KeyAttribute> attributes(
      AttributeValue names, List<KeyAttribute> definitions) {
    return asList(names).stream()
        .map(name -> TableItem.defined(asText(name), definitions))
        .toList();
  }
}
