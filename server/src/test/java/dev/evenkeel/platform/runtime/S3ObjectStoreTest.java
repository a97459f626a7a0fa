package dev.evenkeel.platform.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.platform.environment.ObjectStore;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/// Tests the S3 object store against S3Proxy.
@Tag("extended")
class S3ObjectStoreTest extends ObjectStoreContract {
  private static final String ACCESS_KEY = "aws.accessKeyId";
  private static final String SECRET = "aws.secretAccessKey";

  @TempDir private static Path directory;
  private static BucketServer server;
  private static int buckets;

  private final Map<String, @Nullable String> properties = new HashMap<>();
  private final List<S3ObjectStore> open = new ArrayList<>();

  @BeforeAll
  static void startServer() throws IOException {
    server = BucketServer.start(directory);
  }

  @AfterAll
  static void stopServer() {
    server.close();
  }

  @BeforeEach
  void useCredentials() {
    set(ACCESS_KEY, BucketServer.ACCESS_KEY);
    set(SECRET, BucketServer.SECRET);
  }

  @AfterEach
  void cleanUp() {
    open.forEach(S3ObjectStore::close);
    properties.forEach(S3ObjectStoreTest::put);
  }

  private void set(String property, @Nullable String value) {
    String before = System.getProperty(property);
    properties.putIfAbsent(property, before);
    put(property, value);
  }

  private static void put(String property, @Nullable String value) {
    if (value == null) {
      System.clearProperty(property);
    } else {
      System.setProperty(property, value);
    }
  }

  @Override
  ObjectStore create() throws IOException {
    return objects(newBucket(), "region/one", server.endpoint());
  }

  private static String newBucket() throws IOException {
    String name = "bucket-" + buckets++;
    server.createBucket(name);
    return name;
  }

  private S3ObjectStore objects(String bucket, String prefix, URI endpoint) {
    S3ObjectStore objects = new S3ObjectStore(new S3Bucket(bucket, prefix, endpoint));
    open.add(objects);
    return objects;
  }

  @Test
  void prefixesAreIsolated() throws IOException {
    String bucket = newBucket();
    S3ObjectStore one = objects(bucket, "one", server.endpoint());
    S3ObjectStore whole = objects(bucket, "", server.endpoint());
    one.put("log/1", new byte[] {1});
    whole.put("log/2", new byte[] {2});
    assertThat(one.list("log/", "")).containsExactly("log/1");
    assertThat(whole.list("log/", "")).containsExactly("log/2");
    assertThat(whole.get("one/log/1")).containsExactly(1);
  }

  @Test
  void deletesMoreObjectsThanFitInOneRequest() throws IOException {
    ObjectStore objects = create();
    List<String> names =
        IntStream.range(0, ObjectStore.LISTED_MAX + 5).mapToObj(i -> "many/" + i).toList();
    objects.put(names.getFirst(), new byte[0]);
    objects.put(names.getLast(), new byte[0]);
    objects.delete(names);
    assertThat(objects.list("many/", "")).isEmpty();
  }

  @Test
  void probeFindsNothingAndLeavesNothing() throws IOException {
    S3ObjectStore objects = objects(newBucket(), "one", server.endpoint());

    assertThat(objects.probe("abc")).isEmpty();
    assertThat(objects.list("probe/", "")).isEmpty();
  }

  @Test
  void probeNamesTheOperationThatFails() {
    assertThatThrownBy(() -> objects("missing", "", server.endpoint()).probe("abc"))
        .hasMessageContainingAll("cannot list objects", "the bucket does not exist");
  }

  @Test
  void rejectsDeletingTheRoot() throws IOException {
    ObjectStore objects = create();
    assertThatIllegalArgumentException().isThrownBy(() -> objects.deleteAll(""));
    assertThatIllegalArgumentException().isThrownBy(() -> objects.deleteAll("/"));
  }

  @Test
  void reportsWrongSecretWithoutRevealingIt() throws IOException {
    set(SECRET, "another secret");
    assertRejected(
        objects(newBucket(), "", server.endpoint()), "the secret does not match the access key");
  }

  @Test
  void reportsUnknownAccessKeyWithoutRevealingIt() throws IOException {
    set(ACCESS_KEY, "nobody");
    assertRejected(objects(newBucket(), "", server.endpoint()), "unknown access key");
  }

  @Test
  void reportsMissingBucket() {
    assertRejected(objects("none", "a", server.endpoint()), "the bucket does not exist; create it");
  }

  @Test
  @DisabledIfEnvironmentVariable(named = "AWS_ACCESS_KEY_ID", matches = ".+")
  void reportsMissingCredentials() throws IOException {
    set(ACCESS_KEY, null);
    set(SECRET, null);
    // Keep the SDK from reading the developer's own profiles.
    set("aws.configFile", directory.resolve("none").toString());
    set("aws.sharedCredentialsFile", directory.resolve("none").toString());
    S3ObjectStore objects = objects(newBucket(), "", server.endpoint());
    assertThatExceptionOfType(IOException.class)
        .isThrownBy(() -> objects.get("log/1"))
        .withMessageContaining("no credentials found; set AWS_ACCESS_KEY_ID");
  }

  @Test
  void reportsUseAfterClose() throws IOException {
    S3ObjectStore objects = objects(newBucket(), "", server.endpoint());
    objects.put("log/1", new byte[] {1});
    objects.close();
    assertThatExceptionOfType(IOException.class)
        .isThrownBy(() -> objects.get("log/1"))
        .withMessageContaining("is closed");
  }

  @Test
  void reportsConnectionRefused() throws IOException {
    URI unreachable = URI.create("http://127.0.0.1:" + ReservedPort.next());
    assertRejected(objects("any", "", unreachable), "at " + unreachable + ": connection refused");
  }

  private static void assertRejected(S3ObjectStore objects, String reason) {
    Map<String, Attempt> attempts =
        Map.of(
            "get", () -> objects.get("log/1"),
            "put", () -> objects.put("log/1", new byte[] {1}),
            "list", () -> objects.list("log/", ""));
    for (Map.Entry<String, Attempt> attempt : attempts.entrySet()) {
      assertThatExceptionOfType(IOException.class)
          .as(attempt.getKey())
          .isThrownBy(attempt.getValue()::run)
          .withMessageStartingWith("s3://")
          .withMessageContaining(reason)
          .satisfies(e ->
              assertThat(e.getMessage())
                  .doesNotContain(System.getProperty(ACCESS_KEY), System.getProperty(SECRET)));
    }
  }

  @FunctionalInterface
  private interface Attempt {
    void run() throws IOException;
  }
}
