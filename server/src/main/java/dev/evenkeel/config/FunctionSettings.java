package dev.evenkeel.config;

import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The functions and services that triggers and Kinesis destinations may call.
///
/// @param urls by function name
/// @param timeout how long a call may take
/// @param concurrency the maximum number of calls that this process makes to one function at once
public record FunctionSettings(
    Map<String, URI> urls,
    Duration timeout,
    int concurrency,
    ServiceSettings kinesis,
    ServiceSettings queues) {
  private static final Pattern ENTRY = Pattern.compile("([\\w-]{1,64}(?::[\\w-]{1,128})?)=(.*)");

  /// Lambda's limit.
  private static final Duration TIMEOUT_MAX = Duration.ofMinutes(15);

  private static final int CONCURRENCY_MAX = 1_000;

  static final SettingKey<Map<String, URI>> URLS =
      new SettingKey<>(
          SettingKey.Kind.LIST,
          "functions",
          "NAME=URL,...",
          "",
          FunctionSettings::urls,
          "Functions that triggers may call: webhooks, or Lambda Invoke URLs that end in /invocations.");

  static final SettingKey<Duration> TIMEOUT =
      new SettingKey<>(
          SettingKey.Kind.VALUE,
          "function-timeout",
          "DURATION",
          "60s",
          FunctionSettings::timeout,
          "Time after which a call to a function counts as failed (default: {default}).");

  static final SettingKey<Integer> CONCURRENCY =
      new SettingKey<>(
          SettingKey.Kind.VALUE,
          "function-concurrency",
          "N",
          "64",
          FunctionSettings::concurrency,
          "Maximum concurrent calls from this process to each function (default: {default}).");

  private static Map<String, URI> urls(SettingValue list) throws CommandException {
    Map<String, URI> urls = new TreeMap<>();
    for (String entry : list.value().split(",", -1)) {
      Matcher parts = ENTRY.matcher(entry.strip());
      if (parts.matches()) {
        URI url = MonitoringSettings.url(new SettingValue(list.source(), parts.group(2)));
        if (urls.put(parts.group(1), url) != null) {
          throw CommandException.usage(
              list.source() + ": function '" + parts.group(1) + "' is listed twice");
        }
      } else if (!entry.isBlank()) {
        throw CommandException.usage(
            list.source()
                + ": expected NAME=URL, where the name has up to 64 letters, digits, '-' and '_'");
      }
    }
    return urls;
  }

  private static Duration timeout(SettingValue value) throws CommandException {
    Duration timeout = value.duration();
    if (timeout.isZero() || timeout.compareTo(TIMEOUT_MAX) > 0) {
      throw CommandException.usage(value.source() + ": expected a duration from 1s to 15m");
    }
    return timeout;
  }

  private static int concurrency(SettingValue value) throws CommandException {
    int calls = value.integer(CONCURRENCY_MAX);
    if (calls == 0) {
      throw CommandException.usage(value.source() + ": expected at least 1");
    }
    return calls;
  }
}
