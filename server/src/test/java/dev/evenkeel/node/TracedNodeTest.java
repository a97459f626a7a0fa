package dev.evenkeel.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.util.JsonFormat;
import com.sun.net.httpserver.HttpServer;
import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.kit.Await;
import dev.evenkeel.platform.task.Lifecycle;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.trace.v1.Span;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Follows one request from the client's headers to the collector and to the slow requests.
class TracedNodeTest {
  private static final String TRACE = "5759e988aabbccddeeff001122334455";
  private static final String SPAN = "00aa11bb22cc33dd";
  private static final Pattern ID = Pattern.compile("(?<=Id\":\")\\p{XDigit}*");

  private final BlockingQueue<String> exports = new LinkedBlockingQueue<>();
  private final Lifecycle lifecycle = new Lifecycle();
  private int port;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    HttpServer collector =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    collector.createContext(
        "/v1/traces",
        exchange -> {
          exports.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
          exchange.sendResponseHeaders(200, -1);
        });
    collector.start();
    AutoCloseable stop = () -> collector.stop(0);
    lifecycle.add(stop);
    Settings settings =
        SettingsFixture.of(
            directory,
            "otlp-endpoint=http://127.0.0.1:" + collector.getAddress().getPort(),
            "otlp-traces=0",
            "slow-request=0ms");
    port = lifecycle.add(new NodeLauncher().start(settings, _ -> {})).address().getPort();
    call("CreateTable", new String(ObservedNodeTest.TABLE, UTF_8), "");
    Await.text(
        "\"TableStatus\":\"ACTIVE",
        () -> call("DescribeTable", "{'TableName':'orders'}", "").body());
  }

  @AfterEach
  void stop() throws Exception {
    lifecycle.close();
  }

  private HttpResponse<String> call(String operation, String body, String trace) throws Exception {
    String target = operation.contains(".") ? operation : "DynamoDB_20120810." + operation;
    String header = trace.startsWith("Root") ? "X-Amzn-Trace-Id" : "traceparent";
    HttpResponse<String> response =
        AccessClient.post("http://127.0.0.1:" + port, target, body, header, trace);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return response;
  }

  /// Decodes with OpenTelemetry's own classes, which reject unknown members. OTLP differs from
  /// protobuf's JSON only in writing IDs in hexadecimal.
  private List<Span> nextSpans() throws Exception {
    String json =
        ID.matcher(exports.take())
            .replaceAll(
                id -> Base64.getEncoder().encodeToString(HexFormat.of().parseHex(id.group())));
    assertThat(json).doesNotContain("secret");
    ExportTraceServiceRequest.Builder export = ExportTraceServiceRequest.newBuilder();
    JsonFormat.parser().merge(json, export);
    return export.getResourceSpans(0).getScopeSpans(0).getSpansList();
  }

  @Test
  void sampledRequestsContinueTheirTraces() throws Exception {
    for (int i = 0; i < 3; i++) {
      call(
          "PutItem",
          "{'TableName':'orders','Item':{'p':{'S':'secret" + i + "'}}}",
          "00-" + TRACE + "-" + SPAN + "-00");
    }
    String id =
        call(
                "DeleteItem",
                "{'TableName':'orders','Key':{'p':{'S':'secret0'}}}",
                "00-" + TRACE + "-" + SPAN + "-01")
            .headers()
            .firstValue("x-amzn-RequestId")
            .orElseThrow();

    List<Span> spans = nextSpans();
    Span server = spans.getFirst();
    assertThat(server.getName()).isEqualTo("DeleteItem orders");
    assertThat(server.getKind()).isEqualTo(Span.SpanKind.SPAN_KIND_SERVER);
    assertThat(server.getParentSpanId())
        .isEqualTo(ByteString.copyFrom(HexFormat.of().parseHex(SPAN)));
    assertThat(server.getAttributesList())
        .map(each -> each.getKey() + "=" + each.getValue().getStringValue())
        .contains(
            "db.system.name=aws.dynamodb", "db.collection.name=orders", "aws.request_id=" + id);
    assertThat(spans.subList(1, spans.size()))
        .allMatch(each -> each.getParentSpanId().equals(server.getSpanId()))
        .map(Span::getName)
        .contains("admission", "storage", "response")
        .containsAnyOf("sync", "quorum");
    assertThat(spans.getLast().getEndTimeUnixNano()).isEqualTo(server.getEndTimeUnixNano());

    id =
        call("Scan", "{'TableName':'orders'}", "Root=1-5759e988-aabbccddeeff001122334455;Sampled=1")
            .headers()
            .firstValue("x-amzn-RequestId")
            .orElseThrow();

    assertThat(nextSpans())
        .map(Span::getTraceId)
        .containsOnly(ByteString.copyFrom(HexFormat.of().parseHex(TRACE)));
    assertThat(
            call("EvenkeelAdmin_1.DescribeSlowRequests", "{'RequestId':'" + id + "'}", "").body())
        .containsOnlyOnce("requestId")
        .contains(id, TRACE, "\"scanned\":2,\"skipped\":1,\"returned\":2")
        .doesNotContain("secret");
  }
}
