package dev.evenkeel.cluster.catalogue;

import static dev.evenkeel.cluster.catalogue.ItemFields.asBool;
import static dev.evenkeel.cluster.catalogue.ItemFields.asList;
import static dev.evenkeel.cluster.catalogue.ItemFields.asNumber;
import static dev.evenkeel.cluster.catalogue.ItemFields.asText;
import static dev.evenkeel.cluster.catalogue.ItemFields.tuple;

import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.cluster.catalogue.SystemRecord.Stored;
import dev.evenkeel.cluster.message.Usage;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bool;
import dev.evenkeel.data.model.AttributeValue.N;
import dev.evenkeel.data.model.AttributeValue.S;
import dev.evenkeel.data.model.ProvisionedUnits;
import dev.evenkeel.data.model.ScalableTarget;
import dev.evenkeel.data.model.ScalableTarget.Suspended;
import dev.evenkeel.data.model.ScalableTarget.TargetTracking;
import dev.evenkeel.data.model.Scaling;
import dev.evenkeel.data.model.Scaling.Activity;
import dev.evenkeel.data.model.ScheduledAction;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Stores the auto scaling settings and history of tables and global indexes. Reads and writes each
/// have their own system item `scaling/<meter>`; see [Usage#meter]. All methods block.
///
/// Attributes: `key`, `version`, `activities` [[from, to, cause, start, end]…]. While a target is
/// registered, also `least`, `most`, `applied`?, `created`, `role`?, `suspended` [in, out,
/// scheduled], `tags` {…}, `policy` {`name`, `created`, `percent`, `out`?, `in`?, `onlyOut`}?,
/// `actions` [{`name`, `created`, `schedule`, `zone`?, `start`?, `end`?, `least`?, `most`?,
/// `done`}…].
public final class ScalingStore {
  private static final String PREFIX = "scaling/";
  private static final Codec<Scaling> CODEC =
      new Codec<>(ScalingStore::encode, ScalingStore::decode);

  private final SystemTable items;
  private final PrefixCache<Scaling> cache;

  public ScalingStore(SystemTable items) {
    this.items = items;
    this.cache = new PrefixCache<>(items, List.of(PREFIX), CODEC::decode, _ -> {});
  }

  public Scaling find(ProvisionedUnits units) {
    return record(Usage.meter(units.number(), units.writes())).getOrElse(Scaling.NONE);
  }

  /// Returns all auto scaling settings, by meter.
  public SortedMap<Long, Scaling> all() {
    SortedMap<Long, Scaling> all = new TreeMap<>();
    for (Stored<Scaling> each : cache.all()) {
      all.put(Long.parseLong(each.key().substring(PREFIX.length())), each.value());
    }
    return all;
  }

  /// Updates the settings for the given capacity, retrying on concurrent changes, and returns the
  /// result.
  public Scaling change(ProvisionedUnits units, UnaryOperator<Scaling> change) {
    return change(Usage.meter(units.number(), units.writes()), change);
  }

  /// Updates the settings for the given meter, retrying on concurrent changes, and returns the
  /// result.
  public Scaling change(long meter, UnaryOperator<Scaling> change) {
    return record(meter).update(Scaling.NONE, change);
  }

  /// Marks the target's bounds as applied if the capacity is within them.
  public void confirmBounds(ProvisionedUnits units, long capacity) {
    change(units, scaling -> scaling.atCapacity(capacity));
  }

  /// Removes the settings of a meter whose table or index was deleted.
  public void remove(long meter) {
    @Nullable Stored<Scaling> seen = record(meter).read();
    if (seen != null) {
      record(meter).delete(seen);
    }
  }

  private SystemRecord<Scaling> record(long meter) {
    return new SystemRecord<>(items, PREFIX + meter, CODEC);
  }

  private static ItemFields encode(Scaling scaling) {
    ItemFields item =
        new ItemFields().putList("activities", scaling.activities(), ScalingStore::activity);
    @Nullable ScalableTarget target = scaling.target();
    if (target == null) {
      return item;
    }
    if (scaling.areBoundsApplied()) {
      item.put("applied", true);
    }
    Suspended suspended = target.suspended();
    return item.put("least", target.min())
        .put("most", target.max())
        .put("created", target.createdMillis())
        .put("role", target.role())
        .put(
            "suspended",
            tuple(
                new Bool(suspended.in()),
                new Bool(suspended.out()),
                new Bool(suspended.scheduled())))
        .putTexts("tags", target.tags())
        .put("policy", target.policy(), ScalingStore::policy)
        .putList("actions", target.actions(), ScalingStore::action);
  }

  private static AttributeValue action(ScheduledAction action) {
    return new ItemFields()
        .put("name", action.name())
        .put("created", action.createdMillis())
        .put("schedule", action.schedule())
        .put("zone", action.zone())
        .put("start", action.startMillis())
        .put("end", action.endMillis())
        .put("least", action.min())
        .put("most", action.max())
        .put("done", action.doneMillis())
        .toValue();
  }

  private static AttributeValue policy(TargetTracking policy) {
    return new ItemFields()
        .put("name", policy.name())
        .put("created", policy.createdMillis())
        .put("percent", Double.toString(policy.percent()))
        .put("out", policy.outCooldownSeconds())
        .put("in", policy.inCooldownSeconds())
        .put("onlyOut", policy.onlyOut())
        .toValue();
  }

  private static AttributeValue activity(Activity activity) {
    return tuple(
        N.of(activity.from()),
        N.of(activity.to()),
        new S(activity.cause()),
        N.of(activity.startMillis()),
        N.of(activity.endMillis()));
  }

  private static Scaling decode(ItemFields item) {
    List<Activity> activities = item.list("activities", each -> activity(asList(each)));
    return new Scaling(item.has("least") ? target(item) : null, activities, item.has("applied"));
  }

  private static Activity activity(List<AttributeValue> stored) {
    return new Activity(
        asNumber(stored.get(0)),
        asNumber(stored.get(1)),
        asText(stored.get(2)),
        asNumber(stored.get(3)),
        asNumber(stored.get(4)));
  }

  private static ScalableTarget target(ItemFields item) {
    List<AttributeValue> suspended = item.list("suspended");
    return new ScalableTarget(
        item.number("least"),
        item.number("most"),
        item.number("created"),
        item.optional("role", ItemFields::asText),
        new Suspended(asBool(suspended.get(0)), asBool(suspended.get(1)), asBool(suspended.get(2))),
        item.texts("tags"),
        item.optional("policy", policy -> policy(ItemFields.of(policy))),
        item.list("actions", each -> scheduled(ItemFields.of(each))));
  }

  private static ScheduledAction scheduled(ItemFields stored) {
    return new ScheduledAction(
        stored.text("name"),
        stored.number("created"),
        stored.text("schedule"),
        stored.optional("zone", ItemFields::asText),
        stored.optional("start", ItemFields::asNumber),
        stored.optional("end", ItemFields::asNumber),
        stored.optional("least", ItemFields::asNumber),
        stored.optional("most", ItemFields::asNumber),
        stored.number("done"));
  }

  private static TargetTracking policy(ItemFields stored) {
    return new TargetTracking(
        stored.text("name"),
        stored.number("created"),
        Double.parseDouble(stored.text("percent")),
        stored.optional("out", ItemFields::asNumber),
        stored.optional("in", ItemFields::asNumber),
        stored.bool("onlyOut"));
  }
}
