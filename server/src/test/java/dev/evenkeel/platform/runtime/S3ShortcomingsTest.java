package dev.evenkeel.platform.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.evenkeel.platform.environment.StoreFullException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/// Tests the S3 object store against a server that ignores `start-after`, requires Content-MD5 for
/// deletions, keeps versions and can be full.
@Tag("extended")
@ResourceLock(Resources.SYSTEM_PROPERTIES)
class S3ShortcomingsTest {
  private static final List<String> CREDENTIALS = List.of("aws.accessKeyId", "aws.secretAccessKey");

  private final Map<String, byte[]> stored = new ConcurrentSkipListMap<>();
  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final S3ObjectStore objects =
      new S3ObjectStore(
          new S3Bucket(
              "bucket", "", URI.create("http://127.0.0.1:" + server.getAddress().getPort())));
  private volatile boolean isFull;

  S3ShortcomingsTest() throws IOException {
    CREDENTIALS.forEach(name -> System.setProperty(name, "test"));
    server.createContext("/", this::handle);
    server.start();
  }

  @AfterEach
  void stop() {
    objects.close();
    server.stop(0);
    CREDENTIALS.forEach(System::clearProperty);
  }

  private void handle(HttpExchange request) throws IOException {
    String key = request.getRequestURI().getPath().replaceFirst("/bucket/?", "");
    byte[] body = request.getRequestBody().readAllBytes();
    switch (request.getRequestMethod()) {
      case "PUT" -> {
        stored.put(key, body);
        request.getResponseHeaders().add("x-amz-version-id", "1");
        respond(request, isFull ? 507 : 200, new byte[0]);
      }
      case "POST" -> {
        boolean isValid = request.getRequestHeaders().containsKey("Content-MD5");
        stored.keySet().removeIf(name -> isValid && new String(body, UTF_8).contains(name));
        respond(request, isValid ? 200 : 400, "<DeleteResult/>".getBytes(UTF_8));
      }
      default ->
          respond(
              request, 200, key.isEmpty() ? listing() : Objects.requireNonNull(stored.get(key)));
    }
  }

  private byte[] listing() {
    return stored.keySet().stream()
        .map(name -> "<Contents><Key>" + name + "</Key></Contents>")
        .collect(Collectors.joining("", "<ListBucketResult>", "</ListBucketResult>"))
        .getBytes(UTF_8);
  }

  private static void respond(HttpExchange request, int status, byte[] body) throws IOException {
    try (request) {
      request.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
      request.getResponseBody().write(body);
    }
  }

  @Test
  void listsAndDeletesCorrectly() throws IOException {
    objects.put("log/1", new byte[1]);
    objects.put("log/2", new byte[1]);

    assertThat(objects.list("log/", "log/1")).containsExactly("log/2");
    objects.deleteAll("log/");
    assertThat(stored).isEmpty();
  }

  @Test
  void probeNamesEachShortcoming() throws IOException {
    assertThat(String.join("; ", objects.probe("abc")))
        .contains("keeps versions", "ignores start-after");
  }

  @Test
  void fullBucketIsRecognized() {
    isFull = true;

    assertThatThrownBy(() -> objects.put("log/1", new byte[1]))
        .isInstanceOf(StoreFullException.class);
  }
}
