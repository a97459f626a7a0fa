package dev.evenkeel.tools.cli.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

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
import java.util.concurrent.CopyOnWriteArrayList;

/// Runs commands against a node with fixed responses.
final class ScriptedNode {
  /// The bodies of the requests that the node has received.
  final List<String> requests = new CopyOnWriteArrayList<>();

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  String output() {
    return output.toString(UTF_8);
  }

  /// @param responses the members of each response, in order; the last is repeated
  /// @return the exit status
  int run(List<String> responses, String command) throws IOException {
    Queue<String> remaining = new ConcurrentLinkedQueue<>(responses);
    HttpServer node =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext(
        "/",
        exchange -> {
          requests.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
          String members = remaining.size() > 1 ? remaining.remove() : remaining.element();
          byte[] body = Json.bytes("{" + members + "}");
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    node.start();
    try {
      PrintStream printed = new PrintStream(output, true, UTF_8);
      return RootCommand.run(
          (command + " --endpoint http://127.0.0.1:" + node.getAddress().getPort()).split(" +"),
          new FakeLauncher(Path.of("unused")),
          new CommandContext(Map.of(), printed, printed));
    } finally {
      node.stop(0);
    }
  }
}
