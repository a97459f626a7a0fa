package dev.evenkeel.node.wiring;

import dev.evenkeel.config.MemberSettings;
import dev.evenkeel.config.MonitoringSettings;
import dev.evenkeel.config.Settings;
import dev.evenkeel.control.alarm.BudgetRules;
import dev.evenkeel.control.alarm.OperationalRules;
import dev.evenkeel.control.fleet.RegionFleet;
import dev.evenkeel.control.jobs.CrashPauses;
import dev.evenkeel.control.memory.HeapAlarm;
import dev.evenkeel.control.monitor.Monitoring;
import dev.evenkeel.control.monitor.MonitoringOptions;
import dev.evenkeel.data.monitoring.AlarmKind;
import dev.evenkeel.data.monitoring.AlarmReceiver;
import dev.evenkeel.data.monitoring.AlarmReceivers;
import dev.evenkeel.data.monitoring.ClientEndpoint;
import dev.evenkeel.data.monitoring.Symptom;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.frontend.api.capacity.TableAdmission;
import dev.evenkeel.frontend.auth.AccessKeys;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.runtime.EndpointTls;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.platform.telemetry.LogThreshold;
import dev.evenkeel.platform.telemetry.Logs;
import dev.evenkeel.platform.telemetry.Repeats;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.tools.canary.Canary;
import dev.evenkeel.tools.canary.WarmUp;
import dev.evenkeel.tools.client.Credentials;
import dev.evenkeel.tools.client.HttpTransport;
import dev.evenkeel.tools.client.Target;
import dev.evenkeel.tools.client.Transport;
import dev.evenkeel.tools.client.Trust;
import dev.evenkeel.tools.push.Alertmanager;
import dev.evenkeel.tools.push.OtlpExporter;
import dev.evenkeel.tools.push.SpanExporter;
import dev.evenkeel.tools.push.Webhook;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Connects [Monitoring] to the real process: its endpoint, certificates, disk, canary and
/// receivers.
///
/// @param address the address that the client endpoint listens on
/// @param tls null without TLS
public record MonitoringWiring(
    Settings settings,
    RealEnvironment environment,
    InetSocketAddress address,
    @Nullable EndpointTls tls) {
  private static final Duration EXPORT_INTERVAL = Duration.ofSeconds(30);
  private static final int FREE_PERCENT_MIN = 10;

  public static Supplier<AlarmReceivers> receivers(LiveSettings live) {
    String region = live.atStartup().region();
    return receivers(live, url -> new Webhook(url, region), url -> new Alertmanager(url, region));
  }

  /// Returns the receivers of alarms, which a process needs before it has opened the [Database].
  public static Supplier<AlarmReceivers> receivers(
      LiveSettings live,
      Function<URI, AlarmReceiver> webhookAt,
      Function<URI, AlarmReceiver> alertmanagerAt) {
    return () -> {
      @Nullable URI webhook = live.find(MonitoringSettings.ALARM_WEBHOOK);
      return new AlarmReceivers(
          webhook == null ? null : webhookAt.apply(webhook),
          live.get(MonitoringSettings.ALERTMANAGER).stream().map(alertmanagerAt).toList());
    };
  }

  public static Supplier<MonitoringOptions> options(
      LiveSettings live, Supplier<AlarmReceivers> receivers, LogThreshold threshold) {
    return () ->
        new MonitoringOptions(
            new BudgetRules(
                live.get(MonitoringSettings.AVAILABILITY_TARGET),
                live.get(MonitoringSettings.LATENCY_TARGET)),
            live.get(MonitoringSettings.AVAILABILITY_DAYS),
            live.get(MonitoringSettings.METRICS_TABLES_MAX),
            !live.get(MonitoringSettings.NO_MITIGATION),
            receivers,
            threshold);
  }

  /// Registers the gauges of the memory pools.
  static void registerGauges(Environment environment, Telemetry telemetry) {
    environment
        .memory()
        .forEach((name, pool) -> {
          telemetry.gauge(
              "memory.reserved.bytes",
              "Memory that is reserved in a part of the heap.",
              pool::reservedBytes,
              "pool",
              name);
          telemetry.gauge(
              "memory.capacity.bytes",
              "The limit of a part of the heap.",
              pool::capacity,
              "pool",
              name);
        });
  }

  /// Returns null if no collector is configured.
  public static @Nullable OtlpExporter exporter(Settings settings, int node) {
    @Nullable URI collector = settings.find(MonitoringSettings.OTLP_ENDPOINT);
    List<String> resource =
        List.of(
            "service.name",
            "evenkeel",
            "service.instance.id",
            settings.region() + "-" + node,
            "cloud.region",
            settings.region());
    return collector == null ? null : new OtlpExporter(collector, resource, Instant.now());
  }

  public void start(Database database, TaskRunner runner, Telemetry telemetry) {
    Monitoring monitoring = database.monitoring();
    int node = NodeIdentity.node(database.nodes().self());
    monitoring.announce(() -> new ClientEndpoint(node, url(), isShared(), certificate()));
    monitoring.watch(runner);
    monitoring.addCheck(this::certificates);
    registerExpiry(telemetry, "clients", () -> tls == null ? null : tls.expiry());
    registerExpiry(telemetry, "nodes", environment::certificateExpiry);
    if (settings.usesDisk()) {
      monitoring.addCheck(process -> diskSpace(process, database.storage().reserve().spareBytes()));
    }

    @Nullable OtlpExporter exporter = exporter(settings, node);
    if (exporter != null) {
      runner.start(
          BackgroundTask.every(
              "otlp-exporter",
              EXPORT_INTERVAL,
              () -> exporter.export(telemetry.metrics(), Instant.now())));
    }
    @Nullable Double share = settings.find(MonitoringSettings.OTLP_TRACES);
    if (exporter != null && share != null) {
      SpanExporter spans = new SpanExporter(exporter, share, telemetry);
      monitoring.requests().sendSpansTo(spans);
      runner.start(BackgroundTask.every("trace-exporter", SpanExporter.INTERVAL, spans::export));
    }
    runner.start(
        BackgroundTask.every(
            "log-summaries",
            Repeats.QUIET,
            () -> Logs.summarize(environment.clock().wallMillis())));
    if (tls != null) {
      runner.start(
          BackgroundTask.every("certificate-reloader", EndpointTls.POLL_INTERVAL, tls::poll));
    }
  }

  /// @param expiry supplies null if the connections do not use TLS
  private static void registerExpiry(
      Telemetry telemetry, String connections, Supplier<@Nullable Instant> expiry) {
    telemetry.gauge(
        "certificate.remaining.seconds",
        "Time until the first certificate expires, or +Inf without TLS.",
        () -> {
          @Nullable Instant end = expiry.get();
          return end == null
              ? Double.POSITIVE_INFINITY
              : (double) Duration.between(Instant.now(), end).toSeconds();
        },
        "connections",
        connections);
  }

  /// Starts the task that runs the zone's canary while it is this node's turn.
  ///
  /// @return stops the task
  public AutoCloseable startCanary(
      Monitoring monitoring, AccessKeys keys, Clock time, TaskRunner runner) {
    MemberSettings member = settings.member();
    if (member == null || settings.get(MonitoringSettings.NO_CANARY)) {
      return () -> {};
    }
    Canary canary =
        new Canary(
            canary(Objects.requireNonNull(member.nodes().get(member.number())).zone(), keys, time));
    BackgroundTask task =
        BackgroundTask.every(
            "canary",
            Canary.INTERVAL,
            () -> {
              if (monitoring.runsCanary()) {
                canary.run();
              }
            });
    runner.start(task);
    return task::stop;
  }

  /// Warms up the process, and then marks it as warm.
  ///
  /// @return stops the warm-up
  public AutoCloseable startWarmUp(Database database, AccessKeys keys, Clock time) {
    WarmUp warmUp =
        new WarmUp(
            canary("", keys, time),
            NodeIdentity.node(database.nodes().self()),
            database.monitoring()::requestCanaryLeadership);
    warmUp.start(environment.tasks(), () -> database.nodes().peers().setWarmingUp(false));
    return warmUp;
  }

  /// The canary trusts the certificate that a node announces over the connections between nodes, so
  /// it needs no CA.
  private Canary.Setup canary(String zone, AccessKeys keys, Clock time) {
    Map<String, Trust> trusted = new ConcurrentHashMap<>();
    Transport transport =
        new HttpTransport(endpoint ->
            new Target(
                URI.create(endpoint.url()),
                settings.region(),
                keys.list().stream()
                    .filter(key -> key.grant() == null)
                    .findFirst()
                    .or(() -> keys.clusterSecrets().stream().findFirst())
                    .map(key -> new Credentials(key.id(), key.secret(), null))
                    .orElse(null),
                trusted.computeIfAbsent(
                    endpoint.certificate().isEmpty() ? authorityVersion() : endpoint.certificate(),
                    _ -> trust(endpoint.certificate())),
                () -> Instant.ofEpochMilli(time.wallMillis())));
    return new Canary.Setup(
        "zone-" + zone,
        zone,
        UUID.randomUUID().toString(),
        () ->
            Stream.concat(
                    Stream.of(new Transport.Endpoint(url(), certificate())),
                    settings.get(MonitoringSettings.LOAD_BALANCER).stream()
                        .map(url -> new Transport.Endpoint(url.toString(), "")))
                .toList(),
        transport,
        time,
        probe -> environment.tasks().fork("canary-probe", probe));
  }

  /// Returns a string that changes when the nodes' CA file is replaced.
  private String authorityVersion() {
    MemberSettings.@Nullable Tls nodes = Objects.requireNonNull(settings.member()).tls();
    return nodes == null ? "" : Long.toString(nodes.authority().toFile().lastModified());
  }

  /// A load balancer announces no certificate. Its issuer may be the CA of the nodes.
  private Trust trust(String certificate) {
    if (!certificate.isEmpty()) {
      return Trust.pinned(certificate);
    }
    MemberSettings.@Nullable Tls nodes = Objects.requireNonNull(settings.member()).tls();
    try {
      return nodes == null
          ? Trust.withPublic(System.getenv())
          : Trust.withPublic(System.getenv(), nodes.authority());
    } catch (IOException _) {
      // The probes will fail if the endpoint needs the bundle.
      return Trust.DEFAULT;
    }
  }

  private String certificate() {
    return tls == null ? "" : tls.certificateHash();
  }

  /// Returns the host at which other nodes connect to this one; empty if there is none.
  private String peerHost() {
    MemberSettings member = settings.member();
    return member == null ? "" : Objects.requireNonNull(member.nodes().get(member.number())).host();
  }

  private String host() {
    if (address.getAddress().isAnyLocalAddress()) {
      return peerHost().isEmpty() ? "127.0.0.1" : peerHost();
    }
    return address.getAddress().getHostAddress();
  }

  private String url() {
    @Nullable URI configured = settings.find(MonitoringSettings.CLIENT_URL);
    if (configured != null) {
      return configured.toString();
    }
    String host = host().contains(":") && !host().startsWith("[") ? "[" + host() + "]" : host();
    return (tls == null ? "http://" : "https://") + host + ":" + address.getPort();
  }

  /// A loopback URL is shared only if the whole cluster is on this machine.
  private boolean isShared() {
    MemberSettings member = settings.member();
    if (member == null
        || settings.find(MonitoringSettings.CLIENT_URL) != null
        || !isLoopback(host())) {
      return true;
    }
    return member.isRouterOnly()
        ? member.joins().stream()
            .map(InetSocketAddress::getHostString)
            .allMatch(MonitoringWiring::isLoopback)
        : isLoopback(peerHost());
  }

  private static boolean isLoopback(String host) {
    return host.matches("localhost|127\\.[0-9.]+|\\[?[0:]+:1]?");
  }

  private List<Symptom> certificates(String process) {
    return Stream.concat(
            environment.expiringCertificates().stream(),
            tls == null ? Stream.empty() : tls.expiring().stream())
        .limit(1)
        .map(warning ->
            new Symptom(
                AlarmKind.CERTIFICATE_EXPIRING,
                process,
                warning,
                "the certificate has not been renewed"))
        .toList();
  }

  private List<Symptom> diskSpace(String process, long spareBytes) {
    try {
      FileStore disk = Files.getFileStore(settings.dataDirectory());
      long percent = 100 * Math.max(0, spareBytes) / Math.max(1, disk.getTotalSpace());
      return percent >= FREE_PERCENT_MIN
          ? List.of()
          : List.of(
              new Symptom(
                  AlarmKind.DISK_SPACE_LOW,
                  process,
                  "the disk of " + process + " has " + percent + "% free space beyond its reserve",
                  "its data has grown, or other files use the disk"));
    } catch (IOException e) {
      return List.of(
          new Symptom(
              AlarmKind.DISK_SPACE_LOW,
              process,
              "the free space of " + process + " is unknown",
              e.toString()));
    }
  }

  /// Starts the part of the monitoring that also runs in simulations.
  static Monitoring startMonitors(
      Foundation base, TableAdmission admission, RegionFleet fleet, OperationalRules rules) {
    Monitoring monitoring =
        new Monitoring(
            new Monitoring.Setup(
                base.environment,
                base.options.telemetry(),
                base.options.monitoring(),
                base.live.follow(MonitoringSettings.SLOW_REQUEST),
                base.options.retention(),
                base.region,
                base.replicas,
                base.router,
                base.system,
                base.startupState.version(),
                base.arns,
                admission.meters(),
                admission.activity(),
                base.isMultiProcess));
    monitoring.addCheck(process -> CrashPauses.symptoms(base.scheduler.crashes(), process));
    monitoring.addCheck(process -> HeapAlarm.symptoms(base.environment, process));
    monitoring.start(base.runner, () -> rules.evaluate(fleet.verdicts().recent()));
    return base.lifecycle.add(monitoring);
  }
}
