package dev.evenkeel.cli;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `evenkeel start`: runs a node until it is told to stop.
@Command(
    name = "start",
    description = "Runs a node until Ctrl-C or SIGTERM.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    footer = {
      "",
      "Each setting can also come from a variable (--data-dir: EVENKEEL_DATA_DIR) or from the",
      "file (--data-dir: data-dir=...). A flag wins over a variable, a variable over the file.",
    })
class StartCommand implements Callable<Integer> {
  private final Launcher launcher;
  private final Surroundings surroundings;

  @Option(
      names = "--port",
      paramLabel = "N",
      description = "Port; 0 takes a free one (default: 8000).")
  private @Nullable String port;

  @Option(
      names = "--bind",
      paramLabel = "ADDRESS",
      description = "Address to listen on (default: 127.0.0.1). Others need an access key.")
  private @Nullable String bind;

  @Option(
      names = "--data-dir",
      paramLabel = "PATH",
      description = "Where data is kept; created if missing (default: ./evenkeel-data).")
  private @Nullable String dataDirectory;

  @Option(
      names = "--in-memory",
      description = "Keep nothing: all data is gone when the process ends.")
  private boolean inMemory;

  @Option(
      names = "--region",
      paramLabel = "NAME",
      description = "Region of ARNs and signatures (default: local).")
  private @Nullable String region;

  @Option(
      names = "--zones",
      paramLabel = "N",
      description =
          "Zones of the region, 1 or 3; each write is synced in all (default: 3; in memory 1).")
  private @Nullable String zones;

  @Option(
      names = "--index-wait",
      paramLabel = "MS",
      description =
          "How long a read of a global index waits for writes before it; 0: not (default: 100).")
  private @Nullable String indexWait;

  @Option(
      names = "--partitions",
      paramLabel = "N",
      description =
          "Partitions of a new table or global index (default: 1; 4 where nodes are processes, or"
              + " with --capacity enforce).")
  private @Nullable String partitions;

  @Option(
      names = "--partition-max",
      paramLabel = "SIZE",
      description = "A partition that grows larger is split; 0: never (default: 10GB).")
  private @Nullable String partitionMax;

  @Option(
      names = "--capacity",
      paramLabel = "MODE",
      description =
          "enforce: tables are held to their throughput, and clients throttled beyond it. count: it"
              + " is only counted (default: enforce in new regions of several processes, else count).")
  private @Nullable String capacity;

  @Option(
      names = "--copy-max",
      paramLabel = "SIZE",
      description =
          "Bytes a second that a node fetches to rebuild replicas (default: 4MB a processor).")
  private @Nullable String copyMax;

  @Option(
      names = "--archive",
      paramLabel = "PLACE",
      description =
          "Where backups are, file:/path or s3://bucket/prefix; nodes that are processes share it (default: in the data directory; none where nodes are processes).")
  private @Nullable String archive;

  @Option(
      names = "--archive-endpoint",
      paramLabel = "URL",
      description = "Server of the archive's bucket, if it is not AWS's: http://host:port.")
  private @Nullable String archiveEndpoint;

  @Option(
      names = "--archive-max",
      paramLabel = "SIZE",
      description =
          "What an archive in a folder may take (default: a fifth of the disk in the data directory, else anything).")
  private @Nullable String archiveMax;

  @Option(
      names = "--archive-backlog-max",
      paramLabel = "SIZE",
      description = "Log that a node keeps while the archive lacks it (default: 10GB).")
  private @Nullable String archiveBacklogMax;

  @Option(
      names = "--archive-full",
      paramLabel = "WHAT",
      description =
          "Past that, leave-gap: some times cannot be restored. refuse-writes: clients wait until the archive takes the log (default: leave-gap).")
  private @Nullable String archiveFull;

  @Option(
      names = "--archive-compared",
      paramLabel = "DAYS",
      description = "How often the archive is compared with what is stored; 0: never (default: 7).")
  private @Nullable String archiveCompared;

  @Option(
      names = "--cert",
      paramLabel = "FILE",
      description = "Certificate (PEM) for TLS between server and clients.")
  private @Nullable String certificate;

  @Option(
      names = "--key",
      paramLabel = "FILE",
      description = "Its key (PEM), without a password (default: in the same file).")
  private @Nullable String key;

  @Option(
      names = "--cors-origin",
      paramLabel = "ORIGIN",
      description =
          "Allow web pages from these origins (comma-separated, or * for all) to use a server"
              + " without access keys (default: loopback origins only).")
  private @Nullable List<String> corsOrigins;

  @Option(
      names = "--node",
      paramLabel = "N",
      description = "This process is node N of a region; its directory is that node's alone.")
  private @Nullable String node;

  @Option(
      names = "--nodes",
      paramLabel = "LIST",
      description = "All nodes of the region: number=zone@host:port of messages between nodes, …")
  private @Nullable String nodes;

  @Option(
      names = "--join",
      paramLabel = "LIST",
      description =
          "Join a region that is there, in place of --nodes: host:port of some of its nodes, …")
  private @Nullable String join;

  @Option(
      names = "--zone",
      paramLabel = "NAME",
      description = "With --join: the zone that this node is in.")
  private @Nullable String zone;

  @Option(
      names = "--listen",
      paramLabel = "ADDRESS",
      description =
          "Listen for other nodes on this host:port. Required with --join (default: this node's entry in --nodes).")
  private @Nullable String listen;

  @Option(
      names = "--advertise",
      paramLabel = "ADDRESS",
      description = "With --join: the host:port that other nodes connect to (default: --listen).")
  private @Nullable String advertise;

  @Option(
      names = "--roles",
      paramLabel = "LIST",
      description =
          "With --join: 'router' leads requests to others and keeps no data (default: router,storage,memds,admission).")
  private @Nullable String roles;

  @Option(
      names = "--node-cert",
      paramLabel = "FILE",
      description = "Certificate (PEM) for TLS between nodes; names node-N.")
  private @Nullable String nodeCert;

  @Option(
      names = "--node-key",
      paramLabel = "FILE",
      description = "Its key (PEM), without a password.")
  private @Nullable String nodeKey;

  @Option(
      names = "--node-ca",
      paramLabel = "FILE",
      description = "The authority that issued all nodes' certificates.")
  private @Nullable String nodeCa;

  @Option(
      names = "--ready-file",
      paramLabel = "FILE",
      description = "Write the endpoint there once requests are served; gone when the server is.")
  private @Nullable String readyFile;

  @Option(
      names = "--exit-with-parent",
      description = "Stop when the process that started this one has ended, whatever way.")
  private boolean exitWithParent;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "Properties file (default: ./evenkeel.properties if it exists).")
  private @Nullable String config;

  StartCommand(Launcher launcher, Surroundings surroundings) {
    this.launcher = launcher;
    this.surroundings = surroundings;
  }

  /// What is done with a node before anybody is told that it is there.
  interface FirstStep {
    /// @return what is said of it
    String take(Launcher.Running node) throws Refusal;
  }

  /// Asked for before the node starts.
  FirstStep firstStep(Settings settings) throws Refusal {
    return _ -> "";
  }

  @Override
  public final Integer call() throws Refusal, InterruptedException {
    SettingsReader reader = new SettingsReader(flags(), surroundings.variables());
    Settings settings = reader.read();
    Supervision supervision = reader.supervision();
    Shutdown shutdown = Shutdown.onSignal(surroundings.err());
    if (supervision.exitsWithParent()) {
      exitWithStarter();
    }
    @Nullable ReadyFile ready =
        supervision.readyFile() == null ? null : ReadyFile.prepare(supervision.readyFile());
    try {
      return run(settings, shutdown, ready);
    } finally {
      if (ready != null) {
        ready.remove();
      }
    }
  }

  private int run(Settings settings, Shutdown shutdown, @Nullable ReadyFile ready)
      throws Refusal, InterruptedException {
    Launcher.Running node = start(settings, shutdown, ready);
    if (ready != null) {
      ready.write(Banner.endpoint(node));
    }
    surroundings.out().print(Banner.of(settings, node));
    surroundings.out().flush();
    Optional<String> failure = node.await();
    if (failure.isPresent()) {
      shutdown.disarm();
      throw Refusal.because("stopped: " + failure.get());
    }
    return ExitCodes.DONE;
  }

  private void exitWithStarter() throws Refusal {
    Starter starter =
        Starter.find(surroundings.variables())
            .orElseThrow(
                () -> Refusal.because("not started: the process that asked for it has ended"));
    starter.whenGone(() -> {
      surroundings.err().println("evenkeel: stops, since the process that started it has ended");
      Runtime.getRuntime().exit(ExitCodes.DONE);
    });
  }

  private Launcher.Running start(Settings settings, Shutdown shutdown, @Nullable ReadyFile ready)
      throws Refusal {
    boolean started = false;
    try {
      FirstStep first = firstStep(settings);
      Launcher.Running node =
          launcher.start(settings, stop -> shutdown.arm(ready == null ? stop : ready.until(stop)));
      take(first, node);
      started = true;
      return node;
    } finally {
      if (!started) {
        shutdown.disarm();
      }
    }
  }

  private void take(FirstStep first, Launcher.Running node) throws Refusal {
    try {
      surroundings.out().print(first.take(node));
    } catch (Refusal e) {
      node.close();
      throw e;
    }
  }

  private Map<String, String> flags() {
    Map<String, String> flags = new LinkedHashMap<>();
    put(flags, SettingsReader.PORT, port);
    put(flags, SettingsReader.BIND, bind);
    put(flags, SettingsReader.DATA_DIR, dataDirectory);
    put(flags, SettingsReader.IN_MEMORY, inMemory ? "true" : null);
    put(flags, SettingsReader.REGION, region);
    put(flags, SettingsReader.ZONES, zones);
    put(flags, SettingsReader.INDEX_WAIT, indexWait);
    put(flags, SettingsReader.PARTITIONS, partitions);
    put(flags, SettingsReader.PARTITION_MAX, partitionMax);
    put(flags, SettingsReader.COPY_MAX, copyMax);
    put(flags, SettingsReader.CAPACITY, capacity);
    put(flags, SettingsReader.ARCHIVE, archive);
    put(flags, SettingsReader.ARCHIVE_ENDPOINT, archiveEndpoint);
    put(flags, SettingsReader.ARCHIVE_MAX, archiveMax);
    put(flags, SettingsReader.ARCHIVE_BACKLOG_MAX, archiveBacklogMax);
    put(flags, SettingsReader.ARCHIVE_FULL, archiveFull);
    put(flags, SettingsReader.ARCHIVE_COMPARED, archiveCompared);
    put(flags, SettingsReader.CERT, certificate);
    put(flags, SettingsReader.KEY, key);
    put(
        flags,
        SettingsReader.CORS_ORIGIN,
        corsOrigins == null ? null : String.join(",", corsOrigins));
    put(flags, SettingsReader.NODE, node);
    put(flags, SettingsReader.NODES, nodes);
    put(flags, SettingsReader.JOIN, join);
    put(flags, SettingsReader.ZONE, zone);
    put(flags, SettingsReader.LISTEN, listen);
    put(flags, SettingsReader.ADVERTISE, advertise);
    put(flags, SettingsReader.ROLES, roles);
    put(flags, SettingsReader.NODE_CERT, nodeCert);
    put(flags, SettingsReader.NODE_KEY, nodeKey);
    put(flags, SettingsReader.NODE_CA, nodeCa);
    put(flags, SettingsReader.READY_FILE, readyFile);
    put(flags, SettingsReader.EXIT_WITH_PARENT, exitWithParent ? "true" : null);
    put(flags, SettingsReader.CONFIG, config);
    return flags;
  }

  private static void put(Map<String, String> flags, String name, @Nullable String value) {
    if (value != null) {
      flags.put(name, value);
    }
  }
}
