package dev.evenkeel.platform.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.evenkeel.platform.environment.DamagedObjectException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/// Tests the S3 object store against a server that, like older versions of Ceph under a policy for
/// one prefix, denies the read of a missing key and every batch of deletions.
@ResourceLock(Resources.SYSTEM_PROPERTIES)
class S3PrefixPolicyTest {
  private static final List<String> CREDENTIALS = List.of("aws.accessKeyId", "aws.secretAccessKey");

  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final S3ObjectStore objects =
      new S3ObjectStore(
          new S3Bucket(
              "bucket", "one", URI.create("http://127.0.0.1:" + server.getAddress().getPort())));

  private final AtomicInteger deletions = new AtomicInteger();
  private volatile String readError = "AccessDenied";
  private volatile boolean mayList = true;
  private volatile boolean isWrittenMeanwhile;

  S3PrefixPolicyTest() throws IOException {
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

  /// The first page of a listing is empty.
  private void handle(HttpExchange request) throws IOException {
    String query = Objects.toString(request.getRequestURI().getQuery(), "");
    if (request.getRequestMethod().equals("DELETE")) {
      boolean isAllowed = request.getRequestURI().getPath().endsWith("/log/2");
      deletions.addAndGet(isAllowed ? 1 : 0);
      respond(request, isAllowed ? 200 : 403, isAllowed ? " " : error("AccessDenied"));
    } else if (query.isEmpty()) {
      respond(
          request, readError.isEmpty() ? 200 : 403, readError.isEmpty() ? "new" : error(readError));
    } else if (!mayList || !query.contains("prefix=one/")) {
      respond(request, 403, error("AccessDenied"));
    } else {
      readError = isWrittenMeanwhile ? "" : readError;
      String page =
          query.contains("continuation-token")
              ? "<Contents><Key>one/log/10</Key></Contents>"
              : "<IsTruncated>true</IsTruncated><NextContinuationToken>2</NextContinuationToken>";
      respond(request, 200, "<ListBucketResult>" + page + "</ListBucketResult>");
    }
  }

  private static String error(String code) {
    return "<Error><Code>" + code + "</Code></Error>";
  }

  private static void respond(HttpExchange request, int status, String body) throws IOException {
    try (request) {
      request.sendResponseHeaders(status, body.length());
      request.getResponseBody().write(body.getBytes(UTF_8));
    }
  }

  @Test
  void aKeyThatIsNotListedIsMissing() throws IOException {
    assertThat(objects.get("log/1")).isNull();
    assertThat(objects.start("log/1", 8)).isEmpty();
  }

  @Test
  void aListedKeyIsDenied() {
    assertThatThrownBy(() -> objects.get("log/10"))
        .hasMessageContaining("object log/10: access is denied");
  }

  @Test
  void withoutAListingNoKeyIsMissing() {
    mayList = false;

    assertThatThrownBy(() -> objects.get("log/1")).hasMessageContaining("access is denied");
  }

  @Test
  void anObjectThatAppearsBeforeTheListingIsRead() throws IOException {
    isWrittenMeanwhile = true;

    assertThat(objects.get("log/10")).asString(UTF_8).isEqualTo("new");
  }

  @Test
  void anErrorFromColdStorageNamesTheObjectAndTheRemedy() {
    readError = "InvalidObjectState";

    assertThatThrownBy(() -> objects.get("log/1"))
        .isNotInstanceOf(DamagedObjectException.class)
        .hasMessageContainingAll("object log/1", "cold storage", "restore-object");
  }

  @Test
  void aDeniedBatchIsDeletedOneByOne() throws IOException {
    objects.delete(List.of("log/2"));

    assertThat(deletions).hasValue(1);
    assertThatThrownBy(() -> objects.delete(List.of("log/10")))
        .hasMessageContaining("access is denied");
  }
}
