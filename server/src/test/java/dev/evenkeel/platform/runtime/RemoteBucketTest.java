package dev.evenkeel.platform.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.evenkeel.kit.Await;
import dev.evenkeel.platform.environment.Bucket;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;

/// Downloads from a server whose connections break.
class RemoteBucketTest {
  private static final String CONTENT = "first half, second half";
  private static final int HALF = 12;
  private static final Bucket.Entry LISTED = new Bucket.Entry("a", CONTENT.length(), "one");

  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final RemoteBucket bucket =
      new RemoteBucket("items", URI.create("http://127.0.0.1:" + server.getAddress().getPort()));
  private final List<Headers> requests = new CopyOnWriteArrayList<>();

  RemoteBucketTest() throws IOException {}

  @BeforeEach
  void start() {
    server.start();
    System.setProperty("aws.accessKeyId", "any");
    System.setProperty("aws.secretAccessKey", "any");
  }

  @AfterEach
  void stop() {
    System.clearProperty("aws.accessKeyId");
    System.clearProperty("aws.secretAccessKey");
    bucket.close();
    server.stop(0);
  }

  /// The first response ends after half of the object.
  private void breakOnce(int laterStatus, String laterTag) {
    server.createContext(
        "/",
        exchange -> {
          requests.add(exchange.getRequestHeaders());
          if (requests.size() == 1) {
            send(exchange, 200, "one", CONTENT.length(), CONTENT.substring(0, HALF));
          } else {
            exchange.getResponseHeaders().add("Content-Range", "bytes 12-22/23");
            send(exchange, laterStatus, laterTag, CONTENT.length() - HALF, CONTENT.substring(HALF));
          }
        });
  }

  private static void send(HttpExchange exchange, int status, String tag, long length, String text)
      throws IOException {
    exchange.getResponseHeaders().add("ETag", '"' + tag + '"');
    exchange.sendResponseHeaders(status, length);
    exchange.getResponseBody().write(text.getBytes(UTF_8));
    exchange.getResponseBody().flush();
    exchange.getResponseBody().close();
  }

  @Test
  void aBrokenDownloadContinuesInTheSameVersion() throws IOException {
    breakOnce(206, "one");
    try (InputStream in = bucket.open(LISTED)) {
      assertThat(in.readAllBytes()).asString(UTF_8).isEqualTo(CONTENT);
    }
    assertThat(requests).extracting(each -> each.getFirst("If-Match")).containsOnly("\"one\"");
    assertThat(requests)
        .extracting(each -> each.getFirst("Range"))
        .containsExactly(null, "bytes=12-");
  }

  /// A server that ignores `If-Match` responds with status 206.
  @ParameterizedTest
  @ValueSource(ints = {412, 206})
  void anObjectThatWasReplacedMeanwhileFails(int status) throws IOException {
    breakOnce(status, "two");
    try (InputStream in = bucket.open(LISTED)) {
      assertThatExceptionOfType(Bucket.RejectedException.class)
          .isThrownBy(in::readAllBytes)
          .extracting(Bucket.RejectedException::code)
          .isEqualTo("S3ObjectChanged");
    }
  }

  @Test
  void closingDoesNotDownloadTheRest() throws Exception {
    long size = 3L << 30;
    CompletableFuture<Long> sent = new CompletableFuture<>();
    server.createContext(
        "/",
        exchange -> {
          byte[] chunk = new byte[1 << 16];
          long bytes = 0;
          try {
            exchange.sendResponseHeaders(200, size);
            for (; bytes < size; bytes += chunk.length) {
              exchange.getResponseBody().write(chunk);
            }
          } finally {
            sent.complete(bytes);
          }
        });
    try (InputStream in = bucket.open(new Bucket.Entry("a", size, "one"))) {
      assertThat(in.read()).isZero();
    }
    assertThat(sent.get(30, TimeUnit.SECONDS)).isLessThan(size / 10);
  }

  @Test
  void aSessionThatIsRenewedInTheCredentialsFileIsReadAgain(@TempDir Path home) throws Exception {
    String profile = "[renewed]\naws_access_key_id=id\naws_secret_access_key=s\naws_session_token=";
    Path file = Files.writeString(home.resolve("credentials"), profile + "old");
    Files.setLastModifiedTime(file, FileTime.fromMillis(0));
    System.setProperty("aws.sharedCredentialsFile", file.toString());
    try (ProfileCredentialsProvider keys = AssumedRole.keysOf("renewed")) {
      assertThat(token(keys)).isEqualTo("old");
      Await.until(
          Duration.ofSeconds(10),
          "the new token is read",
          () -> {
            Files.writeString(file, profile + "new");
            return token(keys).equals("new");
          });
    } finally {
      System.clearProperty("aws.sharedCredentialsFile");
    }
  }

  private static String token(ProfileCredentialsProvider keys) {
    return ((AwsSessionCredentials) keys.resolveCredentials()).sessionToken();
  }
}
