package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.cluster.catalogue.SystemRecord.Stored;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.KinesisDestination;
import dev.evenkeel.data.model.Trigger;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Stores each [Trigger] in the system item `trigger/<UUID>`. All methods block.
public final class TriggerStore {
  public static final String PREFIX = "trigger/";

  private static final Codec<Trigger> CODEC =
      new Codec<>(TriggerStore::encode, TriggerStore::decode);

  private final SystemTable items;
  private final PrefixCache<Trigger> cache;

  public TriggerStore(SystemTable items) {
    this.items = items;
    this.cache = new PrefixCache<>(items, List.of(PREFIX), CODEC::decode, _ -> {});
  }

  /// Returns all triggers, sorted by UUID.
  public List<Trigger> all() {
    return cache.all().stream().map(Stored::value).toList();
  }

  /// Returns the triggers that clients see as event source mappings, sorted by UUID.
  public List<Trigger> mappings() {
    return all().stream().filter(each -> !each.isDestination()).toList();
  }

  public @Nullable Trigger find(String uuid) {
    return record(uuid).get();
  }

  /// Stores a trigger in place of any with the same UUID.
  public void put(Trigger trigger) {
    SystemRecord<Trigger> record = record(trigger.uuid());
    if (record.replace(record.read(), trigger) == null) {
      put(trigger);
    }
  }

  /// Stores a trigger unless one with the same UUID exists.
  public void putIfAbsent(Trigger trigger) {
    var _ = record(trigger.uuid()).replace(null, trigger);
  }

  /// Applies a change, retrying on concurrent writes. Returns null if the trigger does not exist.
  public @Nullable Trigger change(String uuid, UnaryOperator<Trigger> change) {
    return record(uuid).updateIfPresent(change);
  }

  /// Removes a trigger unless it changes at the same time.
  public void remove(String uuid) {
    @Nullable Stored<Trigger> seen = record(uuid).read();
    if (seen != null) {
      record(uuid).delete(seen);
    }
  }

  private SystemRecord<Trigger> record(String uuid) {
    return new SystemRecord<>(items, PREFIX + uuid, CODEC);
  }

  private static ItemFields encode(Trigger trigger) {
    Trigger.Delivery delivery = trigger.delivery();
    return new ItemFields()
        .put("uuid", trigger.uuid())
        .put("function", trigger.function())
        .put("stream", trigger.streamArn())
        .put("latest", trigger.startsAtLatest())
        .put("batch", delivery.batchSize())
        .put("window", delivery.windowSeconds())
        .put("parallel", delivery.parallelization())
        .put("retries", delivery.retriesMax())
        .put("age", delivery.ageSecondsMax())
        .put("bisect", delivery.bisects())
        .put("partial", delivery.reportsItemFailures())
        .putList("filters", delivery.filters(), AttributeValue.S::new)
        .put("bucket", delivery.failureBucket())
        .put("queue", delivery.failureQueue())
        .put("precision", delivery.precision(), it -> new AttributeValue.S(it.name()))
        .putTexts("tags", trigger.tags())
        .put("state", trigger.state().name())
        .put("reason", trigger.reason())
        .put("generation", trigger.positions().generation())
        .put("begun", trigger.positions().haveBegun())
        .put("modified", trigger.modifiedMillis());
  }

  private static Trigger decode(ItemFields item) {
    return new Trigger(
        item.text("uuid"),
        item.text("function"),
        item.text("stream"),
        item.bool("latest"),
        new Trigger.Delivery(
            (int) item.number("batch"),
            (int) item.number("window"),
            (int) item.number("parallel"),
            (int) item.number("retries"),
            (int) item.number("age"),
            item.bool("bisect"),
            item.bool("partial"),
            item.list("filters", ItemFields::asText),
            item.optional("bucket", ItemFields::asText),
            item.optional("queue", ItemFields::asText),
            item.optional(
                "precision", it -> KinesisDestination.Precision.valueOf(ItemFields.asText(it)))),
        item.texts("tags"),
        Trigger.State.valueOf(item.text("state")),
        item.text("reason"),
        new Trigger.Positions((int) item.number("generation"), item.bool("begun")),
        item.number("modified"));
  }
}
