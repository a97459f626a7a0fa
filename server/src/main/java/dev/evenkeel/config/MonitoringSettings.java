package dev.evenkeel.config;

import dev.evenkeel.platform.telemetry.LogLevel;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The settings for availability, canaries and alarms.
///
/// @param target the share of requests that should succeed, below 1
/// @param latencyTarget the latency that 99 % of requests should meet
/// @param retention how long the availability history is kept; zero to store none
/// @param tableLabelsMax the number of tables that get their own label in metrics
/// @param runsCanary whether a multi-node cluster runs a canary in each zone
/// @param clientUrl the URL at which canaries reach this process, or null to derive it
/// @param loadBalancers further endpoints for the canaries
/// @param mitigates whether leadership is moved away from a node that failures point to
/// @param tracedShare the share of requests to trace if clients do not decide; null to send no
///   traces
/// @param slowRequest a data request that takes this long is slow
public record MonitoringSettings(
    double target,
    Duration latencyTarget,
    Duration retention,
    int tableLabelsMax,
    boolean runsCanary,
    @Nullable URI clientUrl,
    List<URI> loadBalancers,
    boolean mitigates,
    @Nullable URI webhook,
    List<URI> alertmanagers,
    @Nullable URI otlpEndpoint,
    @Nullable Double tracedShare,
    Duration slowRequest,
    LogLevel logLevel) {

  /// Parses a log level in any case.
  public static LogLevel level(SettingValue setting) throws CommandException {
    String text =
        setting.matching("(?i)error|warn|warning|info|debug", "error, warn, info or debug");
    return LogLevel.valueOf(text.toUpperCase(Locale.ROOT).replace("WARNING", "WARN"));
  }

  /// Parses a percentage such as `99.99`, `99,99` or `99.99%`, and returns it as a share.
  static double target(SettingValue setting) throws CommandException {
    return share(
        setting.matching("[5-9][0-9]([.,][0-9]{1,4})? ?%?", "a percentage from 50 to 99.9999"));
  }

  static double traced(SettingValue setting) throws CommandException {
    return share(
        setting.matching("(100|[0-9]{1,2}([.,][0-9]{1,4})?) ?%?", "a percentage from 0 to 100"));
  }

  private static double share(String percentage) {
    return Double.parseDouble(percentage.replace(',', '.').replace("%", "")) / 100;
  }

  /// The limit must be a bound of the latency histogram.
  static Duration latency(SettingValue setting) throws CommandException {
    return time(
        setting.matching(
            "[125]0{0,2} ?ms|([125]|10) ?s",
            "one of 1ms, 2ms, 5ms, 10ms, 20ms and so on up to 10s"));
  }

  static Duration threshold(SettingValue setting) throws CommandException {
    return time(setting.matching("[0-9]{1,6} ?m?s", "a time such as 25ms or 2s"));
  }

  private static Duration time(String text) {
    long number = Long.parseLong(text.replaceAll("\\D", ""));
    return text.endsWith("ms") ? Duration.ofMillis(number) : Duration.ofSeconds(number);
  }

  /// Parses an HTTP URL. The error does not repeat it, because it may contain a secret.
  public static URI url(SettingValue setting) throws CommandException {
    try {
      URI url = new URI(setting.value().strip());
      if (url.getHost() != null
          && url.getPort() <= MemberSettings.PORT_MAX
          && Set.of("http", "https").contains(String.valueOf(url.getScheme()))) {
        return url;
      }
    } catch (URISyntaxException _) {
      // Reported below.
    }
    throw CommandException.usage(
        setting.source() + ": expected a URL that begins with http:// or https://");
  }

  /// Parses the URL of a DynamoDB endpoint.
  public static URI endpoint(SettingValue setting) throws CommandException {
    SettingValue trimmed =
        new SettingValue(setting.source(), setting.value().strip().replaceFirst("/+$", ""));
    trimmed.matching(
        "https?://[^/?#@]+", "a URL without a path, such as https://db.example.com:8000");
    return url(trimmed);
  }

  /// Like [#endpoint], but an IPv6 address before a port needs no brackets. A Kubernetes manifest
  /// inserts a pod's address without knowing its family.
  static URI clientUrl(SettingValue setting) throws CommandException {
    String url =
        setting
            .value()
            .strip()
            .replaceFirst("//((?:\\p{XDigit}*:){2,8}\\p{XDigit}*)(:[0-9]+)$", "//[$1]$2");
    return endpoint(new SettingValue(setting.source(), url));
  }

  /// Returns a parser for a comma-separated list, which may be empty.
  static SettingKey.Parser<List<URI>> list(SettingKey.Parser<URI> element) {
    return setting -> {
      List<URI> urls = new ArrayList<>();
      for (String each : setting.value().split(",", -1)) {
        if (!each.isBlank()) {
          urls.add(element.parse(new SettingValue(setting.source(), each)));
        }
      }
      return urls;
    };
  }
}
