package dev.evenkeel.platform.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the error messages for responses that S3Proxy never sends.
class S3FailureTest {
  private HttpServer server;
  private S3ObjectStore objects;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.start();
    URI endpoint = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    objects = new S3ObjectStore(new S3Bucket("archive", "one", endpoint));
    System.setProperty("aws.accessKeyId", "any");
    System.setProperty("aws.secretAccessKey", "any");
  }

  @AfterEach
  void stop() {
    System.clearProperty("aws.accessKeyId");
    System.clearProperty("aws.secretAccessKey");
    objects.close();
    server.stop(0);
  }

  /// @param code the S3 error code, or empty to send `text` without an error wrapper
  private void respondWith(int status, String code, String text) {
    String body = code.isEmpty() ? text : "<Error><Code>" + code + "</Code>" + text + "</Error>";
    server.createContext(
        "/",
        exchange -> {
          exchange.getRequestBody().readAllBytes();
          exchange.getResponseHeaders().add("x-amz-bucket-region", "eu-west-1");
          byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(status, bytes.length);
          exchange.getResponseBody().write(bytes);
          exchange.close();
        });
  }

  @ParameterizedTest
  @CsvSource({
    "403, AccessDenied, the credentials need s3:ListBucket for the bucket",
    "403, RequestTimeTooSkewed, correct this machine's clock",
    "400, ExpiredToken, refresh them",
    "301, PermanentRedirect, set AWS_REGION=eu-west-1",
    "307, TemporaryRedirect, set AWS_REGION=eu-west-1",
    "400, AuthorizationHeaderMalformed, set AWS_REGION=eu-west-1",
    "503, SlowDown, the server returned SlowDown",
    "404, '', the server returned HTTP 404 without an error code",
  })
  void errorMessageIncludesAdvice(int status, String code, String advice) {
    respondWith(status, code, "<Message>a secret</Message>");
    assertThatExceptionOfType(IOException.class)
        .isThrownBy(() -> objects.list("log/", ""))
        .withMessageStartingWith("s3://archive/one at http://127.0.0.1:")
        .withMessageContaining(advice)
        .satisfies(e -> assertThat(e.getMessage()).doesNotContain("a secret"));
  }

  @Test
  void anObjectThatCannotBeDeletedIsAFailure() {
    String body =
        "<DeleteResult><Error><Key>one/log/1</Key><Code>AccessDenied</Code></Error></DeleteResult>";
    respondWith(200, "", body);
    assertThatExceptionOfType(IOException.class)
        .isThrownBy(() -> objects.delete(List.of("log/1")))
        .withMessageContaining("access is denied");
  }

  @Test
  void aRestoreSourceSignsWithItsOwnProfileAndRegion(@TempDir Path directory) throws IOException {
    AtomicReference<String> signature = new AtomicReference<>("");
    server.createContext(
        "/",
        exchange -> {
          signature.set(exchange.getRequestHeaders().getFirst("Authorization"));
          exchange.getResponseHeaders().add("x-amz-bucket-region", "eu-west-1");
          exchange.sendResponseHeaders(301, -1);
          exchange.close();
        });
    Path file =
        Files.writeString(
            directory.resolve("credentials"),
            "[standby]\naws_access_key_id=OTHER\naws_secret_access_key=other\nregion=us-west-2\n[empty]\n");
    System.setProperty("aws.sharedCredentialsFile", file.toString());
    try {
      assertThat(readSource("", "standby")).contains("add ?region=eu-west-1 to the source");
      assertThat(signature.get()).containsPattern("Credential=OTHER/\\d+/us-west-2/");
      readSource("eu-north-1", "standby");
      assertThat(signature.get()).containsPattern("Credential=OTHER/\\d+/eu-north-1/");
      readSource("eu-north-1", "");
      assertThat(signature.getAndSet("")).containsPattern("Credential=any/\\d+/eu-north-1/");

      assertThat(readSource("", "typo")).contains("'typo' does not exist");
      assertThat(readSource("", "empty")).contains("'empty' has no usable credentials");
      assertThat(signature.get()).as("a request with the credentials of the process").isEmpty();
    } finally {
      System.clearProperty("aws.sharedCredentialsFile");
    }
  }

  /// Returns the error.
  private String readSource(String region, String profile) {
    URI endpoint = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    try (S3ObjectStore source =
        new S3ObjectStore(
            new S3Bucket("archive", "", endpoint, new S3Bucket.Source(region, profile)))) {
      return assertThatExceptionOfType(IOException.class)
          .isThrownBy(() -> source.get("log/1"))
          .actual()
          .toString();
    }
  }
}
