package dev.evenkeel.conformance.released;

import dev.evenkeel.config.MemberSettings;
import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.data.admin.ForkNotice;
import dev.evenkeel.node.AccessClient;
import dev.evenkeel.node.NodeLauncher;
import dev.evenkeel.platform.runtime.ReservedPort;
import dev.evenkeel.tools.cli.server.Launcher;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A cluster that runs the current version on data written by a released version.
record ReleasedRegion(List<Launcher.Running> processes) implements AutoCloseable {
  /// The name of the archive's directory, which is in or next to the data directories.
  static final String ARCHIVE = "archive";

  private static final int NODES = 3;

  /// @param more further settings of every process, each as `NAME=VALUE`
  static ReleasedRegion start(Form form, Path directory, String... more) throws Exception {
    Path data = directory.resolve("data");
    String archive = "archive=file:" + directory.resolve(ARCHIVE);
    return switch (form) {
      case REGION, KILLED, DERIVED -> startOne(directory, more, "zones=3");
      case SINGLE -> startOne(directory, more, "zones=1");
      case KEYS -> startOne(directory, more, "zones=1", "in-memory=true");
      case REGIONS, REFILLING -> startOne(directory, more, "regions=us-east-1,eu-west-1");
      case CONFIGURED, RETAINED -> startOne(data, more, "zones=1", archive);
      case ENCRYPTED ->
          startOne(data, more, archive, "encryption-keys=" + directory.resolve("archive.keys"));
      case NODES, RECOVERED, UNDONE, UNFINALIZED ->
          startNodes(directory, nodes(), List.of(1, 2, 3), more);
    };
  }

  private static ReleasedRegion startOne(Path data, String[] more, String... own) throws Exception {
    String[] flags = Stream.concat(Stream.of(own), Stream.of(more)).toArray(String[]::new);
    return new ReleasedRegion(List.of(start(SettingsFixture.of(data, flags))));
  }

  /// Starts one node of three, from a subdirectory that need not be its usual one.
  static ReleasedRegion startAlone(Path directory, String subdirectory, int number)
      throws Exception {
    return new ReleasedRegion(List.of(startNode(directory, subdirectory, number, nodes())));
  }

  /// Starts a new cluster that shares a released version's archive.
  static ReleasedRegion startEmpty(Path directory, Path archive) throws Exception {
    return new ReleasedRegion(
        List.of(start(SettingsFixture.of(directory, "zones=1", "archive=file:" + archive))));
  }

  /// Starts restoring the archived tables that do not exist in this cluster.
  ///
  /// @param at the time to restore to, or null for the latest
  void restore(@Nullable Instant at) throws Exception {
    processes.getFirst().restore("", at);
  }

  URI endpoint() {
    return URI.create("http://127.0.0.1:" + processes.getFirst().address().getPort());
  }

  /// Returns a client for a cluster without access keys.
  AccessClient client() {
    return new AccessClient(endpoint(), "any", "any", "");
  }

  /// Starts the nodes concurrently, because each blocks until the cluster is up.
  static ReleasedRegion startNodes(
      Path directory,
      SortedMap<Integer, MemberSettings.Peer> nodes,
      List<Integer> numbers,
      String... more)
      throws Exception {
    List<Callable<Launcher.Running>> starts = new ArrayList<>();
    for (int number : numbers) {
      starts.add(() -> startNode(directory, "node-" + number, number, nodes, more));
    }
    return new ReleasedRegion(runConcurrently(starts));
  }

  private static Launcher.Running startNode(
      Path directory,
      String subdirectory,
      int number,
      SortedMap<Integer, MemberSettings.Peer> nodes,
      String... more)
      throws Exception {
    List<String> flags = new ArrayList<>(List.of("node=" + number, SettingsFixture.nodes(nodes)));
    if (Files.exists(directory.resolve(ARCHIVE))) {
      flags.add("archive=file:" + directory.resolve(ARCHIVE));
    }
    // The sample was written in another directory.
    Path place = directory.resolve(subdirectory).resolve("place");
    if (Files.exists(place)) {
      flags.add("previous-archive=" + Files.readString(place).strip().split(" ", 2)[1]);
    }
    flags.addAll(List.of(more));
    return start(SettingsFixture.of(directory.resolve(subdirectory), flags.toArray(String[]::new)));
  }

  static SortedMap<Integer, MemberSettings.Peer> nodes() {
    SortedMap<Integer, MemberSettings.Peer> nodes = new TreeMap<>();
    for (int number = 1; number <= NODES; number++) {
      String zone = Character.toString('a' + number - 1);
      nodes.put(number, new MemberSettings.Peer(zone, "127.0.0.1", ReservedPort.next()));
    }
    return nodes;
  }

  private static Launcher.Running start(Settings settings) throws Exception {
    Thread operator = Thread.startVirtualThread(() -> confirmMove(settings.dataDirectory()));
    try {
      return new NodeLauncher().start(settings, _ -> {});
    } finally {
      operator.interrupt();
    }
  }

  /// Runs `evenkeel fork --moved` whenever a node asks for it, because the samples were written in
  /// other directories.
  private static void confirmMove(Path data) {
    try {
      while (true) {
        if (Files.exists(data.resolve(ForkNotice.FILE))) {
          Files.writeString(data.resolve(ForkNotice.REQUEST_FILE), ForkNotice.Way.MOVED.name());
        }
        Thread.sleep(250);
      }
    } catch (IOException | InterruptedException _) {
      // The start has ended, or reports the problem itself.
    }
  }

  private static <T> List<T> runConcurrently(List<Callable<T>> tasks) throws Exception {
    List<T> results = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<T> each : threads.invokeAll(tasks)) {
        results.add(each.get());
      }
    }
    return results;
  }

  /// Stops the nodes concurrently. Otherwise the last one would wait to hand leadership to nodes
  /// that are gone. Returns the processes of both. Clients connect to this one's.
  ReleasedRegion with(ReleasedRegion others) {
    return new ReleasedRegion(
        Stream.concat(processes.stream(), others.processes.stream()).toList());
  }

  @Override
  public void close() {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      processes.forEach(process -> threads.execute(process::close));
    }
  }
}
