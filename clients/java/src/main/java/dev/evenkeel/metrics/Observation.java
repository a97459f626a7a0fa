package dev.evenkeel.metrics;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import software.amazon.awssdk.core.metrics.CoreMetric;
import software.amazon.awssdk.http.HttpMetric;
import software.amazon.awssdk.metrics.MetricCollection;
import software.amazon.awssdk.metrics.SdkMetric;

/**
 * The outcome of a call or attempt.
 *
 * @param error the cause, or empty on success
 * @param status the HTTP status, or 0 if there was no valid response
 * @param micros the latency, rounded up so that similar requests are counted together
 */
record Observation(
    String kind,
    String operation,
    String table,
    String endpoint,
    String error,
    int status,
    long micros) {
  /** Valid names and URLs need no escaping in JSON. The server would not count any others. */
  private static final Pattern PLAIN = Pattern.compile("[\\w.:/\\[\\]-]*");

  private static final int TABLE_CHARS_MAX = 1_024;
  private static final int NAME_CHARS_MAX = 100;
  private static final int URL_CHARS_MAX = 300;
  private static final long MICROS_MAX = 20_000_000;

  /** Returns a call's attempts followed by the call, or nothing if it was never sent. */
  static List<Observation> of(MetricCollection call) {
    List<Observation> all = new ArrayList<>();
    if (!value(call, CoreMetric.SERVICE_ID).orElse("").startsWith("DynamoDB")) {
      return all;
    }
    String operation = value(call, CoreMetric.OPERATION_NAME).orElse("");
    String table = value(call, CallDetails.TABLE).orElse("");
    String endpoint = value(call, CoreMetric.SERVICE_ENDPOINT).map(URI::toString).orElse("");
    call.childrenWithName("ApiCallAttempt")
        .forEach(attempt -> {
          int status = value(attempt, HttpMetric.HTTP_STATUS_CODE).orElse(0);
          String error = error(status, value(attempt, CoreMetric.ERROR_TYPE).orElse(""));
          long micros = micros(attempt, CoreMetric.SERVICE_CALL_DURATION);
          all.add(
              new Observation(
                  "attempt",
                  operation,
                  table,
                  endpoint,
                  error,
                  status == 200 ? 0 : status,
                  micros));
        });
    if (!all.isEmpty()) {
      Observation last = all.get(all.size() - 1);
      boolean isSuccess = value(call, CoreMetric.API_CALL_SUCCESSFUL).orElse(false);
      String error =
          isSuccess
              ? ""
              : value(call, CallDetails.ERROR)
                  .orElse(last.error.isEmpty() ? "Timeout" : last.error);
      all.add(
          new Observation(
              "call",
              operation,
              table,
              "",
              error,
              last.status,
              micros(call, CoreMetric.API_CALL_DURATION)));
    }
    return all;
  }

  /** The SDK records only a category for the error of an attempt. */
  private static String error(int status, String category) {
    return switch (status) {
      case 0 -> category.equals("IO") ? "ConnectionError" : "Timeout";
      case 200 -> category.isEmpty() ? "" : "ConnectionError";
      case 500 -> "InternalServerError";
      case 503 -> "ServiceUnavailable";
      default -> category.equals("Throttling") ? "ThrottlingException" : "Other";
    };
  }

  /** Rounds up to the next of 1, 2, 5, 10, 20 and so on, as the server's histogram does. */
  private static long micros(MetricCollection metrics, SdkMetric<Duration> metric) {
    long micros =
        Math.min(MICROS_MAX, value(metrics, metric).orElse(Duration.ZERO).toNanos() / 1_000);
    long decade = 10;
    while (5 * decade < micros) {
      decade *= 10;
    }
    return micros <= decade ? decade : micros <= 2 * decade ? 2 * decade : 5 * decade;
  }

  private static <T> Optional<T> value(MetricCollection metrics, SdkMetric<T> metric) {
    List<T> values = metrics.metricValues(metric);
    return values.isEmpty() ? Optional.empty() : Optional.ofNullable(values.get(values.size() - 1));
  }

  String toJson(long ageSeconds, long count) {
    return "{\"Kind\":\""
        + kind
        + "\",\"Operation\":\""
        + plain(operation, NAME_CHARS_MAX, "")
        + "\",\"Table\":\""
        + plain(table, TABLE_CHARS_MAX, "")
        + "\",\"Endpoint\":\""
        + plain(endpoint, URL_CHARS_MAX, "")
        + "\",\"Error\":\""
        + plain(error, NAME_CHARS_MAX, "Other")
        + "\",\"Status\":"
        + status
        + ",\"Micros\":"
        + micros
        + ",\"AgeSeconds\":"
        + ageSeconds
        + ",\"Count\":"
        + count
        + "}";
  }

  private static String plain(String text, int charsMax, String otherwise) {
    return text.length() <= charsMax && PLAIN.matcher(text).matches() ? text : otherwise;
  }
}
