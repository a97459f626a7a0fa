package dev.evenkeel.config;

import static dev.evenkeel.config.SettingKey.list;
import static dev.evenkeel.config.SettingKey.optional;
import static dev.evenkeel.config.SettingKey.toggle;
import static dev.evenkeel.config.SettingKey.value;

import dev.evenkeel.platform.telemetry.LogLevel;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/// The settings for availability, canaries, alarms and telemetry.
public final class MonitoringSettings {
  /// A transaction that arrives at another site than its leaders' takes this many round trips.
  private static final int REQUEST_ROUND_TRIPS = 8;

  static final SettingTopic TOPIC = new SettingTopic("Monitoring");

  public static final SettingKey<URI> ALARM_WEBHOOK =
      TOPIC.everyday(
          optional("alarm-webhook", "URL", SettingValue::url).storedByCluster(),
          "Post each alarm to this URL as JSON.");

  public static final SettingKey<LogLevel> LOG_LEVEL =
      TOPIC.everyday(
          value("log-level", "LEVEL", "info", MonitoringSettings::level),
          "Lowest severity to log: error, warn, info or debug (default: {default}).");

  public static final SettingKey<List<URI>> ALERTMANAGER =
      TOPIC.add(
          list("alertmanager", "URL", list -> list.each(SettingValue::url)).storedByCluster(),
          "Send alarms to these Prometheus Alertmanager instances (comma-separated).");

  public static final SettingKey<Double> AVAILABILITY_TARGET =
      TOPIC.add(
          value("availability-target", "PERCENT", "99.99", MonitoringSettings::target)
              .storedByCluster(),
          "Percentage of requests that should succeed; sets the error budget (default: {default}).");

  public static final SettingKey<Duration> AVAILABILITY_DAYS =
      TOPIC.add(
          value("availability-days", "N", "35", value -> Duration.ofDays(value.integer(400)))
              .storedByCluster(),
          "Days of availability history to keep; 0 stores none (default: {default}).");

  public static final SettingKey<Duration> LATENCY_TARGET =
      TOPIC.add(
          value("latency-target", "TIME", "500ms", MonitoringSettings::latency).storedByCluster(),
          "Latency that 99 of 100 requests should meet, such as 20ms or 1s (default: {default}).");

  public static final SettingKey<Duration> SLOW_REQUEST =
      TOPIC.add(
          value("slow-request", "TIME", "100ms", SettingValue::latency).storedByCluster(),
          "Keep and log the requests that take this long (default: {default}).");

  public static final SettingKey<Integer> METRICS_TABLES_MAX =
      TOPIC.add(
          value("metrics-tables-max", "N", "100", value -> value.integer(10_000)).compared(),
          "Maximum number of tables with their own label in metrics (default: {default}).");

  public static final SettingKey<URI> OTLP_ENDPOINT =
      TOPIC.add(
          optional("otlp-endpoint", "URL", SettingValue::url).compared(),
          "Also export metrics to this OpenTelemetry collector, by OTLP over HTTP.");

  public static final SettingKey<Double> OTLP_TRACES =
      TOPIC.add(
          optional("otlp-traces", "PERCENT", MonitoringSettings::traced).compared(),
          "Also export traces: those that clients sample, and this share of requests without a decision.");

  public static final SettingKey<List<URI>> LOAD_BALANCER =
      TOPIC.add(
          list("load-balancer", "URL", list -> list.each(SettingValue::endpoint)).compared(),
          "Load balancers (comma-separated) that the cluster's canaries also probe.");

  public static final SettingKey<URI> CLIENT_URL =
      TOPIC.add(
          optional("client-url", "URL", MonitoringSettings::clientUrl),
          "URL at which canaries reach this process (default: derived from --bind and --port).");

  /// Compared, because a canary that stopped without its process would raise `CanarySilent`.
  public static final SettingKey<Boolean> NO_CANARY =
      TOPIC.add(
          toggle("no-canary").compared(),
          "Do not run a canary in each zone of a multi-node cluster.");

  public static final SettingKey<Boolean> NO_MITIGATION =
      TOPIC.add(
          toggle("no-mitigation").storedByCluster(),
          "Do not move leadership away from a node that clients' failures point to.");

  private MonitoringSettings() {}

  static void resolve(SettingsReader reader) throws CommandException {
    if (!reader.isSet(OTLP_ENDPOINT)) {
      reader.reject(" requires --otlp-endpoint", OTLP_TRACES);
    }
    // With the thresholds of a single site, ordinary requests between distant sites would be slow.
    Duration travel = reader.get(NodeSettings.ZONE_ROUND_TRIP).multipliedBy(REQUEST_ROUND_TRIPS);
    reader.setDefault(SLOW_REQUEST, reader.get(SLOW_REQUEST).plus(travel));

    // The travel can also use up the latency target, and a healthy cluster would then miss it. The
    // target is therefore raised until half of the usual one remains for the work itself. It is
    // rounded up to whole seconds, because only some values are valid.
    Duration usual = reader.get(LATENCY_TARGET);
    Duration needed = usual.dividedBy(2).plus(travel);
    if (needed.compareTo(usual) > 0) {
      reader.setDefault(LATENCY_TARGET, Duration.ofSeconds(Math.ceilDiv(needed.toMillis(), 1_000)));
    }
  }

  private static LogLevel level(SettingValue value) throws CommandException {
    String text = value.matching("(?i)error|warn|info|debug", "error, warn, info or debug");
    return LogLevel.valueOf(text.toUpperCase(Locale.ROOT));
  }

  /// Parses a percentage such as `99.99`, `99,99` or `99.99%`, and returns it as a share.
  private static double target(SettingValue value) throws CommandException {
    return share(
        value.matching("[5-9][0-9]([.,][0-9]{1,4})? ?%?", "a percentage from 50 to 99.9999"));
  }

  private static double traced(SettingValue value) throws CommandException {
    return share(
        value.matching("(100|[0-9]{1,2}([.,][0-9]{1,4})?) ?%?", "a percentage from 0 to 100"));
  }

  private static double share(String percentage) {
    return Double.parseDouble(percentage.replace(',', '.').replace("%", "")) / 100;
  }

  /// The limit must be a bound of the latency histogram.
  private static Duration latency(SettingValue value) throws CommandException {
    value.matching(
        "[125]0{0,2} ?ms|([125]|10) ?s", "one of 1ms, 2ms, 5ms, 10ms, 20ms and so on up to 10s");
    return value.latency();
  }

  /// An IPv6 address before a port needs no brackets, because a Kubernetes manifest inserts a pod's
  /// address without knowing its family.
  private static URI clientUrl(SettingValue url) throws CommandException {
    String unbracketed = "//((?:\\p{XDigit}*:){2,8}\\p{XDigit}*)(:[0-9]+)$";
    return url.part(url.value().strip().replaceFirst(unbracketed, "//[$1]$2")).endpoint();
  }
}
