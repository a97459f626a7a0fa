package dev.evenkeel.tools.push;

import dev.evenkeel.platform.telemetry.LatencyHistogram;
import dev.evenkeel.platform.telemetry.Metric;
import dev.evenkeel.tools.client.JsonText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;

/// Exports metrics by OTLP over HTTP, in its JSON encoding. Values are cumulative, so a failed
/// export needs no retry.
///
/// Source: [OTLP/HTTP](https://opentelemetry.io/docs/specs/otlp/#otlphttp)
///
/// @param url the collector's base URL
/// @param resource alternating keys and values that identify the process
/// @param started when counting began
public record OtlpExporter(URI url, List<String> resource, Instant started) {
  private static final int CUMULATIVE = 2;

  public void export(List<Metric> metrics, Instant now) throws IOException {
    post(
        "/v1/metrics",
        "Metrics",
        out ->
            metrics.stream()
                .filter(metric -> !metric.points().isEmpty())
                .forEach(metric -> write(metric, now, out)));
  }

  /// Sends one request of a signal. The URL may end with the path of the metrics.
  ///
  /// @param elements what the signal consists of, as in the name `resourceSpans`
  void post(String path, String elements, Consumer<JsonGenerator> content) throws IOException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    try (JsonGenerator out = JsonText.generator(body)) {
      out.writeStartObject().writeArrayPropertyStart("resource" + elements).writeStartObject();
      writeAttributes(resource, out.writeObjectPropertyStart("resource"));
      out.writeEndObject().writeArrayPropertyStart("scope" + elements).writeStartObject();
      content.accept(out.writeArrayPropertyStart(elements.toLowerCase(Locale.ROOT)));
      out.writeEndArray()
          .writeEndObject()
          .writeEndArray()
          .writeEndObject()
          .writeEndArray()
          .writeEndObject();
    }
    JsonPost.below(URI.create(url.toString().replaceFirst("/v1/metrics/*$", "")), path)
        .send(body.toByteArray());
  }

  private void write(Metric metric, Instant now, JsonGenerator out) {
    out.writeStartObject()
        .writeStringProperty("name", metric.name())
        .writeStringProperty("description", metric.help());
    switch (metric.type()) {
      case GAUGE -> out.writeObjectPropertyStart("gauge");
      case COUNTER ->
          out.writeObjectPropertyStart("sum")
              .writeBooleanProperty("isMonotonic", true)
              .writeNumberProperty("aggregationTemporality", CUMULATIVE);
      case HISTOGRAM ->
          out.writeObjectPropertyStart("histogram")
              .writeNumberProperty("aggregationTemporality", CUMULATIVE);
    }
    out.writeArrayPropertyStart("dataPoints");
    for (Metric.Point point : metric.points()) {
      writeAttributes(point.labels(), out.writeStartObject());
      out.writeStringProperty("startTimeUnixNano", nanos(started))
          .writeStringProperty("timeUnixNano", nanos(now));
      if (metric.type() == Metric.Type.HISTOGRAM) {
        writeHistogram(point, out);
      } else {
        out.writeNumberProperty("asDouble", point.value());
      }
      out.writeEndObject();
    }
    out.writeEndArray().writeEndObject().writeEndObject();
  }

  /// The encoding writes 64-bit integers as strings, and omits the last bound, which is infinite.
  private static void writeHistogram(Metric.Point point, JsonGenerator out) {
    out.writeStringProperty(
        "count", Long.toString(point.buckets().stream().mapToLong(Long::longValue).sum()));
    out.writeNumberProperty("sum", point.value()).writeArrayPropertyStart("bucketCounts");
    point.buckets().forEach(count -> out.writeString(count.toString()));
    out.writeEndArray()
        .writeName("explicitBounds")
        .writeArray(LatencyHistogram.boundsSeconds(), 0, LatencyHistogram.BUCKETS - 1);
  }

  /// @param pairs alternating keys and values, which are strings or integers
  static void writeAttributes(List<?> pairs, JsonGenerator out) {
    out.writeArrayPropertyStart("attributes");
    for (int i = 0; i < pairs.size(); i += 2) {
      Object value = pairs.get(i + 1);
      out.writeStartObject().writeStringProperty("key", pairs.get(i).toString());
      out.writeObjectPropertyStart("value")
          .writeStringProperty(
              value instanceof Number ? "intValue" : "stringValue", value.toString())
          .writeEndObject()
          .writeEndObject();
    }
    out.writeEndArray();
  }

  private static String nanos(Instant time) {
    return Long.toString(TimeUnit.MILLISECONDS.toNanos(time.toEpochMilli()));
  }
}
