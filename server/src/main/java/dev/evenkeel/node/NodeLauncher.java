package dev.evenkeel.node;

import dev.evenkeel.config.ArchiveLocation;
import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.MonitoringSettings;
import dev.evenkeel.config.Settings;
import dev.evenkeel.config.TestSettings;
import dev.evenkeel.frontend.auth.AccessKeys;
import dev.evenkeel.frontend.auth.ArchivedKeys;
import dev.evenkeel.node.directory.DataDirectory;
import dev.evenkeel.node.directory.PendingRestore;
import dev.evenkeel.node.dump.Dump;
import dev.evenkeel.node.offline.NodeRecovery;
import dev.evenkeel.node.offline.Unblocking;
import dev.evenkeel.node.wiring.ArchiveWiring;
import dev.evenkeel.node.wiring.NodeEncryption;
import dev.evenkeel.platform.encryption.AesGcm;
import dev.evenkeel.platform.encryption.KeyCensus;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.task.Lifecycle;
import dev.evenkeel.platform.telemetry.JsonLines;
import dev.evenkeel.platform.telemetry.Logs;
import dev.evenkeel.platform.telemetry.RecentLogs;
import dev.evenkeel.testserver.LocalRegions;
import dev.evenkeel.testserver.ResettableServer;
import dev.evenkeel.tools.cli.server.Launcher;
import dev.evenkeel.tools.cli.server.Survivor;
import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.JdkLoggerFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Starts nodes for the CLI and for tests that run a node in their own process.
public final class NodeLauncher implements Launcher {
  @Override
  public Running start(Settings settings, Consumer<Runnable> stoppable) throws CommandException {
    configureLogs(settings);
    RecentLogs.install();
    AesGcm.warnIfAffected();
    InetAddress address = resolve(settings.bind());
    return settings.get(TestSettings.TEST_CONTROLS)
        ? ResettableServer.open(
            settings, (own, server, stop) -> openNodes(own, address, server, stop), stoppable)
        : openNodes(settings, address, null, stoppable);
  }

  @Override
  public List<String> check(Settings settings) throws CommandException {
    configureLogs(settings);
    return StartCheck.obstacles(settings, resolve(settings.bind()), RealEnvironment.heap());
  }

  private static void configureLogs(Settings settings) {
    Logs.toStandardError(new JsonLines(), settings.get(MonitoringSettings.LOG_LEVEL));
    // Without this, Netty would load SLF4J on every start. SLF4J is present only for the archive's
    // library.
    InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
  }

  private static Running openNodes(
      Settings settings,
      InetAddress address,
      @Nullable ResettableServer resettable,
      Consumer<Runnable> stoppable)
      throws CommandException {
    if (settings.regions().isEmpty()) {
      return RestartingNode.open(settings, address, resettable, stoppable);
    }
    Path root =
        settings.inMemory()
            ? settings.dataDirectory().toAbsolutePath()
            : DataDirectory.requireForRegions(settings.dataDirectory());
    return LocalRegions.open(
        settings,
        root.resolve(DataDirectory.KEYS),
        (region, neighbours, stop) ->
            Node.open(
                settings.ofRegion(region, root.resolve(DataDirectory.REGIONS).resolve(region)),
                address,
                neighbours,
                resettable,
                stop),
        stoppable);
  }

  @Override
  public AccessKeys accessKeys(Settings settings) throws CommandException {
    NodeEncryption encryption = new NodeEncryption(settings);
    var _ = DataDirectory.requireValid(settings.dataDirectory());
    try {
      return encryption.openAccessKeys();
    } catch (IOException e) {
      throw CommandException.failure(String.valueOf(e.getMessage()));
    }
  }

  @Override
  public boolean dump(List<Path> directories, Path output, Consumer<String> report)
      throws CommandException {
    try {
      return Dump.run(directories, output, report);
    } catch (AccessDeniedException e) {
      throw CommandException.failure("permission denied: " + e.getFile());
    } catch (IOException e) {
      throw CommandException.failure("cannot dump to " + output + ": " + e.getMessage());
    }
  }

  @Override
  public void prepareRestore(
      Settings settings, @Nullable Path masterKey, String region, @Nullable Instant at)
      throws CommandException {
    requireArchiveKeys(settings);
    if (settings.usesDisk() && settings.regions().isEmpty()) {
      PendingRestore.request(
          settings.dataDirectory(), region, at, () -> restoreKeys(settings, masterKey));
    } else if (masterKey != null || settings.usesDisk()) {
      restoreKeys(settings, masterKey);
    }
  }

  private static void requireArchiveKeys(Settings settings) throws CommandException {
    try (Lifecycle lifecycle = new Lifecycle()) {
      new NodeEncryption(settings)
          .wrap(Objects.requireNonNull(ArchiveWiring.open(settings, lifecycle)))
          .requireKeys();
    } catch (IOException e) {
      throw CommandException.failure("cannot restore: " + e.getMessage());
    }
  }

  @Override
  public KeyCensus census(Settings settings, Lifecycle lifecycle) throws CommandException {
    @Nullable ObjectStore archive = ArchiveWiring.open(settings, lifecycle);
    if (archive == null
        || (settings.archive() instanceof ArchiveLocation.Directory(var path)
            && !Files.isDirectory(path))) {
      throw CommandException.usage(
          "no archive found; pass --archive, or a node's settings with --config");
    }
    return new KeyCensus(
        archive, lifecycle.add(RealEnvironment.inMemory(0, NodeRecovery::report)).tasks());
  }

  private void restoreKeys(Settings settings, @Nullable Path masterKey) throws CommandException {
    try (Lifecycle lifecycle = new Lifecycle()) {
      ObjectStore archive = Objects.requireNonNull(ArchiveWiring.open(settings, lifecycle));
      ArchivedKeys archived =
          new ArchivedKeys(accessKeys(settings), new NodeEncryption(settings).wrap(archive));
      if (masterKey != null) {
        archived.restore(masterKey);
      }
      archived.restoreOwn();
    } catch (IOException e) {
      throw CommandException.failure("the access keys cannot be restored: " + e.getMessage());
    }
  }

  @Override
  public Survivor survivor(Settings settings, Survivor.Options options)
      throws IOException, CommandException {
    return NodeRecovery.open(settings, options);
  }

  @Override
  public List<String> unblock(Settings settings, Set<Integer> stopped, boolean isConfirmed)
      throws IOException, CommandException {
    return Unblocking.run(settings, stopped, isConfirmed);
  }

  private static InetAddress resolve(String bind) throws CommandException {
    try {
      return InetAddress.getAllByName(bind)[0];
    } catch (UnknownHostException e) {
      throw CommandException.failure("cannot listen on " + bind + ": no such address");
    }
  }
}
