package dev.evenkeel.node.wiring;

import dev.evenkeel.cluster.catalogue.IamStore;
import dev.evenkeel.cluster.catalogue.Room;
import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.SecuritySettings;
import dev.evenkeel.config.Settings;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.frontend.api.Arns;
import dev.evenkeel.frontend.api.AuditLog;
import dev.evenkeel.frontend.api.Authorizer;
import dev.evenkeel.frontend.auth.AccessKeys;
import dev.evenkeel.frontend.auth.Issuer;
import dev.evenkeel.frontend.iam.Iam;
import dev.evenkeel.node.topology.Topology;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.runtime.RotatingLog;
import dev.evenkeel.platform.telemetry.Field;
import dev.evenkeel.platform.telemetry.RecentLogs;
import dev.evenkeel.testserver.LocalRegions;
import dev.evenkeel.tools.client.Connections;
import dev.evenkeel.tools.client.Trust;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Connects access control to a node's files and to the network.
public final class AccessWiring {
  private static final System.Logger LOGGER = System.getLogger(AccessWiring.class.getName());
  private static final long AUDIT_BYTES_MAX = 32 << 20;
  private static final int AUDIT_FILES_KEPT = 9;
  private static final Duration FETCH_TIMEOUT = Duration.ofSeconds(5);
  private static final int FETCH_BYTES_MAX = 256 << 10;

  private AccessWiring() {}

  /// @param secrets stores the cluster secrets; see [Issuer]
  public static Iam.Options options(
      Settings settings,
      Path directory,
      AccessKeys keys,
      AccessKeys secrets,
      Topology topology,
      @Nullable LocalRegions neighbours)
      throws CommandException {
    return new Iam.Options(
        keys,
        new Issuer(secrets, settings.isRouterOnly() ? null : topology::keysChanged),
        AccessWiring::fetch,
        auditLog(settings, directory),
        () -> neighbours == null ? Optional.empty() : neighbours.homeIam(settings.region()));
  }

  private static @Nullable Consumer<String> auditLog(Settings settings, Path directory)
      throws CommandException {
    Path place =
        Objects.requireNonNullElse(
            settings.find(SecuritySettings.AUDIT_LOG),
            settings.usesDisk()
                ? directory.resolve("audit.log")
                : Path.of(settings.isRouterOnly() ? "stderr" : "off"));
    return sink(place);
  }

  private static @Nullable Consumer<String> sink(Path place) throws CommandException {
    return switch (place.toString()) {
      case "off" -> null;
      case "stderr" -> System.err::println;
      default -> auditFile(place.toAbsolutePath());
    };
  }

  /// Fails if the setting names a file that cannot be written.
  public static void checkAuditLog(Path place) throws CommandException {
    var _ = sink(place);
  }

  private static Consumer<String> auditFile(Path file) throws CommandException {
    if (Files.isDirectory(file)
        || !Files.isWritable(
            Files.exists(file) ? file : Objects.requireNonNull(file.getParent()))) {
      throw CommandException.failure(
          "cannot write the audit log " + file + "; choose another file with --audit-log");
    }
    RotatingLog log = new RotatingLog(file, AUDIT_BYTES_MAX, AUDIT_FILES_KEPT);
    return line -> {
      try {
        log.append(line);
      } catch (IOException e) {
        LOGGER.log(
            System.Logger.Level.WARNING,
            "cannot write the audit log",
            Field.of("reason", e),
            Field.of("entry", new RecentLogs.Confidential(line)));
      }
    };
  }

  private static String fetch(URI url) throws IOException {
    HttpURLConnection connection =
        Connections.open(url, Trust.withPublic(System.getenv()), FETCH_TIMEOUT);
    try {
      if (connection.getResponseCode() != HttpURLConnection.HTTP_OK) {
        throw new IOException(
            url
                + " returned HTTP "
                + connection.getResponseCode()
                + "; if it needs credentials, run 'evenkeel policy oidc-keys'");
      }
      return new String(
          connection.getInputStream().readNBytes(FETCH_BYTES_MAX), StandardCharsets.UTF_8);
    } finally {
      connection.disconnect();
    }
  }

  static Iam iam(
      Environment environment,
      RegionView region,
      Database.Options options,
      IamStore identities,
      Room room) {
    Clock time = region.peers().agreedTime();
    Authorizer authorizer =
        new Authorizer(
            region.catalogue(),
            new Arns(options.region()),
            time,
            new AuditLog(environment, options.iam().audit()),
            () -> options.iam().home().get().map(Iam::authorizer),
            environment.memory().heap().cache());
    return new Iam(
        environment, time, options.iam(), identities, authorizer, room, Wiring::unexpected);
  }
}
