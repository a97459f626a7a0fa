package dev.evenkeel.suite;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.platform.file.DirectoryTrees;
import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.bench.Workload;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/// Measures every performance target of the project and reports each result next to its target.
public final class BenchSuite {
  private static final String ONLY = "--only=";
  private static final String COMMIT = "--commit=";
  private static final String ROWS = "--rows=";

  private static final String PREDICTABILITY = "predictability";
  private static final String WIDE = "wide";

  /// Parts that run without others, because they need other JVM options and an otherwise idle
  /// machine.
  private static final Set<String> ALONE =
      Set.of(PREDICTABILITY, WIDE, RealSize.SIZE, RealSize.JOBS, RealSize.JOBS_WITH_TLS);

  /// Parts that run only on request, because they take long or build another commit.
  private static final Set<String> EXTRA =
      Set.of(
          "curves",
          "emptied",
          "against",
          "warm-up-against",
          "encryption",
          "sites",
          "sites-health",
          "missing",
          "cluster-against",
          "tables",
          "partitions",
          "scrub",
          "migrate",
          "global",
          "triggers",
          "vectors",
          "vectors-peer",
          "transfers",
          "counting");

  private final Plan plan;
  private final Set<String> chosen;
  private final List<Figure> figures = new ArrayList<>();

  /// The parts by name, in execution order.
  private final Map<String, Part> parts = new LinkedHashMap<>();

  /// One benchmark. It receives a single-zone server with the small table loaded.
  private interface Part {
    List<Figure> measure(Server few) throws IOException, BenchFailure;
  }

  /// @param commit the commit to compare this checkout with, or empty for none
  private BenchSuite(Plan plan, Set<String> chosen, String commit) {
    this.plan = plan;
    this.chosen = chosen;
    parts.put("start", _ -> StartUp.measure(plan));
    parts.put("restart", _ -> Restart.measure(plan));
    parts.put("items", this::items);
    parts.put("zones", this::zones);
    parts.put("memory", _ -> Memory.measure(plan));
    parts.put("growth", _ -> Growth.measure(plan, "growth"));
    parts.put("cold", _ -> ColdReads.measure(plan));
    parts.put("filters", _ -> LargeFilters.measure(plan));
    parts.put("scan", few -> ScanRate.measure(plan, few));
    parts.put("query", few -> List.of(QueryPage.measure(plan, few)));
    parts.put("many", few -> ManyItems.measure(plan, few));
    parts.put("tls", few -> SignedTls.measure(plan, few));
    parts.put("peer", _ -> Peer.measure(plan));
    parts.put("curves", _ -> LoadCurves.measure(plan));
    parts.put("tests", _ -> TestServer.measure(plan));
    parts.put("cluster", _ -> Clusters.againstEtcd(plan));
    parts.put("cores", _ -> SerialShare.measure(plan));
    parts.put("routers", _ -> Routers.measure(plan));
    parts.put("emptied", _ -> EmptyRouteCache.measure(plan));
    parts.put("indexes", few -> Indexes.measure(plan, few));
    parts.put("backups", _ -> Backups.measure(plan));
    parts.put("archiving", _ -> Archiving.measure(plan));
    parts.put("encryption", _ -> EncryptionCost.measure(plan));
    parts.put("sites", _ -> DistantSites.latency(plan));
    parts.put("sites-health", _ -> DistantSites.health(plan));
    parts.put("missing", _ -> MissingNodes.measure(plan));
    parts.put("tables", _ -> ManyTables.measure(plan));
    parts.put("partitions", _ -> ManyPartitions.measure(plan));
    parts.put("scrub", _ -> ScrubCost.measure(plan));
    parts.put("migrate", _ -> Migrations.measure(plan));
    parts.put("global", _ -> GlobalTables.measure(plan));
    parts.put("triggers", _ -> TriggerRates.measure(plan));
    parts.put("vectors", _ -> VectorSearches.measure(plan, false));
    parts.put("vectors-peer", _ -> VectorSearches.measure(plan, true));
    parts.put("transfers", _ -> Transfers.measure(plan));
    parts.put("counting", _ -> CountingCost.measure());
    parts.put("against", _ -> CommitComparison.measure(plan, commit));
    parts.put("warm-up-against", _ -> Clusters.warmUp(plan, commit));
    parts.put("cluster-against", _ -> Clusters.againstCommit(plan, commit));
  }

  /// Runs the suite and prints the report.
  ///
  /// @param arguments the repository root, optionally followed by `--quick` for a short run,
  ///   `--only=PART,PART` to select parts, `--rows=ROW,ROW` to select rows of `predictability`, and
  ///   `--commit=COMMIT` for that part or `against`
  public static void main(String[] arguments) throws IOException {
    Path root = Path.of(arguments[0]).toAbsolutePath().normalize();
    Path work = root.resolve("bench/target/suite");
    boolean isQuick = false;
    Set<String> chosen = new TreeSet<>();
    Set<String> rows = new TreeSet<>();
    String commit = "";
    List<String> invalid = new ArrayList<>();
    for (String flag : Arrays.asList(arguments).subList(1, arguments.length)) {
      if (flag.equals("--quick")) {
        isQuick = true;
      } else if (flag.startsWith(ONLY)) {
        chosen.addAll(List.of(flag.substring(ONLY.length()).split(",", -1)));
      } else if (flag.startsWith(ROWS)) {

        rows.addAll(List.of(flag.substring(ROWS.length()).split(",", -1)));
      } else if (flag.startsWith(COMMIT)) {
        commit = flag.substring(COMMIT.length());
      } else {
        invalid.add(flag);
      }
    }
    if (chosen.isEmpty() && !rows.isEmpty()) {
      chosen.add(PREDICTABILITY);
    }
    BenchSuite suite =
        new BenchSuite(isQuick ? Plan.quick(root, work) : Plan.full(root, work), chosen, commit);
    if (chosen.size() != 1 || !ALONE.containsAll(chosen)) {
      chosen.stream().filter(name -> !suite.parts.containsKey(name)).forEach(invalid::add);
      if (chosen.stream().anyMatch(name -> name.endsWith("against")) == commit.isEmpty()) {
        invalid.add("'against' without --commit, or vice versa");
      }
    }
    if (!invalid.isEmpty()) {
      System.err.println(
          Text.of(
              "bench: options are --quick, --only=PART,PART of %s, --only=wide, --only=predictability, --only=jobs, --only=size,"
                  + " --rows=ROW,ROW and --commit=COMMIT; not %s",
              String.join(", ", suite.parts.keySet()), String.join(" ", invalid)));
      System.exit(2);
    }
    try {
      suite.run(rows, commit);
      System.exit(0);
    } catch (BenchFailure e) {
      System.err.println("bench: " + e.getMessage());
      System.exit(1);
    }
  }

  private void run(Set<String> rows, String commit) throws IOException, BenchFailure {
    Path data = plan.work().resolve("data");
    DirectoryTrees.delete(data);
    Files.createDirectories(data);
    Path report = plan.work().resolve("report.md");
    Files.deleteIfExists(report);
    String loadBefore = Report.loadAverage();
    // Saves every result at once, so that a later failure does not lose it.
    Consumer<Figure> save =
        figure -> {
          System.err.println(
              Text.of("bench: %s: %s (%s)", figure.name(), figure.value(), figure.detail()));
          figures.add(figure);
          try {
            Files.writeString(report, Report.of(plan, loadBefore, figures), UTF_8);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        };
    if (chosen.contains(PREDICTABILITY)) {
      Predictability.measure(plan, rows, commit, save);
    } else if (chosen.contains(WIDE)) {
      Survey.measure(plan, rows, commit).forEach(save);
    } else if (!Collections.disjoint(chosen, ALONE)) {
      RealSize.measure(plan, chosen.iterator().next(), rows, commit, save);
    } else {
      runParts(save);
    }
    DirectoryTrees.delete(data);
    System.out.println(Files.readString(report, UTF_8));
  }

  private void runParts(Consumer<Figure> save) throws IOException, BenchFailure {
    try (Server few = Server.start(plan, "few")) {
      Load.of(few.process(), few.port(), Workload.LOAD, "few", plan.fewItems()).prepare();
      for (Map.Entry<String, Part> part : parts.entrySet()) {
        boolean isDefault = chosen.isEmpty() && !EXTRA.contains(part.getKey());
        if (isDefault || chosen.contains(part.getKey())) {
          System.err.println("bench: " + part.getKey());
          part.getValue().measure(few).forEach(save);
        }
      }
    }
  }

  private List<Figure> items(Server few) throws IOException, BenchFailure {
    Load.of(few.process(), few.port(), Workload.LOAD, "answers", 1).prepare();
    return SingleItem.measure(plan, few);
  }

  private List<Figure> zones(Server one) throws IOException, BenchFailure {
    try (Server three = Server.start(plan, "three", 3)) {
      Load.of(three.process(), three.port(), Workload.LOAD, "few", plan.fewItems()).prepare();
      return ThreeZones.measure(plan, one, three);
    }
  }
}
