package dev.evenkeel.tools.cli.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.evenkeel.kit.Json;
import dev.evenkeel.tools.cli.FakeLauncher;
import dev.evenkeel.tools.cli.RootCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Tests the warnings and the exit status of `evenkeel archive verify`.
class ArchiveCommandTest {
  private static final String FAILING = "'auditsUpTo':1,'warnings':['cannot archive (node 2)']";

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  /// Runs the command against a node that returns these members in order, and then repeats the
  /// last. The first response is that to the request for an audit.
  private int verify(List<String> responses, String... options) throws IOException {
    Queue<String> remaining = new ConcurrentLinkedQueue<>(responses);
    HttpServer node =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext(
        "/",
        exchange -> {
          String members = remaining.size() > 1 ? remaining.remove() : remaining.element();
          byte[] body = Json.bytes("{'request':1," + members + "}");
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    node.start();
    try {
      PrintStream printed = new PrintStream(output, true, UTF_8);
      String endpoint = "http://127.0.0.1:" + node.getAddress().getPort();
      return RootCommand.run(
          Stream.concat(Stream.of("archive", "verify", "--endpoint", endpoint), Stream.of(options))
              .toArray(String[]::new),
          new FakeLauncher(Path.of("unused")),
          new CommandContext(Map.of(), printed, printed));
    } finally {
      node.stop(0);
    }
  }

  @Test
  void nodeThatCannotArchiveFailsTheVerification() throws IOException {
    assertThat(verify(List.of(FAILING))).isEqualTo(1);
    assertThat(output.toString(UTF_8)).contains("cannot archive (node 2)", "needs attention");
    assertThat(verify(List.of(FAILING), "--strict")).isEqualTo(1);
  }

  @Test
  void strictVerificationDoesNotWaitForTheEndOfAnOutage() throws IOException {
    assertThat(verify(List.of("'auditsUpTo':0,'problem':'unreachable'"), "--strict")).isEqualTo(1);
  }

  @Test
  void clearedAlarmIsNoWarningAndHidesNone() throws IOException {
    String cleared = "'clearedAlarm':'a gap'";
    String lingering = "'auditsUpTo':1,'warnings':['a gap (node 1)']";

    assertThat(verify(List.of(cleared, lingering, "'auditsUpTo':1"), "--strict")).isZero();
    assertThat(verify(List.of(cleared, lingering, FAILING), "--strict")).isEqualTo(1);
  }
}
