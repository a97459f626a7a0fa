package dev.evenkeel.frontend.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.monitoring.TraceParent;
import dev.evenkeel.data.text.JsonTree;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.fuzz.Seeds;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

/// An input has the method, the URL, a trace header and the body, each on its own line.
@Tag("fuzz")
class RequestHeadFuzzer {
  static Stream<byte[]> seeds() {
    return Seeds.of(
        "GET\n/2015-03-31/event-source-mappings?MaxItems=5&Marker=a%20b\n00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01\n",
        "POST\n/2017-03-31/tags/arn%3Aaws?tagKeys=a\nRoot=1-5759e988-bd862e3fe1be46a994272793;Parent=53995c3f42cd8ad8;Sampled=1\n{'Tags':{'a':[1.5e3,null,true]},'TableName':'t'}",
        "PUT\n/\n\n{'RequestItems':{'t':[]},'Statement':'select * from t'}");
  }

  @MethodSource("seeds")
  @FuzzTest
  void onlyApiErrorsAreThrown(byte[] data) {
    String[] lines = new String(data, ISO_8859_1).split("\n", 4);
    if (lines.length < 4) {
      return;
    }
    TraceParent trace = TraceParent.parse(lines[2]);
    assertThat(trace == null || trace.traceId().matches("[0-9a-f]{32}")).isTrue();
    byte[] body = lines[3].getBytes(ISO_8859_1);
    List.of("PutItem", "BatchGetItem", "ExecuteStatement")
        .forEach(operation -> TableHint.hash(operation, body));
    HttpRequest head;
    try {
      head = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.valueOf(lines[0]), lines[1]);
    } catch (IllegalArgumentException _) {
      return;
    }
    LambdaRequest request = new LambdaRequest(new ParsedHead(head));
    assertThat(request.target()).startsWith(Operation.LAMBDA);
    try {
      assertThat(JsonTree.read(new String(request.input(body), UTF_8))).isInstanceOf(Map.class);
    } catch (ApiException e) {
      assertThat(e.kind()).isEqualTo(ApiException.Kind.SERIALIZATION);
    }
  }
}
