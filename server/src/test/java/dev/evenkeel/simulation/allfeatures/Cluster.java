package dev.evenkeel.simulation.allfeatures;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.guarantees.Dataset;
import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.guarantees.Period;
import dev.evenkeel.guarantees.RegionClock;
import dev.evenkeel.guarantees.ReplicaView;
import dev.evenkeel.platform.encryption.EncryptedStore;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.runtime.MemoryObjectStore;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.service.archive.ArchiveOptions;
import dev.evenkeel.service.scrub.ScrubOptions;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.SimulatedClock;
import dev.evenkeel.simulation.SimulatedNode;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Administration;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.fault.ObservedObjects;
import dev.evenkeel.simulation.fault.UnreliableObjects;
import dev.evenkeel.simulation.global.Site;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One cluster with its tables, and what its operator remembers about it.
final class Cluster {

  /// A regional table with every feature.
  static final String ORDERS = "orders";

  /// A regional table that is rarely written, and has no point-in-time recovery.
  static final String PLAIN = "plain";

  /// Stands for the day that expired data waits. It is longer than any clock stays wrong.
  static final Duration DELETION_WAIT = Duration.ofMinutes(1);

  private static final long SAMPLE_MICROS = 50_000;

  final Deployment deployment;
  final ZonedRegion region;
  final Calls calls;
  final Site site;
  final Administration admin;
  final ArchiveBucket bucket;
  final RegionClock clock;
  final SortedMap<String, CheckedTable> tables = new TreeMap<>();
  final Resources resources;
  final CheckedTriggers triggers;
  final CheckedDestinations destinations;
  final Housekeeping housekeeping;
  final SettingChanges settings;

  /// All tables that the cluster has had in its current history.
  final List<CheckedTable> everUsed = new ArrayList<>();

  /// The tables of earlier histories, which the archive has until the cluster starts a timeline.
  final List<CheckedTable> abandoned = new ArrayList<>();

  /// Each waits for a job that is under way, and checks its result.
  final List<Runnable> pending = new ArrayList<>();

  /// When the clocks were first set.
  long firstClockStep = Long.MAX_VALUE;

  /// When a step of the clocks or a procedure has last been able to make a job fail.
  private long interruptedAt = Long.MIN_VALUE;

  /// Since when no process has been running, or −1, as of the last sample.
  private long downSince = -1;

  private long nextSampleAt;

  /// An object store, the network path to it, and its keys.
  record ArchiveBucket(ObservedObjects store, UnreliableObjects link, KeyRotation.KeyFile keys) {
    ObjectStore decrypted() {
      return new EncryptedStore(link, keys.of(0), RealEnvironment.CLOCK);
    }

    static ArchiveBucket create(Simulator simulator) {
      return create(simulator, new KeyRotation.KeyFile());
    }

    static ArchiveBucket create(Simulator simulator, KeyRotation.KeyFile keys) {
      ObservedObjects store = new ObservedObjects();
      store.replica = new MemoryObjectStore();
      UnreliableObjects link = new UnreliableObjects(store, simulator);
      link.isReliable = true;
      return new ArchiveBucket(store, link, keys);
    }
  }

  /// @param hasUrl whether other regions reach this cluster under the region's name
  Cluster(Deployment deployment, ZonedRegion region, ArchiveBucket bucket, boolean hasUrl) {
    this.deployment = deployment;
    this.region = region;
    this.bucket = bucket;
    this.calls = new Calls(region);
    this.admin = new Administration(calls, deployment.random);
    this.site =
        hasUrl
            ? deployment.world.connect(region, calls)
            : deployment.world.connectOutbound(region, calls);
    this.clock = new RegionClock(SimulatedClock.WALL_MICROS_AT_START + deployment.advancedMicros());
    this.resources = new Resources(this);
    this.triggers = new CheckedTriggers(this);
    this.destinations = new CheckedDestinations(this);
    this.housekeeping = new Housekeeping(this);
    this.settings = new SettingChanges(this);
    region.clockError(deployment.advancedMicros());
    deployment.simulator.afterEachStep(this::watchDowntime);
    region.hasStartGuards = true;
    region.drawRebuildAfter();
    if (!deployment.plan.has(Part.QUICK_CHECKPOINTS)) {
      region.checkpointInterval(Duration.ofMillis(500));
    }
    // With the default, shards roll over only when the clocks jump.
    region.shardLifetime =
        deployment.seed % 4 == 0 || !deployment.plan.has(Part.ROLLOVER)
            ? null
            : Duration.ofSeconds(1 + Math.floorMod(deployment.seed, 7));
    region.retention(deployment.retention);
    region.archiveAll(bucket.link);
    region.encryption = bucket.keys::of;
    region.archiveOptions(
        archiveOptions(Duration.ofMillis(deployment.any(List.of(500, 500, 3_000)))));
    region.scrubOptions(
        new ScrubOptions(
            Duration.ofSeconds(
                deployment.plan.has(Part.SCRUB) ? deployment.any(List.of(30, 3_600)) : 0),
            64L << 20,
            Duration.ofMillis(200)));
  }

  private void watchDowntime() {
    long now = deployment.now();
    if (now < nextSampleAt) {
      return;
    }
    nextSampleAt = now + SAMPLE_MICROS;
    boolean wasDown = downSince >= 0;
    if (region.machines().stream().noneMatch(SimulatedNode::isUp)) {
      downSince = wasDown ? downSince : now;
    } else if (wasDown) {
      clock.noteDowntime(new Period(downSince, now - SAMPLE_MICROS));
      downSince = -1;
    }
  }

  private static ArchiveOptions archiveOptions(Duration interval) {
    Duration upkeep = Duration.ofSeconds(15);
    return new ArchiveOptions(
        true,
        new ArchiveOptions.Timing(
            interval,
            upkeep,
            interval.multipliedBy(3),
            Duration.ofDays(1),
            DELETION_WAIT,
            upkeep,
            upkeep),
        32 << 10,
        1 << 20);
  }

  /// Starts an empty cluster.
  static Cluster start(
      Deployment deployment, String name, int nodes, ArchiveBucket bucket, int version) {
    ZonedRegion region =
        ZonedRegion.growing(name, deployment.simulator, nodes, deployment.logOptions);
    Cluster cluster = new Cluster(deployment, region, bucket, true);
    region.partitions(1 + deployment.random.nextInt(2));
    if (deployment.seed % 11 == 5) {
      // The lease has a tenth of its real length, so this stands for 150 ms.
      region.spread(Duration.ofMillis(15), "b", "a");
    }
    region.nodes().forEach(node -> node.runVersion(version));
    if (nodes > 1 && deployment.random.nextInt(3) == 0) {
      region.join("", version);
    }
    cluster.calls.startRegion();
    return cluster;
  }

  String name() {
    return region.name();
  }

  CheckedTable table(String name) {
    return Objects.requireNonNull(tables.get(name), name);
  }

  CheckedTable global() {
    return table(Site.TABLE);
  }

  List<ZonedNode> storageNodes() {
    return region.nodes().stream().filter(node -> !node.zone().isEmpty()).toList();
  }

  void setClock(long errorMicros) {
    firstClockStep = Math.min(firstClockStep, deployment.now());
    noteInterruption();
    region.clockError(errorMicros);
    clock.set(deployment.now(), SimulatedClock.WALL_MICROS_AT_START + errorMicros);
  }

  /// Sets the clocks ahead for good, which the operator soon accepts.
  void advanceClock(long micros) {
    setClock(micros);
    clock.advance(deployment.now(), SimulatedClock.WALL_MICROS_AT_START + micros);
    deployment.simulator.after(
        Calls.SECOND,
        "accept the clock",
        () -> calls.send(calls.anyProcess(), "AcceptClock", rightTime(), _ -> {}));
  }

  /// Ends the lag of deletions that follows every step forward, including a correction.
  void acceptClock() {
    if (hadClockStep()) {
      calls.ok("AcceptClock", rightTime());
    }
  }

  private String rightTime() {
    long micros =
        SimulatedClock.WALL_MICROS_AT_START + deployment.advancedMicros() + deployment.now();
    return "{'UpTo':%d}".formatted(micros / 1_000_000);
  }

  /// Whether the clocks were ever set, after which some times may not be restorable.
  boolean hadClockStep() {
    return firstClockStep != Long.MAX_VALUE;
  }

  void noteInterruption() {
    interruptedAt = deployment.now();
  }

  /// Whether anything has happened since a time that can make a job fail.
  boolean hadTroubleSince(long time) {
    return interruptedAt >= time
        || deployment.hasWrongClock()
        || !deployment.couldArchiveSince(this, time);
  }

  /// A restore that returned ever older data would be honest, but useless. The time that it reports
  /// must therefore be shortly before the cluster's end, unless trouble has delayed the archive.
  void requireRecent(long reported, long end, Object table) {
    long from = end - RegionRestore.LAG_MAX;
    if (deployment.exemptIf(
        reported < from, Exemption.ARCHIVE_BEHIND, table, new Period(reported, end))) {
      Guarantee.HONEST.require(
          hadTroubleSince(from - RegionRestore.LAG_MAX) || clock.isAmbiguous(clock.shownAt(end)),
          table,
          "is only complete up to",
          reported,
          "of",
          end);
    }
  }

  /// Returns the time before which a copy must have every write, if it reports the given time.
  long completeBefore(long reportedMicros, String table) {
    deployment.count(Exemption.LOSS_AFTER_CLOCK_STEP);
    if (!hadClockStep()
        || reportedMicros < clock.shownAt(firstClockStep - 1)
        || clock.isAfterOnlyForwardSteps(reportedMicros)) {
      // A reported time trails the clock, so it can be from before the run began.
      return reportedMicros < clock.shownAt(0)
          ? 0
          : clock.when(reportedMicros, deployment.now()).from();
    }
    long from = firstClockStep - RegionClock.TOLERANCE;
    deployment.exempt(Exemption.LOSS_AFTER_CLOCK_STEP, table, deployment.since(from));
    return from;
  }

  long seconds() {
    return clock.shownAt(deployment.now()) / 1_000_000;
  }

  /// Returns the table that was in use under a name throughout a period, if there is one.
  @Nullable CheckedTable tableDuring(String name, Period period) {
    return everUsed.stream()
        .filter(each ->
            each.name.equals(name) && each.since < period.from() && period.to() < each.until)
        .findFirst()
        .orElse(null);
  }

  /// Checks a restored table against the one that had its name in a period. If several had it, the
  /// items must equal one of them.
  void checkRestored(String name, Map<String, String> items, Period period, RegionClock restored) {
    List<Guarantee.Violation> differences = new ArrayList<>();
    List<CheckedTable> namesakes =
        Stream.concat(abandoned.stream(), everUsed.stream())
            .filter(each -> each.name.equals(name))
            .toList();
    for (CheckedTable table : namesakes.reversed()) {
      try {
        long from = table.since < period.from() ? period.from() : 0;
        table.view.checkRestored(items, new Period(from, period.to()), restored, deployment.now());
        return;
      } catch (Guarantee.Violation e) {
        differences.add(e);
      }
      if (table.since < period.from()) {
        break;
      }
    }
    throw Guarantee.EXACT.violation(name, "equals no table of that name:", differences);
  }

  /// Starts a client for a table, in place of any earlier one.
  CheckedTable use(String name, ReplicaView view) {
    forget(name);
    CheckedTable table = new CheckedTable(this, name, view);
    tables.put(name, table);
    everUsed.add(table);
    table.resume();
    return table;
  }

  void forget(String name) {
    CheckedTable table = tables.remove(name);
    if (table != null) {
      table.pause();
      table.retire();
    }
  }

  void create(String name, Dataset dataset) {
    Schema.of(deployment.variant(name)).create(calls, name);
    use(name, dataset.replica(name + " of " + name(), clock)).enableRecovery();
  }

  void recreateTable() {
    String name = deployment.any(List.of(ORDERS, PLAIN));
    CheckedTable deleted = table(name);
    forget(name);
    long start = deployment.now();
    calls.delete(name);
    if (deleted.hasRecovery()) {
      new Copies(this).restoreDeleted(deleted, deployment.since(start));
    }
    create(name, new Dataset());
  }

  void split(String table) {
    String at = "%04x".formatted(1 + deployment.random.nextInt(0xffff));
    calls.send(
        calls.anyProcess(),
        "SplitPartition",
        "{'TableName':'%s','At':'%s'}".formatted(table, at),
        _ -> {});
  }

  /// Returns the value of each item by key.
  Map<String, String> items(String table) {
    return scan("'TableName':'%s','ConsistentRead':true".formatted(table), Items.WHOLE);
  }

  /// Reads all pages of a scan, and checks the attributes of its items.
  Map<String, String> scan(String members, Predicate<String> isProjected) {
    Map<String, String> items = new TreeMap<>();
    String next = "";
    do {
      Map<String, AttributeValue> page = calls.ok("Scan", "{" + members + next + "}").json();
      items.putAll(deployment.items.values(page.get("Items"), isProjected));
      next = Items.continuation(page);
    } while (!next.isEmpty());
    return items;
  }

  /// Waits until a table is no longer being created, and returns whether it exists.
  boolean awaitCreated(String table) {
    ClientResponse last =
        awaitJob("DescribeTable", Calls.named(table), "\"TableStatus\":\"CREATING\"");
    // A restore that cannot finish deletes its table.
    return last.isOk() && !Calls.member(last, "TableStatus").equals("DELETING");
  }

  /// Polls until a job is gone or its description no longer has the text.
  ClientResponse awaitJob(String operation, String body, String running) {
    ClientResponse[] last = new ClientResponse[1];
    deployment.eventually(() -> {
      last[0] = definite(operation, body);
      if (last[0].body().contains(running)) {
        throw Guarantee.JOBS_END.violation(name(), body, site.once("ListJobs", "{}").body());
      }
    });
    return last[0];
  }

  /// Repeats a request until it is accepted or rejected.
  ClientResponse definite(String operation, String body) {
    return calls.until(
        operation,
        body,
        response -> response.isOk() || (!response.error().isEmpty() && !response.isServerError()));
  }

  /// Requests a change of a table, and returns whether it is accepted. Only trouble or another
  /// change may prevent that.
  boolean change(String table, String operation, String body) {
    long start = deployment.now();
    boolean isChanging = calls.ok("DescribeTable", Calls.named(table)).body().contains("ING\"");
    ClientResponse response = definite(operation, body);
    if (deployment.exemptIf(
        !response.isOk(), Exemption.REJECTED_CHANGE, table, deployment.since(start))) {
      Guarantee.JOBS_END.require(
          isChanging || deployment.hadTroubleSince(start), operation, "is rejected:", response);
    }
    return response.isOk();
  }

  /// Gives each table the consumers of its stream that the plan has.
  void ensureConsumers() {
    if (deployment.plan.has(Part.TRIGGERS)) {
      triggers.ensure();
    }
    if (deployment.plan.has(Part.KINESIS)) {
      destinations.ensure();
    }
  }

  /// Checks that a comparison of the global table's replicas finds nothing.
  void verifyReplicas() {
    String replicas = site.verify().body();
    Guarantee.CONVERGENT.require(replicas.contains("\"findings\":[]"), replicas);
  }

  void finishJobs() {
    while (!pending.isEmpty()) {
      pending.removeFirst().run();
    }
  }
}
