package dev.evenkeel.chaos.soak;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.guarantees.Period;
import dev.evenkeel.tools.cluster.Member;
import dev.evenkeel.tools.gameday.Result;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Samples what could grow, and compares the last quarter of a run with the second.
final class Growth {
  private static final double GROWTH_MAX = 1.1;

  /// An archive holds the writes of the last 6 to 25 minutes, depending on when each partition took
  /// its snapshots, so its size swings by a quarter. A leak shows in the age of its objects.
  ///
  /// The catalogue swings as much, because about half of it describes recent jobs, deleted tables
  /// and alarms. `BoundedGrowthTest` checks it under an even load.
  private static final double SWINGING_GROWTH_MAX = 1.3;

  private static final Duration OBJECT_AGE_MAX = Soak.RETENTION.multipliedBy(6);

  /// The directories whose objects last as long as a process or a cluster.
  private static final Set<String> LASTING = Set.of("writers", "keys", "encryption");

  /// A shorter run has not reached its steady state in the second quarter.
  private static final Duration LENGTH_MIN = Duration.ofHours(1);

  /// The capacities of the caches that take longer than a run to fill, by the class of their
  /// entries.
  private static final Map<String, Long> CAPACITIES =
      Map.of("engine.storage.EmptyRanges$Known", 4_096L);

  private static final Pattern CLASS_ROW = Pattern.compile("(\\d+) +\\d+ +dev\\.evenkeel\\.(\\S+)");

  private static final Pattern CATALOGUE_ROW =
      Pattern.compile("evenkeel_catalogue_bytes\\{\\S* (\\S+)");

  private static final Pattern MAPPING = Pattern.compile("(?ms)^([0-9a-f]+)-.*?^Rss: +(\\d+)");

  private static final String HEAP = "Heap";
  private static final String CPU = "CPU time per request in the west, µs";

  private final Path directory;
  private final Region east;
  private final Region west;
  private final SequencedMap<String, List<Sample>> series = new LinkedHashMap<>();

  /// The number of instances of each of Evenkeel's classes, by node and class.
  private final Map<String, List<Sample>> instances = new TreeMap<>();

  private final Set<String> oldObjects = new ConcurrentSkipListSet<>();
  private double residentKilobytesMax;
  private long cpuMicros;
  private long requests;

  /// @param time on the clients' clock
  record Sample(long time, double value) {}

  Growth(Path directory, Region east, Region west) {
    this.directory = directory;
    this.east = east;
    this.west = west;
    // A series without samples fails.
    List.of(east, west).forEach(each -> series.put(catalogue(each), new ArrayList<>()));
  }

  /// A node's first large response fills a pool of 2 MB, which is a sixteenth of its heap. In the
  /// second half of a run, that would look like growth.
  void fillResponsePools() throws Exception {
    Calls calls = west.calls();
    String name = "large-response";
    String table = Calls.named(name);
    calls.ok(
        "CreateTable",
        table
            + ",'BillingMode':'PAY_PER_REQUEST','KeySchema':[{'AttributeName':'p','KeyType':'HASH'}]"
            + ",'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'}]",
        "ResourceInUseException");
    calls.awaitSettled(name);
    // A control character takes six bytes in JSON.
    calls.ok(
        "PutItem",
        table + ",'Item':{'p':{'S':'k'},'v':{'S':'%s'}}".formatted("\\u0001".repeat(400_000)));
    for (Calls node : calls.byNode()) {
      node.ok("GetItem", table + ",'Key':{'p':{'S':'k'}},'ConsistentRead':true");
    }
    calls.delete(name);
  }

  /// Samples what rises and falls with every job and cleanup, so that a mean needs many samples.
  void sampleUsage() throws IOException {
    sampleProcesses();
    for (Region region : List.of(east, west)) {
      long bytes = 0;
      for (Member member : region.members()) {
        // The other node of the west loses its files twice in each cycle.
        if (region == east || Faults.LONG_RUNNING.contains(member.node())) {
          bytes +=
              files(region.nodes.node(member.node()).data().toFile()).mapToLong(File::length).sum();
        }
      }
      add("Disk in the " + region + ", MB", bytes / 1e6);
      sampleArchive(region);
    }
  }

  private void sampleArchive(Region region) throws IOException {
    List<File> objects =
        files(directory.resolve("buckets/" + region + "-archive").toFile()).toList();
    add("Archive objects in the " + region, objects.size());
    add("Archive in the " + region + ", MB", objects.stream().mapToLong(File::length).sum() / 1e6);
    long oldest = Instant.now().minus(OBJECT_AGE_MAX).toEpochMilli();
    for (File object : objects) {
      // A file that has just been deleted has the time 0.
      long written = object.lastModified();
      if (written > 0 && written < oldest && !LASTING.contains(object.getParentFile().getName())) {
        oldObjects.add(object.toString());
      }
    }
  }

  /// Samples the size of a region's catalogue, unless a fault keeps the chosen node from reporting
  /// it.
  void sampleCatalogue(Region region) throws IOException {
    Matcher size =
        CATALOGUE_ROW.matcher(
            Calls.attempt(() -> region.access().http("GET", "/metrics", "").body()).orElse(""));
    // A new replica is empty at first.
    if (size.find() && Double.parseDouble(size.group(1)) > 0) {
      add(catalogue(region), Double.parseDouble(size.group(1)) / 1e3);
    }
  }

  private void sampleProcesses() throws IOException {
    long cpu = 0;
    for (int node : Faults.LONG_RUNNING) {
      cpu += sampleProcess(west.nodes.node(node).pid(), of(node));
    }
    long served = west.requests.sum() - requests;
    if (served > 0) {
      add(CPU, (double) (cpu - cpuMicros) / served);
      cpuMicros = cpu;
      requests += served;
    }
  }

  private static String catalogue(Region region) {
    return "Catalogue in the " + region + ", KB";
  }

  private static String of(int node) {
    return " of node " + node + " in the west";
  }

  /// Returns the CPU time that the process has used, in µs.
  private long sampleProcess(long pid, String of) throws IOException {
    Path process = Path.of("/proc", Long.toString(pid));
    String status = Files.readString(process.resolve("status"));
    residentKilobytesMax = Math.max(residentKilobytesMax, find("VmHWM:\\s+(\\d+)", status));
    add(
        "Resident memory outside the heap" + of + ", MB",
        kilobytesOutsideHeap(Files.readString(process.resolve("smaps"))) / 1e3);
    add("Threads" + of, find("Threads:\\s+(\\d+)", status));
    try (Stream<Path> descriptors = Files.list(process.resolve("fd"))) {
      add("File descriptors" + of, (double) descriptors.count());
    }
    return TimeUnit.MICROSECONDS.convert(
        ProcessHandle.of(pid).orElseThrow().info().totalCpuDuration().orElseThrow());
  }

  /// The collector enlarges the heap in steps, at any time until it reaches its limit. A leak in
  /// the heap shows in the histograms.
  private static long kilobytesOutsideHeap(String mappings) {
    Map<Boolean, Long> isHeap =
        MAPPING
            .matcher(mappings)
            .results()
            .collect(
                Collectors.partitioningBy(
                    each -> each.group(1).matches("f.{7}"),
                    Collectors.summingLong(each -> Long.parseLong(each.group(2)))));
    assertThat(isHeap.get(true)).as("the heap, in the last 256 MB below 4 GB").isPositive();
    return isHeap.getOrDefault(false, 0L);
  }

  /// Samples the heaps. That pauses the nodes, so no fault may be active.
  void sampleHeaps() throws Exception {
    for (int node : Faults.LONG_RUNNING) {
      sampleHeap(west.nodes.node(node).pid(), of(node));
    }
  }

  private void sampleHeap(long pid, String of) throws Exception {
    // This shows the code cache, and how much of the memory of `malloc` is in use.
    var _ = diagnose(pid, "VM.info");
    // The histogram follows a full collection.
    String classes = diagnose(pid, "GC.class_histogram");
    add(HEAP + of + ", MB", find("Total\\s+\\d+\\s+(\\d+)", classes) / 1e6);
    Map<String, Long> counts = new TreeMap<>();
    instances.keySet().stream().filter(key -> key.endsWith(of)).forEach(key -> counts.put(key, 0L));
    excessInstances(classes).forEach((name, count) -> counts.put(name + of, count));
    counts.forEach((key, count) ->
        instances
            .computeIfAbsent(key, _ -> new ArrayList<>())
            .add(new Sample(History.now(), count)));
  }

  /// Returns the number of instances of each class in a histogram, beyond the capacity of its
  /// cache.
  static Map<String, Long> excessInstances(String histogram) {
    Map<String, Long> counts = new TreeMap<>();
    for (MatchResult row : CLASS_ROW.matcher(histogram).results().toList()) {
      long capacity = CAPACITIES.getOrDefault(row.group(2), 0L);
      counts.put(row.group(2), Math.max(0, Long.parseLong(row.group(1)) - capacity));
    }
    return counts;
  }

  /// Runs a command of `jcmd`, and returns its output. The saved files show what has grown.
  private String diagnose(long pid, String command) throws Exception {
    Path output =
        Files.createDirectories(directory.resolve("heaps"))
            .resolve(pid + "-" + History.now() / 1_000_000 + "-" + command + ".txt");
    new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
            Long.toString(pid),
            command)
        .redirectOutput(output.toFile())
        .start()
        .waitFor();
    return Files.readString(output, StandardCharsets.ISO_8859_1);
  }

  private static double find(String pattern, String text) {
    Matcher found = Pattern.compile(pattern).matcher(text);
    assertThat(found.find()).as("%s in %s", pattern, text).isTrue();
    return Double.parseDouble(found.group(1));
  }

  /// Returns the files in a tree that is changing.
  private static Stream<File> files(File tree) {
    return Stream.of(Objects.requireNonNullElse(tree.listFiles(), new File[0]))
        .flatMap(file -> file.isDirectory() ? files(file) : Stream.of(file));
  }

  private synchronized void add(String name, double value) throws IOException {
    Sample sample = new Sample(History.now(), value);
    series.computeIfAbsent(name, _ -> new ArrayList<>()).add(sample);
    Files.writeString(
        directory.resolve("growth.tsv"),
        String.format(Locale.ROOT, "%d\t%s\t%.1f%n", sample.time / 1_000_000, name, value),
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  synchronized List<Result.Check> checks(Period run) {
    List<Result.Check> checks = new ArrayList<>();
    series.forEach((name, samples) -> checks.add(check(name, samples, run)));
    checks.add(
        new Result.Check(
            "Peak resident memory",
            verdict(residentKilobytesMax / 1024 > Region.MEMORY_MEGABYTES, run),
            "%.0f of %d MB".formatted(residentKilobytesMax / 1024, Region.MEMORY_MEGABYTES)));
    List<String> growing =
        instances.entrySet().stream()
            .filter(each -> keepsGrowing(each.getValue(), run))
            .map(Map.Entry::getKey)
            .toList();
    checks.add(
        new Result.Check(
            "Objects on the heap",
            verdict(!growing.isEmpty(), run),
            growing.size() + " classes have ever more instances\n" + String.join("\n", growing)));
    checks.add(
        new Result.Check(
            "Age of archive objects",
            verdict(!oldObjects.isEmpty(), run),
            "%d were kept for over %d minutes\n%s"
                .formatted(
                    oldObjects.size(), OBJECT_AGE_MAX.toMinutes(), String.join("\n", oldObjects))));
    return checks;
  }

  /// Finds leaks that are too small to show in the size of the heap.
  static boolean keepsGrowing(List<Sample> samples, Period run) {
    // A class has no samples until its first instance appears.
    if (in(2, samples, run).findAny().isEmpty()) {
      return false;
    }
    double before = in(1, samples, run).mapToDouble(Sample::value).max().orElse(0);
    return in(3, samples, run).mapToDouble(Sample::value).min().orElse(0) > 1.25 * before + 50;
  }

  static Result.Check check(String name, List<Sample> samples, Period run) {
    double[] means =
        IntStream.range(0, 4).mapToDouble(i -> average(name, in(i, samples, run))).toArray();
    double ratio = means[3] / means[1];
    return new Result.Check(
        name,
        verdict(
            Double.isNaN(ratio)
                || ratio
                    > (name.matches("(Archive|Catalogue).*") ? SWINGING_GROWTH_MAX : GROWTH_MAX),
            run),
        String.format(
            Locale.ROOT,
            "the last quarter has %.2f times the average of the second (by quarter: %.0f, %.0f, %.0f, %.0f)",
            ratio,
            means[0],
            means[1],
            means[2],
            means[3]));
  }

  private static Result.Verdict verdict(boolean hasGrown, Period run) {
    return run.to() - run.from() < TimeUnit.MICROSECONDS.convert(LENGTH_MIN)
        ? Result.Verdict.INCOMPLETE
        : hasGrown ? Result.Verdict.FAILED : Result.Verdict.PASSED;
  }

  private static Stream<Sample> in(int quarter, List<Sample> samples, Period run) {
    long length = run.to() - run.from() + 1;
    return samples.stream().filter(each -> 4 * (each.time - run.from()) / length == quarter);
  }

  /// A quarter may be shorter than a cycle of faults. Some faults change the cost of a request many
  /// times over, and a running job adds a quarter to the heap, so those series use the median.
  private static double average(String name, Stream<Sample> samples) {
    double[] values = samples.mapToDouble(Sample::value).sorted().toArray();
    return (name.equals(CPU) || name.startsWith(HEAP)) && values.length > 0
        ? values[values.length / 2]
        : Arrays.stream(values).average().orElse(Double.NaN);
  }
}
