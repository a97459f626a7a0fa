package dev.evenkeel.conformance.released;

import dev.evenkeel.config.MemberSettings;
import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.node.NodeLauncher;
import dev.evenkeel.platform.runtime.ReservedPort;
import dev.evenkeel.tools.cli.server.Launcher;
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
import org.jspecify.annotations.Nullable;

/// A cluster that runs the current version on data written by a released version.
record ReleasedRegion(List<Launcher.Running> processes) implements AutoCloseable {
  /// The name of the archive's directory, which is in or next to the data directories.
  static final String ARCHIVE = "archive";

  private static final int NODES = 3;

  static ReleasedRegion start(Form form, Path directory) throws Exception {
    return new ReleasedRegion(
        switch (form) {
          case REGION, KILLED, DERIVED -> List.of(start(settings(directory, false, 3)));
          case SINGLE -> List.of(start(settings(directory, false, 1)));
          case KEYS -> List.of(start(settings(directory, true, 1)));
          case NODES -> startNodes(directory);
          case ENCRYPTED ->
              List.of(
                  start(
                      SettingsFixture.of(
                          directory.resolve("data"),
                          "archive=file:" + directory.resolve(ARCHIVE),
                          "encryption-keys=" + directory.resolve("archive.keys"))));
          case REGIONS ->
              List.of(start(SettingsFixture.of(directory, "regions=us-east-1,eu-west-1")));
        });
  }

  /// Starts a single process with a setting, given as `NAME=VALUE`.
  static ReleasedRegion startWith(Path directory, String setting) throws Exception {
    return new ReleasedRegion(List.of(start(SettingsFixture.of(directory, setting))));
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

  /// Starts the nodes concurrently, because each blocks until the cluster is up.
  private static List<Launcher.Running> startNodes(Path directory) throws Exception {
    SortedMap<Integer, MemberSettings.Peer> nodes = nodes();
    List<Callable<Launcher.Running>> starts = new ArrayList<>();
    for (int number : nodes.keySet()) {
      Path home = directory.resolve("node-" + number);
      List<String> flags = new ArrayList<>(List.of("node=" + number, SettingsFixture.nodes(nodes)));
      if (Files.exists(directory.resolve(ARCHIVE))) {
        flags.add("archive=file:" + directory.resolve(ARCHIVE));
      }
      starts.add(() -> start(SettingsFixture.of(home, flags.toArray(String[]::new))));
    }
    return runConcurrently(starts);
  }

  private static SortedMap<Integer, MemberSettings.Peer> nodes() {
    SortedMap<Integer, MemberSettings.Peer> nodes = new TreeMap<>();
    for (int number = 1; number <= NODES; number++) {
      String zone = Character.toString('a' + number - 1);
      nodes.put(number, new MemberSettings.Peer(zone, "127.0.0.1", ReservedPort.next()));
    }
    return nodes;
  }

  private static Settings settings(Path directory, boolean inMemory, int zones) {
    return SettingsFixture.of(directory, "in-memory=" + inMemory, "zones=" + zones);
  }

  private static Launcher.Running start(Settings settings) throws Exception {
    return new NodeLauncher().start(settings, _ -> {});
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
  /// that are gone.
  @Override
  public void close() {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      processes.forEach(process -> threads.execute(process::close));
    }
  }
}
