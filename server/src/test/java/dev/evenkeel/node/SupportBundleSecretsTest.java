package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.platform.runtime.ReservedPort;
import dev.evenkeel.platform.telemetry.Bugs;
import dev.evenkeel.platform.telemetry.Field;
import dev.evenkeel.platform.telemetry.RecentLogs;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Plants secrets and item data in a real process, and searches its support bundle for them.
@Tag("extended")
@Timeout(180)
class SupportBundleSecretsTest {
  /// Part of every secret, key and value.
  private static final String MARK = "PLANTED";

  private static final String HEX_MARK =
      HexFormat.of().formatHex(MARK.getBytes(StandardCharsets.UTF_8));
  private static final String SECRET = MARK + "-initial-secret";

  @TempDir private Path directory;

  /// A server that logs secrets and item data, as bugs might, when it receives input.
  static final class LeakyServer {
    private LeakyServer() {}

    public static void main(String[] args) throws IOException {
      Thread.ofPlatform().start(() -> Main.main(args));
      if (System.in.read() >= 0) {
        leak();
      }
    }

    private static void leak() {
      System.Logger log = System.getLogger(LeakyServer.class.getName());
      log.log(Level.ERROR, "attached", new IOException(MARK, new ArithmeticException(MARK)));
      log.log(Level.INFO, "bug: " + Bugs.describe(new IllegalStateException("a\n" + MARK)));
      log.log(Level.INFO, "record: " + new AttributeValue.S("] " + MARK));
      log.log(Level.INFO, "field", Field.of("item", "{\"S\":\"" + MARK + "\"}"));
      log.log(Level.INFO, "audit", Field.of("entry", new RecentLogs.Confidential(MARK)));
      log.log(Level.INFO, "stored key: " + "00".repeat(16) + HEX_MARK);
      log.log(Level.INFO, "url: " + System.getenv("EVENKEEL_OTLP_ENDPOINT"));
      log.log(Level.INFO, "variable: " + System.getenv("AWS_SECRET_ACCESS_KEY"));
      log.log(Level.INFO, "property: " + System.getProperty("aws.sessionToken"));
      System.getLogger("library").log(Level.WARNING, MARK);
      log.log(Level.INFO, "secret: {0}", SECRET);
      log.log(Level.INFO, "last leak");
    }
  }

  private Process start(String receiver) throws IOException {
    String url = "http://%s:%s@%s/%s?token=%s".formatted(MARK, MARK, receiver, MARK, MARK);
    Files.writeString(directory.resolve("evenkeel.properties"), "alertmanager=" + url + "," + url);
    ProcessBuilder server =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx300m",
            "-XX:TieredStopAtLevel=1",
            "-XX:ErrorFile=" + MARK,
            // This recording adds the environment and the command line to every other recording.
            "-XX:StartFlightRecording:name=" + MARK,
            "-Djava.io.tmpdir=" + directory,
            "-Daws.sessionToken=" + MARK + "-token",
            "-Dunrelated=" + MARK,
            "--enable-native-access=ALL-UNNAMED",
            "-cp",
            System.getProperty("java.class.path"),
            LeakyServer.class.getName(),
            "start",
            "--port=0",
            "--zones=1",
            "--slow-request=0ms",
            "--ready-file=ready",
            "--exit-with-parent",
            "--initial-key-id=root");
    server.environment().clear();
    server.environment().put("EVENKEEL_INITIAL_KEY_SECRET", SECRET);
    server.environment().put("EVENKEEL_ALARM_WEBHOOK", url);
    server.environment().put("EVENKEEL_OTLP_ENDPOINT", url);
    server.environment().put("AWS_SECRET_ACCESS_KEY", MARK + "-aws");
    server.environment().put("UNRELATED", MARK);
    return server
        .directory(directory.toFile())
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve("output").toFile())
        .start();
  }

  private String await(Process server, String name, String text) throws Exception {
    Path file = directory.resolve(name);
    while (!Files.exists(file) || !Files.readString(file).contains(text)) {
      assertThat(server.waitFor(50, TimeUnit.MILLISECONDS))
          .as(Files.readString(directory.resolve("output")))
          .isFalse();
    }
    return Files.readString(file).strip();
  }

  private static void useItems(AccessClient root) {
    String key = "'p':{'S':'" + MARK + "-key'}";
    String put = "{'TableName':'things','Item':{" + key + ",'v':{'S':'" + MARK + "-value'}}}";
    root.createTable("things", "").ok();
    root.call("PutItem", put).ok();
    root.call("GetItem", "{'TableName':'things','Key':{" + key + "}}").ok();
    assertThat(root.call("PutItem", put.replace("'v':{'S'", "'v':{'N'")).status()).isEqualTo(400);
    root.call("EvenkeelAdmin_1.SplitPartition", "{'TableName':'things','Key':{" + key + "}}").ok();
    root.call("EvenkeelAdmin_1.TestAlarms", "{}").ok();
  }

  @Test
  void hasNeitherSecretsNorItemData() throws Exception {
    String receiver = "127.0.0.1:" + ReservedPort.next();
    Process server = start(receiver);
    CollectedBundle bundle;
    try {
      String endpoint = await(server, "ready", "http");
      AccessClient root = new AccessClient(URI.create(endpoint), "root", SECRET, "");
      useItems(root);
      server.getOutputStream().write('\n');
      server.getOutputStream().flush();
      assertThat(await(server, "output", "last leak")).contains(SECRET, HEX_MARK);
      URI withPassword = URI.create(endpoint.replace("//", "//user:" + MARK + "@"));
      bundle =
          CollectedBundle.of(root.at(withPassword), directory, "--flight-recording=1s")
              .exitedWith(0);
    } finally {
      server.destroyForcibly().waitFor();
    }

    bundle
        .files()
        .forEach((name, content) ->
            assertThat(content).as(name).isNotEmpty().doesNotContainIgnoringCase(MARK, HEX_MARK));
    assertThat(bundle.file("node-1/settings.json"))
        .contains("initial-key-secret", "EVENKEEL_OTLP_ENDPOINT", receiver + ",http://" + receiver);
    assertThat(bundle.file("node-1/versions.json"))
        .contains("-Xmx300m", "-XX:TieredStopAtLevel=1", "-Dunrelated=[redacted]");
    assertThat(bundle.file("node-1/log.jsonl"))
        .contains(
            "Caused by: java.lang.ArithmeticException", "LeakyServer.leak", "secret: [redacted]");
    assertThat(bundle.file("node-1/slow-requests.json")).contains("PutItem", "ValidationException");
    assertThat(bundle.file("node-1/all-threads.txt")).contains("health-monitor");
    assertThat(bundle.file("node-1/metrics.txt"))
        .containsPattern("evenkeel_store_cache_hits_total\\S+ [1-9]");
    Path recording = directory.resolve("recording.jfr");
    Files.writeString(recording, bundle.file("node-1/recording.jfr"), StandardCharsets.ISO_8859_1);
    assertThat(RecordingFile.readAllEvents(recording)).isNotEmpty();
  }
}
