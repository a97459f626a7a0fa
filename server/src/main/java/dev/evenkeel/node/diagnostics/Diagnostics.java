package dev.evenkeel.node.diagnostics;

import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.config.MemberSettings;
import dev.evenkeel.config.SecuritySettings;
import dev.evenkeel.config.Settings;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.Authorizer;
import dev.evenkeel.frontend.api.Dispatcher;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Origin;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.auth.AccessKey;
import dev.evenkeel.frontend.auth.AccessKeys;
import dev.evenkeel.frontend.policy.Access;
import dev.evenkeel.frontend.policy.Context;
import dev.evenkeel.frontend.policy.Decision;
import dev.evenkeel.platform.telemetry.Bugs;
import dev.evenkeel.platform.telemetry.RecentLogs;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The parts that this process adds to a support bundle. Thread-safe.
public final class Diagnostics {
  private static final String RECORDING = "recording.jfr";

  private final Settings settings;
  private final Telemetry telemetry;
  private final Zones zones;
  private final AccessKeys keys;

  /// Lets a client detect that a load balancer has chosen another process.
  private final String run = Long.toHexString(ThreadLocalRandom.current().nextLong());

  private final FlightRecording recording = new FlightRecording();

  /// The parts by file name, in the order of collection.
  private final Map<String, Part> parts = new LinkedHashMap<>();

  /// The sources that depend on the caller and on whether the node has started.
  ///
  /// @param status returns the body of `/status`
  /// @param admin calls an admin operation with a request body, and with the caller's permissions
  record Sources(Supplier<String> status, BinaryOperator<String> admin) {}

  private interface Part {
    String read(Sources sources) throws IOException;
  }

  public Diagnostics(Settings settings, Telemetry telemetry, Zones zones, AccessKeys keys) {
    this.settings = settings;
    this.telemetry = telemetry;
    this.zones = zones;
    this.keys = keys;
    parts.put("versions.json", _ -> JvmState.versions() + "\n");
    parts.put("settings.json", _ -> settingsJson());
    parts.put("threads.txt", _ -> JvmState.platformThreads());
    parts.put("all-threads.txt", _ -> JvmState.allThreads());
    parts.put("metrics.txt", _ -> telemetry.scrape());
    parts.put("log.jsonl", _ -> log());
    parts.put("status.json", sources -> redactor().json(sources.status.get()));
    parts.put("alarms.json", responseOf("ListAlarms", "{}"));
    parts.put(
        "slow-requests.json", responseOf("DescribeSlowRequests", "{\"Local\":true,\"Limit\":500}"));
    parts.put("upgrade.json", responseOf("DescribeUpgrade", "{}"));
  }

  /// Returns the dispatcher of a node that is starting. Denials are not audited, because the audit
  /// log is not open yet.
  public Dispatcher whileStarting(Supplier<String> status) {
    Access access = new Access(GetDiagnostics.ACTION, "*", null, Context.EMPTY);
    Consumer<Origin> check =
        origin -> {
          Decision decision = Decision.of(origin.principal(), access);
          if (!decision.isAllowed()) {
            throw ApiException.of(
                ApiException.Kind.ACCESS_DENIED, decision.message(origin.principal(), access));
          }
        };
    return new GetDiagnostics(this, Dispatcher.NONE, status, check, null);
  }

  /// Adds the operation to the dispatcher of a node that has started.
  public Dispatcher addTo(Dispatcher others, Authorizer authorizer, Supplier<String> status) {
    return new GetDiagnostics(
        this,
        others,
        status,
        origin -> authorizer.check(origin, GetDiagnostics.ACTION, Needs::unscoped),
        authorizer.audit());
  }

  /// Identifies this process, and lists its parts and the storage nodes in other processes.
  JsonOut index() {
    @Nullable MemberSettings member = settings.member();
    JsonOut out =
        JsonOut.start()
            .string("run", run)
            .number("node", member == null ? 1 : member.number())
            .bool("multiNode", member != null)
            .strings("parts", List.copyOf(parts.keySet()))
            .array("nodes");
    if (member != null) {
      zones
          .places()
          .forEach((node, place) ->
              out.object().number("node", node).string("address", place.address()).end());
    }
    return out.endArray();
  }

  /// Returns one part. Blocks.
  ///
  /// @param duration the length of a recording
  /// @throws ApiException with a redacted reason if the part is unavailable
  JsonOut part(String name, Duration duration, Sources sources) {
    @Nullable Part part = parts.get(name);
    if (part == null && !name.equals(RECORDING)) {
      throw ApiException.validation("Part must be " + RECORDING + " or one of " + parts.keySet());
    }
    try {
      byte[] content =
          part == null
              ? recording.take(duration)
              : part.read(sources).getBytes(StandardCharsets.UTF_8);
      return JsonOut.start()
          .string("run", run)
          .string("content", Base64.getEncoder().encodeToString(content));
    } catch (IOException | InterruptedException | RuntimeException e) {
      telemetry.bugs().reportIfUnexpected("cannot collect " + name, e);
      // The message of a file system error may be only a path.
      String reason = e instanceof FileSystemException ? e.toString() : Bugs.describe(e);
      throw ApiException.of(ApiException.Kind.SERVICE_UNAVAILABLE, redactor().text(reason));
    }
  }

  private Part responseOf(String operation, String request) {
    return sources -> redactor().json(sources.admin.apply(operation, request));
  }

  private String settingsJson() {
    JsonOut out = JsonOut.start();
    settings
        .shown()
        .forEach((name, setting) ->
            out.object(name)
                .string("value", setting.value())
                .string("source", setting.source())
                .end());
    return out.toText() + "\n";
  }

  private String log() {
    return RecentLogs.PROCESS.lines().stream().map(redactor()::json).collect(Collectors.joining());
  }

  private Redactor redactor() {
    SecuritySettings.Secrets own = settings.secrets();
    return new Redactor(
        Stream.of(
                keys.list().stream().map(AccessKey::secret),
                keys.clusterSecrets().stream().map(AccessKey::secret),
                Stream.ofNullable(own.initialKey()).map(SecuritySettings.InitialKey::secret),
                Stream.ofNullable(own.monitoringKey()).map(SecuritySettings.InitialKey::secret),
                own.ofProxies().stream())
            .flatMap(secrets -> secrets));
  }
}
