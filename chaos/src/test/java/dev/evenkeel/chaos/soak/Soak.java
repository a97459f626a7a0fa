package dev.evenkeel.chaos.soak;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.chaos.ServerLog;
import dev.evenkeel.chaos.ServerProcess;
import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.guarantees.Period;
import dev.evenkeel.platform.runtime.BucketServer;
import dev.evenkeel.tools.client.Target;
import dev.evenkeel.tools.client.Trust;
import dev.evenkeel.tools.cluster.Member;
import dev.evenkeel.tools.gameday.Fault;
import dev.evenkeel.tools.gameday.Result;
import dev.evenkeel.tools.gameday.Scenario;
import dev.evenkeel.tools.gameday.disk.PreloadLibrary;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;

/// One run of the soak test.
final class Soak implements AutoCloseable {
  /// Begins the keys of the items that are written once, at the start.
  static final String PERMANENT = "permanent-";

  static final int PERMANENT_ITEMS = 100;

  /// How long the servers keep streams and the archive.
  static final Duration RETENTION = RetentionLimits.SHORT.periodMax();

  /// The table with a backup schedule.
  private static final String SCHEDULED = "queue";

  private static final int DOCUMENT_BYTES = 250_000;

  /// No fault changes the settings of a node.
  private static final Pattern MISCONFIGURATION =
      Pattern.compile("has no archive|one side without TLS");

  private final Setup setup;
  private final Triggers triggers;
  private final Destinations destinations;
  private final Region east;
  private final Region west;
  private final Faults faults;
  private final Sampler sampler;
  private final Activities clients = new Activities();
  private final Activities jobs = new Activities();
  private final Activities sampling = new Activities();
  private final List<CheckedTable> tables = new ArrayList<>();

  /// The tables with indexes, a stream, a trigger and a Kinesis destination.
  private final List<CheckedTable> full = new ArrayList<>();

  /// How often each step and job has ended, by its name and outcome.
  private final Map<String, Integer> counts = new ConcurrentSkipListMap<>();

  /// What the parts of a run share.
  ///
  /// @param program the command that runs Evenkeel
  record Setup(
      Path directory,
      List<String> program,
      BucketServer buckets,
      String functionUrl,
      String kinesisUrl,
      Random random) {
    /// The checker assumes that a frozen node delays a request by less than 15 seconds.
    private static final Duration HOLD = Duration.ofSeconds(8);

    Scenario scenario(List<Fault.Kind> faults) {
      return new Scenario(faults, random.nextLong(), HOLD, Calls.LIMIT, 20);
    }

    void log(String text) {
      long seconds = History.now() / 1_000_000;
      try {
        Files.writeString(
            directory.resolve("progress.txt"),
            "%s %d:%02d %s%n".formatted(Instant.now(), seconds / 60, seconds % 60, text),
            StandardOpenOption.CREATE,
            StandardOpenOption.APPEND);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  Soak(Path directory, long seed) throws Exception {
    this.triggers = new Triggers();
    this.destinations = new Destinations();
    this.setup =
        new Setup(
            directory,
            List.of(
                Path.of("../packaging/run").toRealPath().toString(),
                System.getProperty("java.home"),
                Path.of("../server/target/app").toRealPath().toString()),
            BucketServer.start(directory),
            triggers.url(),
            destinations.url(),
            new Random(seed));
    // The library cannot follow the renames of a repair, so only the east has power failures.
    this.east = new Region(setup, "east", PreloadLibrary.build(directory), List.of());
    this.west = new Region(setup, "west", null, Faults.LONG_RUNNING);
    this.faults = new Faults(setup, east, west);
    this.sampler = new Sampler(directory, east, west);
    SSLContext.setDefault(Trust.withPublic(Map.of(), east.authority(), west.authority()).context());
  }

  /// Returns the verdict on the guarantees. [Growth] evaluates the samples.
  Result run(Duration length, long seed) {
    Instant started = Instant.now();
    List<Result.Check> checks = new ArrayList<>();
    try {
      start();
      repeatFaults(length);
      finish();
      checks.add(new Result.Check("Guarantees", Result.Verdict.PASSED, "none was broken"));
    } catch (Exception | AssertionError e) {
      StringWriter trace = new StringWriter();
      e.printStackTrace(new PrintWriter(trace));
      setup.log("failed: " + trace);
      checks.add(new Result.Check("Guarantees", Result.Verdict.FAILED, trace.toString()));
    }
    checks.add(
        new Result.Check(
            "Work",
            Result.Verdict.PASSED,
            counts.entrySet().stream()
                .map(each -> each.getValue() + " × " + each.getKey())
                .collect(
                    Collectors.joining(
                        "\n",
                        "%,d requests\n".formatted(east.requests.sum() + west.requests.sum()),
                        ""))));
    List<Fault.Kind> kinds =
        faults.results.stream().flatMap(each -> each.scenario().faults().stream()).toList();
    return new Result(
        "a soak test of two regions",
        new Scenario(kinds, seed, Setup.HOLD, Calls.LIMIT, 0),
        started,
        Duration.between(started, Instant.now()),
        faults.results.stream().flatMap(each -> each.events().stream()).toList(),
        checks,
        "");
  }

  private void start() throws Exception {
    awaitHealthy();
    sampler.fillResponsePools();
    faults.pair();
    setup.log("the regions are paired");
    History shared = new History();
    full.add(new CheckedTable(east, "global", shared).create(true));
    east.run("replicas", "add", "global", west.apiName());
    full.add(new CheckedTable(west, "global", shared).enableRecovery());
    for (Region region : List.of(east, west)) {
      full.add(new CheckedTable(region, "orders", new History()).create(true));
      use(new CheckedTable(region, SCHEDULED, new History()).create(false), 600, Workloads::queue);
      use(
          new CheckedTable(region, "sessions", new History()).create(false),
          1_000,
          Workloads::sessions);
      use(
          new CheckedTable(region, "documents", new History(), DOCUMENT_BYTES).create(false),
          3_000,
          Workloads::documents);
      region.run("backup", "schedule", "often", SCHEDULED, "--cron=rate(2 minutes)", "--keep=3m");
    }
    for (CheckedTable table : full) {
      destinations.add(table);
    }
    for (CheckedTable table : full) {
      triggers.add(table);
      table.load(PERMANENT, PERMANENT_ITEMS);
      use(table, 500, Workloads::orders);
    }
    Deque<Map.Entry<String, Job>> queue = new ArrayDeque<>(jobs());
    jobs.repeat(
        "jobs",
        Duration.ofSeconds(20),
        () -> {
          queue.add(queue.removeFirst());
          runJob(queue.getLast().getKey(), queue.getLast().getValue());
        });
  }

  private void use(
      CheckedTable table, int millis, BiFunction<CheckedTable, Random, Workloads.Step> workload) {
    tables.add(table);
    Workloads.Step step = workload.apply(table, new Random(setup.random.nextLong()));
    clients.repeat(table.view.toString(), Duration.ofMillis(millis), step::run);
  }

  /// Returns why it has failed, if it has.
  private interface Job {
    Optional<String> run() throws Exception;
  }

  private List<Map.Entry<String, Job>> jobs() {
    List<Map.Entry<String, Job>> all = new ArrayList<>();
    for (CheckedTable table : full) {
      Copies copies = new Copies(table, setup.directory.resolve("buckets"));
      Churn churn = new Churn(table.region, table.region == east ? west : east);
      BiConsumer<String, Job> add = (name, job) -> all.add(Map.entry(name + table.view, job));
      add.accept("a backup of ", copies::backUp);
      add.accept("a restore of an earlier ", copies::restoreEarlier);
      add.accept("an export and import of ", copies::exportAndImport);
      add.accept("a new index of ", infallible(() -> churn.index(table)));
      if (table.name.equals("orders")) {
        add.accept("a restore of the latest ", copies::restoreLatest);
        add.accept("an export and bulk put of ", copies::exportAndBulkPut);
        add.accept("a temporary user of ", infallible(() -> churn.user(table)));
        add.accept("a temporary setting beside ", infallible(churn::setting));
        add.accept("a temporary table beside ", infallible(churn::table));
      }
    }
    Collections.shuffle(all, setup.random);
    return all;
  }

  private static Job infallible(Calls.Check job) {
    return () -> {
      job.run();
      return Optional.empty();
    };
  }

  /// A job may fail because of a fault, but must succeed when it is repeated.
  private void runJob(String name, Job job) throws Exception {
    Optional<String> failure = job.run();
    if (failure.isPresent()) {
      note(name + " has failed", ": " + failure.get());
      Guarantee.HONEST.require(job.run().isEmpty(), name, "fails again:", failure.get());
    }
    note(name, "");
  }

  private void note(String name, String detail) {
    counts.merge(name, 1, Integer::sum);
    setup.log("done: " + name + detail);
  }

  private void repeatFaults(Duration length) throws Exception {
    SequencedMap<String, Calls.Check> cycle = faults.cycle();
    cycle.put("a check of everything", this::checkEverything);
    Deque<Map.Entry<String, Calls.Check>> steps = new ArrayDeque<>(cycle.entrySet());
    sampler.markPeriod();
    long start = History.now();
    long elapsed;
    sampling.repeat("samples", Duration.ofSeconds(10), sampler::sampleUsage);
    for (Region region : List.of(east, west)) {
      sampling.repeat("catalogue", Duration.ofSeconds(20), () -> sampler.sampleCatalogue(region));
    }
    do {
      steps.add(steps.removeFirst());

      step(steps.getLast().getKey(), steps.getLast().getValue());
      sampler.sampleHeaps();
      sampling.check();
      elapsed = History.now() - start;
      sampler.markPeriod();
    } while (elapsed < TimeUnit.MICROSECONDS.convert(length));
    sampling.close();
  }

  private void step(String name, Calls.Check step) throws Exception {
    setup.log("begins: " + name);
    step.run();
    awaitHealthy();
    clients.check();
    jobs.check();
    note(name, "");
  }

  private void awaitHealthy() throws Exception {
    east.awaitHealthy();
    west.awaitHealthy();
  }

  private void checkEverything() throws Exception {
    jobs.whilePaused(() -> {
      clients.whilePaused(() -> {
        checkTables();
        for (CheckedTable table : full) {
          destinations.check(table, table.checkStream());
        }
        triggers.check();
      });
      east.run("replicas", "verify", "global");
    });
    for (Region region : List.of(east, west)) {
      region.run("archive", "verify");
      awaitRecentBackups(region);
      region.run("support-bundle", "--output", Items.unique("bundle") + ".zip");
      for (Member member : region.members()) {
        String log = Files.readString(region.nodes.node(member.node()).log());
        ServerLog.assertClean(log, true);
        assertThat(log.lines().filter(MISCONFIGURATION.asPredicate()))
            .as("false diagnoses of %s in the %s", member, region)
            .isEmpty();
      }
    }
  }

  /// The schedule must keep taking backups, and delete the old ones.
  private static void awaitRecentBackups(Region region) throws Exception {
    Calls.until(
        () ->
            region
                .calls()
                .ok("ListBackups", "'TableName':'%s'".formatted(SCHEDULED))
                .list("BackupSummaries"),
        backups -> {
          long oldest = Instant.now().minus(Duration.ofMinutes(6)).toEpochMilli() * 1_000;
          return backups.stream().anyMatch(each -> each.text("BackupStatus").equals("AVAILABLE"))
              && backups.stream().allMatch(each -> each.micros("BackupCreationDateTime") > oldest);
        });
  }

  private void checkTables() throws Exception {
    for (CheckedTable table : tables) {
      table.checkItems();
      CheckedTable.checkConverged(
          tables.stream().filter(each -> each.history == table.history).toList());
    }
    for (CheckedTable table : full) {
      table.checkIndexes();
    }
  }

  /// Ends with the two procedures for the worst day.
  private void finish() throws Exception {
    step("a check of everything", this::checkEverything);
    jobs.whilePaused(() -> {
      step("the loss of a quorum in the west", faults::loseQuorum);
      clients.whilePaused(() -> {
        checkTables();
        restoreEast();
        clients.close();
        jobs.close();
      });
    });
  }

  /// After a graceful stop, the archive has every acknowledged write.
  private void restoreEast() throws Exception {
    long start = History.now();
    east.members().parallelStream().forEach(member -> east.stop(member.node()));
    Period stop = History.since(start);
    int port = ServerProcess.freePort();
    Process restore = east.restore(setup.directory.resolve("restored"), port);
    try {
      // The encrypted archive also restores the access key.
      Target target = new Target(URI.create("http://127.0.0.1:" + port), "local", Region.KEY);
      Calls restored = new Calls(List.of(target), new LongAdder());
      for (CheckedTable table : tables.stream().filter(each -> each.region == east).toList()) {
        Calls.until(() -> restored.awaitSettled(table.name), Reply::isPresent);
        Map<String, String> items = restored.items(table.name);
        table.history.run(
            () -> table.view.checkRestored(items, stop, History.CLOCK, History.now()));
      }
    } finally {
      restore.destroyForcibly();
    }
    note("a restore of the east from its archive", "");
  }

  @Override
  public void close() throws IOException {
    sampling.close();
    clients.close();
    jobs.close();
    east.close();
    west.close();
    faults.close();
    triggers.close();
    destinations.close();
    setup.buckets.close();
  }
}
