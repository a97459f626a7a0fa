package dev.evenkeel.tools.cli.server;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsReader;
import dev.evenkeel.config.SupervisorSettings;
import dev.evenkeel.tools.cli.shell.CommandContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `evenkeel start`: runs a node until it receives a termination signal.
@Command(
    name = "start",
    description = "Start a node and run it until Ctrl-C or SIGTERM.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    footer = {
      "",
      "Options such as --data-dir can also be set with an environment variable (EVENKEEL_DATA_DIR) or in the configuration file (data-dir=...).",
      "Flags override environment variables, which override the file.",
    })
public class StartCommand implements Callable<Integer> {
  private final Launcher launcher;
  private final CommandContext context;

  @Option(
      names = "--port",
      paramLabel = "N",
      description = "Port for client requests; 0 picks a free port (default: 8000).")
  private @Nullable String port;

  @Option(
      names = "--bind",
      paramLabel = "ADDRESS",
      description =
          "Address to listen on (default: 127.0.0.1). A non-loopback address requires an access key.")
  private @Nullable String bind;

  @Option(
      names = "--data-dir",
      paramLabel = "PATH",
      description = "Data directory; created if it does not exist (default: ./evenkeel-data).")
  private @Nullable String dataDirectory;

  @Option(
      names = "--in-memory",
      description = "Keep all data in memory. It is lost when the process exits.")
  private boolean inMemory;

  @Option(
      names = "--region",
      paramLabel = "NAME",
      description = "Region name used in ARNs and signatures (default: local).")
  private @Nullable String region;

  @Option(
      names = "--zones",
      paramLabel = "N",
      description =
          "Number of zones, 1 or 3. A write is acknowledged once a quorum of zones (2 of 3) has synced it (default: 3, or 1 with --in-memory).")
  private @Nullable String zones;

  @Option(
      names = "--index-wait",
      paramLabel = "MS",
      description =
          "Maximum time that a read of a global secondary index waits for earlier writes; 0 disables waiting (default: 100, or 0 in a multi-node cluster).")
  private @Nullable String indexWait;

  @Option(
      names = "--partitions",
      paramLabel = "N",
      description =
          "Initial number of partitions of a table or global secondary index (default: 1, or 4 in a multi-node cluster or"
              + " with --capacity enforce).")
  private @Nullable String partitions;

  @Option(
      names = "--partition-max",
      paramLabel = "SIZE",
      description = "Split partitions that grow beyond this size; 0 for no limit (default: 10GB).")
  private @Nullable String partitionMax;

  @Option(
      names = "--capacity",
      paramLabel = "MODE",
      description =
          "enforce: throttle requests that exceed a table's throughput. count: only measure"
              + " consumed capacity (default: enforce in new multi-node clusters, otherwise count).")
  private @Nullable String capacity;

  @Option(
      names = "--copy-max",
      paramLabel = "SIZE",
      description =
          "Maximum bytes per second that a node fetches to rebuild replicas (default: 4MB per CPU).")
  private @Nullable String copyMax;

  @Option(
      names = "--archive",
      paramLabel = "LOCATION",
      description =
          "Archive for backups: file:/path or s3://bucket/prefix. All nodes must share it (default: in the data directory, or none in a multi-node cluster).")
  private @Nullable String archive;

  @Option(
      names = "--archive-endpoint",
      paramLabel = "URL",
      description =
          "Endpoint of an S3-compatible archive server, as http://host:port (default: AWS S3).")
  private @Nullable String archiveEndpoint;

  @Option(
      names = "--archive-max",
      paramLabel = "SIZE",
      description =
          "Maximum size of a file: archive (default: a fifth of the disk if it is in the data directory, otherwise unlimited).")
  private @Nullable String archiveMax;

  @Option(
      names = "--archive-backlog-max",
      paramLabel = "SIZE",
      description = "Maximum amount of unarchived log that a node retains (default: 10GB).")
  private @Nullable String archiveBacklogMax;

  @Option(
      names = "--archive-full",
      paramLabel = "POLICY",
      description =
          "What to do when --archive-backlog-max is exceeded. leave-gap: skip part of the log, so some points in time cannot be restored. refuse-writes: reject writes until the archive catches up (default: leave-gap).")
  private @Nullable String archiveFull;

  @Option(
      names = "--archive-compared",
      paramLabel = "DAYS",
      description =
          "Days between verifications of the archive against the stored data; 0 disables them (default: 7).")
  private @Nullable String archiveCompared;

  @Option(
      names = "--cert",
      paramLabel = "FILE",
      description = "TLS certificate (PEM) for client connections.")
  private @Nullable String certificate;

  @Option(
      names = "--key",
      paramLabel = "FILE",
      description = "Unencrypted private key (PEM) for --cert (default: the certificate file).")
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
      description =
          "Run as node N of a multi-node cluster. Each node needs its own data directory.")
  private @Nullable String node;

  @Option(
      names = "--nodes",
      paramLabel = "LIST",
      description =
          "Bootstrap a cluster of these nodes: a comma-separated list of number=zone@host:port, with the addresses for traffic between nodes.")
  private @Nullable String nodes;

  @Option(
      names = "--join",
      paramLabel = "LIST",
      description =
          "Join an existing cluster instead of using --nodes: a comma-separated list of host:port of some of its nodes.")
  private @Nullable String join;

  @Option(names = "--zone", paramLabel = "NAME", description = "With --join: this node's zone.")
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
          "With --join: this node's roles. Use 'router' for a node that only routes requests and stores no data (default: router,storage,memds,admission).")
  private @Nullable String roles;

  @Option(
      names = "--node-cert",
      paramLabel = "FILE",
      description =
          "TLS certificate (PEM) for connections between nodes, issued for the name node-N.")
  private @Nullable String nodeCert;

  @Option(
      names = "--node-key",
      paramLabel = "FILE",
      description = "Unencrypted private key (PEM) for --node-cert.")
  private @Nullable String nodeKey;

  @Option(
      names = "--node-ca",
      paramLabel = "FILE",
      description = "Certificate (PEM) of the CA that issued all node certificates.")
  private @Nullable String nodeCa;

  @Option(
      names = "--ready-file",
      paramLabel = "FILE",
      description =
          "Write the endpoint to this file when the server is ready. The file is removed on shutdown.")
  private @Nullable String readyFile;

  @Option(
      names = "--exit-with-parent",
      description = "Stop when the parent process exits or is killed.")
  private boolean exitWithParent;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "Configuration file (default: ./evenkeel.properties if it exists).")
  private @Nullable String config;

  public StartCommand(Launcher launcher, CommandContext context) {
    this.launcher = launcher;
    this.context = context;
  }

  /// An action that runs on a started node before it is announced as ready.
  interface FirstStep {
    /// @return the text to print
    String run(Launcher.Running node) throws CommandException;
  }

  /// Returns the action to run after startup. Called before the node starts.
  FirstStep firstStep(Settings settings) throws CommandException {
    return _ -> "";
  }

  @Override
  public final Integer call() throws CommandException, InterruptedException {
    SettingsReader reader = new SettingsReader(flags(), context.variables());
    Settings settings = reader.read();
    SupervisorSettings supervision = reader.supervision();
    ShutdownHook shutdown = ShutdownHook.onSignal(context.err());
    if (supervision.exitsWithParent()) {
      exitWhenParentExits();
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

  private int run(Settings settings, ShutdownHook shutdown, @Nullable ReadyFile ready)
      throws CommandException, InterruptedException {
    Launcher.Running node = start(settings, shutdown, ready);
    if (ready != null) {
      ready.write(Banner.endpoint(node));
    }
    context.out().print(Banner.of(settings, node));
    context.out().flush();
    Optional<String> failure = node.await();
    if (failure.isPresent()) {
      shutdown.disarm();
      throw CommandException.failure("stopped: " + failure.get());
    }
    return ExitCodes.OK;
  }

  private void exitWhenParentExits() throws CommandException {
    ParentProcess parent =
        ParentProcess.find(context.variables())
            .orElseThrow(() ->
                CommandException.failure("not starting: the parent process has already exited"));
    parent.onExit(() -> {
      context.err().println("evenkeel: stopping because the parent process has exited");
      Runtime.getRuntime().exit(ExitCodes.OK);
    });
  }

  private Launcher.Running start(
      Settings settings, ShutdownHook shutdown, @Nullable ReadyFile ready) throws CommandException {
    boolean started = false;
    try {
      FirstStep first = firstStep(settings);
      Launcher.Running node =
          launcher.start(
              settings, stop -> shutdown.arm(ready == null ? stop : ready.removingBefore(stop)));
      runFirstStep(first, node);
      started = true;
      return node;
    } finally {
      if (!started) {
        shutdown.disarm();
      }
    }
  }

  private void runFirstStep(FirstStep first, Launcher.Running node) throws CommandException {
    try {
      context.out().print(first.run(node));
    } catch (CommandException e) {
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
