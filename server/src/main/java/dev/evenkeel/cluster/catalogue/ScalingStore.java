package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.cluster.message.Usage;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bool;
import dev.evenkeel.data.model.AttributeValue.L;
import dev.evenkeel.data.model.AttributeValue.M;
import dev.evenkeel.data.model.AttributeValue.N;
import dev.evenkeel.data.model.AttributeValue.S;
import dev.evenkeel.data.model.ProvisionedUnits;
import dev.evenkeel.data.model.ScalableTarget;
import dev.evenkeel.data.model.ScalableTarget.Suspended;
import dev.evenkeel.data.model.ScalableTarget.TargetTracking;
import dev.evenkeel.data.model.Scaling;
import dev.evenkeel.data.model.Scaling.Activity;
import dev.evenkeel.data.model.ScheduledAction;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Stores the auto scaling settings and history of tables and global indexes. Reads and writes each
/// have their own system item `scaling/<meter>`; see [Usage#meter]. All methods block.
///
/// Attributes: `key`, `version`, `activities` [[from, to, cause, start, end]…]. While a target is
/// registered, also `least`, `most`, `created`, `role`?, `suspended` [in, out, scheduled], `tags`
/// {…}, `policy` {`name`, `created`, `percent`, `out`?, `in`?, `onlyOut`}?, `actions` [{`name`,
/// `created`, `schedule`, `zone`?, `start`?, `end`?, `least`?, `most`?, `done`}…].
public final class ScalingStore {
  private static final String PREFIX = "scaling/";

  private final SystemTable items;
  private final PrefixCache cache;

  public ScalingStore(SystemTable items) {
    this.items = items;
    this.cache = new PrefixCache(items, PREFIX);
  }

  public Scaling find(ProvisionedUnits units) {
    @Nullable BinaryItem item = items.get(PREFIX + Usage.meter(units.number(), units.writes()));
    return item == null ? Scaling.NONE : scaling(item);
  }

  /// Returns all auto scaling settings, by meter.
  public SortedMap<Long, Scaling> all() {
    SortedMap<Long, Scaling> all = new TreeMap<>();
    cache.all().forEach(item -> all.put(meter(item), scaling(item)));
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
    String key = PREFIX + meter;
    while (true) {
      @Nullable BinaryItem item = items.get(key);
      Scaling before = item == null ? Scaling.NONE : scaling(item);
      Scaling next = change.apply(before);
      long version = item == null ? 1 : SystemTable.version(item) + 1;
      if (next.equals(before) || items.putIf(item(key, version, next), item)) {
        return next;
      }
    }
  }

  /// Removes the settings of a meter whose table or index was deleted.
  public void remove(long meter) {
    @Nullable BinaryItem item = items.get(PREFIX + meter);
    if (item != null) {
      items.deleteIf(item);
    }
  }

  private static long meter(BinaryItem item) {
    return item.get(SystemTable.KEY) instanceof S(var key)
        ? Long.parseLong(key.substring(PREFIX.length()))
        : 0;
  }

  private static BinaryItem item(String key, long version, Scaling scaling) {
    Map<String, AttributeValue> item = new LinkedHashMap<>();
    item.put(SystemTable.KEY, new S(key));
    item.put(SystemTable.VERSION, N.of(version));
    item.put(
        "activities", new L(scaling.activities().stream().map(ScalingStore::activity).toList()));
    @Nullable ScalableTarget target = scaling.target();
    if (target != null) {
      put(target, item);
    }
    return BinaryItem.of(item);
  }

  private static void put(ScalableTarget target, Map<String, AttributeValue> item) {
    item.put("least", N.of(target.min()));
    item.put("most", N.of(target.max()));
    item.put("created", N.of(target.createdMillis()));
    if (target.role() != null) {
      item.put("role", new S(target.role()));
    }
    Suspended suspended = target.suspended();
    item.put(
        "suspended",
        new L(
            List.of(
                new Bool(suspended.in()),
                new Bool(suspended.out()),
                new Bool(suspended.scheduled()))));
    Map<String, AttributeValue> tags = new LinkedHashMap<>();
    target.tags().forEach((tag, value) -> tags.put(tag, new S(value)));
    item.put("tags", M.of(tags));
    if (target.policy() != null) {
      item.put("policy", policy(target.policy()));
    }
    item.put("actions", new L(target.actions().stream().map(ScalingStore::action).toList()));
  }

  private static AttributeValue action(ScheduledAction action) {
    Map<String, AttributeValue> stored = new LinkedHashMap<>();
    stored.put("name", new S(action.name()));
    stored.put("created", N.of(action.createdMillis()));
    stored.put("schedule", new S(action.schedule()));
    if (action.zone() != null) {
      stored.put("zone", new S(action.zone()));
    }
    put("start", action.startMillis(), stored);
    put("end", action.endMillis(), stored);
    put("least", action.min(), stored);
    put("most", action.max(), stored);
    stored.put("done", N.of(action.doneMillis()));
    return M.of(stored);
  }

  private static void put(String name, @Nullable Long number, Map<String, AttributeValue> stored) {
    if (number != null) {
      stored.put(name, N.of(number));
    }
  }

  private static @Nullable Long number(String name, Map<String, AttributeValue> stored) {
    @Nullable AttributeValue number = stored.get(name);
    return number == null ? null : TableItem.number(number);
  }

  private static AttributeValue policy(TargetTracking policy) {
    Map<String, AttributeValue> stored = new LinkedHashMap<>();
    stored.put("name", new S(policy.name()));
    stored.put("created", N.of(policy.createdMillis()));
    stored.put("percent", new S(Double.toString(policy.percent())));
    put("out", policy.outCooldownSeconds(), stored);
    put("in", policy.inCooldownSeconds(), stored);
    stored.put("onlyOut", new Bool(policy.onlyOut()));
    return M.of(stored);
  }

  private static AttributeValue activity(Activity activity) {
    return new L(
        List.of(
            N.of(activity.from()),
            N.of(activity.to()),
            new S(activity.cause()),
            N.of(activity.startMillis()),
            N.of(activity.endMillis())));
  }

  private static Scaling scaling(BinaryItem stored) {
    Map<String, AttributeValue> item = stored.toMap();
    List<Activity> activities =
        TableItem.list(TableItem.value(item, "activities")).stream()
            .map(each -> activity(TableItem.list(each)))
            .toList();
    return new Scaling(item.containsKey("least") ? target(item) : null, activities);
  }

  private static Activity activity(List<AttributeValue> stored) {
    return new Activity(
        TableItem.number(stored.get(0)),
        TableItem.number(stored.get(1)),
        TableItem.text(stored.get(2)),
        TableItem.number(stored.get(3)),
        TableItem.number(stored.get(4)));
  }

  private static ScalableTarget target(Map<String, AttributeValue> item) {
    List<AttributeValue> suspended = TableItem.list(TableItem.value(item, "suspended"));
    SortedMap<String, String> tags = new TreeMap<>();
    TableItem.map(TableItem.value(item, "tags"))
        .forEach((tag, value) -> tags.put(tag, TableItem.text(value)));
    @Nullable AttributeValue role = item.get("role");
    @Nullable AttributeValue policy = item.get("policy");
    return new ScalableTarget(
        TableItem.number(TableItem.value(item, "least")),
        TableItem.number(TableItem.value(item, "most")),
        TableItem.number(TableItem.value(item, "created")),
        role == null ? null : TableItem.text(role),
        new Suspended(isTrue(suspended.get(0)), isTrue(suspended.get(1)), isTrue(suspended.get(2))),
        tags,
        policy == null ? null : policy(TableItem.map(policy)),
        TableItem.list(TableItem.value(item, "actions")).stream()
            .map(each -> scheduled(TableItem.map(each)))
            .toList());
  }

  private static ScheduledAction scheduled(Map<String, AttributeValue> stored) {
    @Nullable AttributeValue zone = stored.get("zone");
    return new ScheduledAction(
        TableItem.text(TableItem.value(stored, "name")),
        TableItem.number(TableItem.value(stored, "created")),
        TableItem.text(TableItem.value(stored, "schedule")),
        zone == null ? null : TableItem.text(zone),
        number("start", stored),
        number("end", stored),
        number("least", stored),
        number("most", stored),
        TableItem.number(TableItem.value(stored, "done")));
  }

  private static TargetTracking policy(Map<String, AttributeValue> stored) {
    return new TargetTracking(
        TableItem.text(TableItem.value(stored, "name")),
        TableItem.number(TableItem.value(stored, "created")),
        Double.parseDouble(TableItem.text(TableItem.value(stored, "percent"))),
        number("out", stored),
        number("in", stored),
        isTrue(TableItem.value(stored, "onlyOut")));
  }

  private static boolean isTrue(AttributeValue value) {
    return value.equals(new Bool(true));
  }
}
