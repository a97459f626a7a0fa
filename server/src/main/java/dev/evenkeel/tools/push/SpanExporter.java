package dev.evenkeel.tools.push;

import dev.evenkeel.data.monitoring.SpanReceiver;
import dev.evenkeel.data.monitoring.TraceParent;
import dev.evenkeel.platform.telemetry.Counter;
import dev.evenkeel.platform.telemetry.RequestRecord;
import dev.evenkeel.platform.telemetry.Stage;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/// Sends sampled requests to an OpenTelemetry collector: a server span for each, with a child for
/// each stage. Requests never wait for the collector; what it does not take in time is dropped.
///
/// Source: [Database spans](https://opentelemetry.io/docs/specs/semconv/database/database-spans/)
public final class SpanExporter implements SpanReceiver {
  public static final Duration INTERVAL = Duration.ofSeconds(1);

  private static final int QUEUED_MAX = 4_096;
  private static final int BATCH_MAX = 256;

  // The values of the protocol's enums.
  private static final int INTERNAL = 1;
  private static final int SERVER = 2;
  private static final int ERROR = 2;

  private final OtlpExporter collector;
  private final double share;
  private final Counter dropped;
  private final BlockingQueue<Sample> queue = new ArrayBlockingQueue<>(QUEUED_MAX);

  private record Sample(RequestRecord request, TraceParent parent, Instant end) {}

  /// @param share the share of requests to sample if the client has not decided
  public SpanExporter(OtlpExporter collector, double share, Telemetry telemetry) {
    this.collector = collector;
    this.share = share;
    this.dropped =
        telemetry.counter("traces.dropped", "Sampled requests that did not reach the collector.");
  }

  @Override
  public boolean samples(@Nullable TraceParent parent) {
    @Nullable Boolean decision = parent == null ? null : parent.isSampled();
    return decision == null ? ThreadLocalRandom.current().nextDouble() < share : decision;
  }

  @Override
  public void add(RequestRecord request, @Nullable TraceParent parent) {
    TraceParent trace = parent == null ? new TraceParent(newId() + newId(), "", true) : parent;
    if (!queue.offer(new Sample(request, trace, Instant.now()))) {
      dropped.increment();
    }
  }

  /// Sends the queued requests. Blocks.
  public void export() throws IOException {
    for (int left = queue.size(); left > 0; left -= BATCH_MAX) {
      List<Sample> batch = new ArrayList<>();
      queue.drainTo(batch, BATCH_MAX);
      try {
        collector.post("/v1/traces", "Spans", out -> batch.forEach(each -> write(each, out)));
      } catch (IOException e) {
        dropped.add(batch.size());
        throw e;
      }
    }
  }

  private static void write(Sample sample, JsonGenerator out) {
    RequestRecord request = sample.request;
    long start = ChronoUnit.NANOS.between(Instant.EPOCH, sample.end) - request.nanos();
    String id =
        begin(
            sample.parent,
            (request.operation() + " " + request.table()).strip(),
            start,
            request.nanos(),
            out);
    OtlpExporter.writeAttributes(attributes(request), out.writeNumberProperty("kind", SERVER));
    if (request.status() >= 500) {
      out.writeObjectPropertyStart("status").writeNumberProperty("code", ERROR).writeEndObject();
    }
    out.writeEndObject();
    TraceParent server = new TraceParent(sample.parent.traceId(), id, true);
    for (Map.Entry<Stage, Long> stage : request.stages().entrySet()) {
      begin(server, stage.getKey().label(), start, stage.getValue(), out);
      out.writeNumberProperty("kind", INTERNAL).writeEndObject();
      start += stage.getValue();
    }
  }

  /// Opens a span, and returns its ID.
  private static String begin(
      TraceParent parent, String name, long start, long nanos, JsonGenerator out) {
    String id = newId();
    out.writeStartObject()
        .writeStringProperty("traceId", parent.traceId())
        .writeStringProperty("spanId", id)
        .writeStringProperty("parentSpanId", parent.spanId())
        .writeStringProperty("name", name)
        .writeStringProperty("startTimeUnixNano", Long.toString(start))
        .writeStringProperty("endTimeUnixNano", Long.toString(start + nanos));
    return id;
  }

  private static List<Object> attributes(RequestRecord request) {
    List<Object> all = new ArrayList<>();
    Collections.addAll(all, "db.system.name", "aws.dynamodb");
    Collections.addAll(all, "db.operation.name", request.operation());
    Collections.addAll(all, "db.response.status_code", Integer.toString(request.status()));
    Collections.addAll(all, "aws.request_id", request.id());
    if (!request.table().isEmpty()) {
      Collections.addAll(all, "db.collection.name", request.table());
    }
    if (!request.error().isEmpty()) {
      Collections.addAll(all, "error.type", request.error());
    }
    if (request.call().replica() != 0) {
      Collections.addAll(all, "evenkeel.partition", request.call().partition());
      Collections.addAll(all, "evenkeel.replica", request.call().replica());
    }
    if (request.entries().scanned() > 0) {
      Collections.addAll(all, "db.response.returned_rows", request.entries().returned());
      Collections.addAll(all, "aws.dynamodb.scanned_count", request.entries().scanned());
    }
    return all;
  }

  private static String newId() {
    return HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE));
  }
}
