package dev.evenkeel.chaos.soak;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.NewTable;
import dev.evenkeel.tools.cluster.Member;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Measures what could grow, and saves it as [Samples]. It applies no limits, so that [Growth] can
/// evaluate a run again with other ones.
final class Sampler {
  private static final Pattern CLASS_ROW = Pattern.compile("(\\d+) +\\d+ +dev\\.evenkeel\\.(\\S+)");

  private static final Pattern CATALOGUE_ROW =
      Pattern.compile("evenkeel_catalogue_bytes\\{\\S* (\\S+)");

  private static final Pattern MAPPING = Pattern.compile("(?ms)^([0-9a-f]+)-.*?^Rss: +(\\d+)");

  private final Path directory;
  private final Region east;
  private final Region west;

  /// The series of every class that has had instances.
  private final Set<String> classSeries = new TreeSet<>();

  /// The greatest age of each archived object since the last [#markPeriod], in seconds. Saving
  /// every reading would take thousands of lines each time.
  private final Map<String, Double> objectAges = new TreeMap<>();

  private long cpuMicros;
  private long requests;

  Sampler(Path directory, Region east, Region west) {
    this.directory = directory;
    this.east = east;
    this.west = west;
  }

  /// A node's first large response fills a pool of 2 MB, which is a sixteenth of its heap. In the
  /// second half of a run, that would look like growth.
  void fillResponsePools() throws Exception {
    Calls calls = west.calls();
    String name = "large-response";
    String table = Calls.named(name);
    calls.ok("CreateTable", NewTable.of(name, "p:S").members(), "ResourceInUseException");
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

  private synchronized void sampleArchive(Region region) throws IOException {
    List<File> objects =
        files(directory.resolve("buckets/" + region + "-archive").toFile()).toList();
    add("Archive objects in the " + region, objects.size());
    add("Archive in the " + region + ", MB", objects.stream().mapToLong(File::length).sum() / 1e6);
    long now = System.currentTimeMillis();
    for (File object : objects) {
      // A file that has just been deleted has the time 0.
      long written = object.lastModified();
      if (written > 0) {
        objectAges.merge(
            Samples.AGE + directory.relativize(object.toPath()), (now - written) / 1e3, Math::max);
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
      add(Samples.catalogue(region.toString()), Double.parseDouble(size.group(1)) / 1e3);
    }
  }

  private void sampleProcesses() throws IOException {
    long cpu = 0;
    for (int node : Faults.LONG_RUNNING) {
      cpu += sampleProcess(west.nodes.node(node).pid(), of(node));
    }
    long served = west.requests.sum() - requests;
    if (served > 0) {
      add(Samples.CPU, (double) (cpu - cpuMicros) / served);
      cpuMicros = cpu;
      requests += served;
    }
  }

  private static String of(int node) {
    return " of node " + node + " in the west";
  }

  /// Returns the CPU time that the process has used, in µs.
  private long sampleProcess(long pid, String of) throws IOException {
    Path process = Path.of("/proc", Long.toString(pid));
    String status = Files.readString(process.resolve("status"));
    add(Samples.PEAK, find("VmHWM:\\s+(\\d+)", status) / 1024);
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
    add(Samples.HEAP + of + ", MB", find("Total\\s+\\d+\\s+(\\d+)", classes) / 1e6);
    Map<String, Long> counts = new TreeMap<>();
    classSeries.stream().filter(key -> key.endsWith(of)).forEach(key -> counts.put(key, 0L));
    instances(classes).forEach((name, count) -> counts.put(Samples.INSTANCES + name + of, count));
    classSeries.addAll(counts.keySet());
    add(counts);
  }

  /// Returns the number of instances of each of Evenkeel's classes in a histogram.
  static Map<String, Long> instances(String histogram) {
    Map<String, Long> counts = new TreeMap<>();
    CLASS_ROW
        .matcher(histogram)
        .results()
        .forEach(row -> counts.put(row.group(2), Long.parseLong(row.group(1))));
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

  /// Begins the measured period, or extends it to now.
  synchronized void markPeriod() throws IOException {
    add(objectAges);
    objectAges.clear();
    add(Samples.PERIOD, 0);
  }

  private void add(String name, double value) throws IOException {
    add(Map.of(name, value));
  }

  private synchronized void add(Map<String, ? extends Number> values) throws IOException {
    Samples.append(directory.resolve(Samples.FILE), History.now(), values);
  }
}
