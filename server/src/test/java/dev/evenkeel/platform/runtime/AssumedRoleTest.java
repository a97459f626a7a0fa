package dev.evenkeel.platform.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Uses a bucket with credentials from a [MockSts].
class AssumedRoleTest {
  private final Map<String, String> properties = new HashMap<>();
  private final List<String> signatures = new CopyOnWriteArrayList<>();
  @TempDir private Path directory;
  private MockSts sts;
  private HttpServer bucket;

  @BeforeEach
  void start() throws IOException {
    sts = new MockSts();
    properties.putAll(sts.properties());
    properties.put("aws.accessKeyId", "");
    bucket = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    bucket.createContext(
        "/",
        exchange -> {
          signatures.add(String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")));
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    bucket.start();
  }

  @AfterEach
  void stop() {
    properties.keySet().forEach(System::clearProperty);
    bucket.stop(0);
    sts.close();
  }

  private void read(String source, String role) throws IOException {
    Path file = directory.resolve(source);
    if (source.equals("token")) {
      Files.writeString(file, "token");
      properties.putAll(Map.of("aws.roleArn", role, "aws.webIdentityTokenFile", file.toString()));
    } else {
      Files.writeString(
          file,
          "[profile role]\nrole_arn=%s\nsource_profile=key\n[profile key]\naws_access_key_id=a\naws_secret_access_key=b\n"
              .formatted(role));
      properties.putAll(Map.of("aws.profile", "role", "aws.configFile", file.toString()));
    }
    properties.put("aws.sharedCredentialsFile", directory.resolve("none").toString());
    properties.forEach(System::setProperty);
    URI endpoint = URI.create("http://127.0.0.1:" + bucket.getAddress().getPort());
    try (S3ObjectStore objects = new S3ObjectStore(new S3Bucket("archive", "", endpoint))) {
      objects.get("log/1");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"token", "profile"})
  void signsWithTheRolesCredentials(String source) throws IOException {
    read(source, MockSts.ROLE);

    assertThat(signatures)
        .singleElement()
        .asString()
        .contains("Credential=" + BucketServer.ACCESS_KEY, "x-amz-security-token");
  }

  @ParameterizedTest
  @ValueSource(strings = {"token", "profile"})
  void aDeniedRoleFailsWithTheReason(String source) {
    assertThatThrownBy(() -> read(source, "arn:aws:iam::111122223333:role/other"))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("cannot assume the role (STS returned AccessDenied)")
        .hasMessageNotContaining("a secret");
    assertThat(signatures).isEmpty();
  }
}
