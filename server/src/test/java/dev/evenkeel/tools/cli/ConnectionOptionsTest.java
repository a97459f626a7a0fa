package dev.evenkeel.tools.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.evenkeel.tools.cli.shell.CommandContext;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/// Checks that all commands select their server and credentials in the same way. A new command is
/// included automatically.
class ConnectionOptionsTest {
  private static final FakeLauncher LAUNCHER = new FakeLauncher(Path.of("unused"));

  /// The commands that contact no cluster, or two, with their subcommands.
  private static final Set<String> OFFLINE =
      Set.of(
          "start",
          "init",
          "keys",
          "encryption",
          "restore region",
          "recover",
          "unblock",
          "fork",
          "dump",
          "migrate",
          "rehearse",
          "rollout status",
          "rollout pause",
          "completion",
          "help");

  /// The commands that run until they are stopped, or that contact a saved endpoint.
  private static final Set<String> NOT_SENT =
      Set.of("canary", "csm-agent", "rollout resume", "rollout abort");

  /// The arguments of the commands for which `100` in each required place is not enough.
  private static final Map<String, String> ARGUMENTS =
      Map.of(
          "search",
          "things [1]",
          "put",
          "places {}",
          "drop",
          "places --yes",
          "policy check",
          "GetItem --user ops",
          "import",
          "places -",
          "rollout",
          "--from 1 --to 2 --check true --restart true --dry-run",
          "gameday",
          "crash --fault-command true",
          "backup schedule",
          "nightly places --cron 100 --keep 7d",
          "alarms silence",
          "NodeDown --for 1h");

  @TempDir private Path directory;
  private final Map<String, String> variables = new HashMap<>();

  static Stream<String> commands() {
    CommandContext context = new CommandContext(Map.of(), System.out, System.err);
    return below(RootCommand.commands(LAUNCHER, context).all())
        .map(ConnectionOptionsTest::withArguments);
  }

  static Stream<String> sendingCommands() {
    return commands().filter(command -> !NOT_SENT.contains(command));
  }

  private static Stream<CommandLine> below(CommandLine parent) {
    return parent.getSubcommands().values().stream()
        .filter(line -> !OFFLINE.contains(name(line)))
        .flatMap(line -> Stream.concat(Stream.of(line), below(line)))
        .filter(line ->
            line.getSubcommands().isEmpty()
                || line.getCommandSpec().userObject() instanceof Callable);
  }

  private static String name(CommandLine line) {
    return line.getCommandSpec().qualifiedName().substring("evenkeel ".length());
  }

  private static String withArguments(CommandLine line) {
    String required =
        line.getCommandSpec().requiredArgs().stream()
            .map(each ->
                each instanceof CommandLine.Model.OptionSpec option
                    ? option.longestName() + " 100"
                    : "100")
            .collect(Collectors.joining(" "));
    return (name(line) + " " + ARGUMENTS.getOrDefault(name(line), required)).strip();
  }

  private String output(String command) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(bytes, true, UTF_8);
    RootCommand.run(command.split(" ", -1), LAUNCHER, new CommandContext(variables, out, out));
    return bytes.toString(UTF_8);
  }

  /// Each source has an invalid URL, so the error shows which source the command has selected.
  @ParameterizedTest
  @MethodSource("commands")
  void endpointSourcesHaveTheSamePrecedence(String command) {
    variables.put("AWS_ENDPOINT_URL_DYNAMODB", "");
    for (String name :
        List.of("EVENKEEL_ENDPOINT", "AWS_ENDPOINT_URL", "AWS_ENDPOINT_URL_DYNAMODB")) {
      variables.put(name, name);
      assertThat(output(command)).as(command).contains("'" + name + "' is not a URL");
    }
    assertThat(output(command + " --endpoint flag --region west")).contains("'flag' is not a URL");
  }

  @ParameterizedTest
  @MethodSource("sendingCommands")
  void requestsReachTheSelectedServerWithTheProfilesKey(String command) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("credentials"),
            "[ops]\naws_access_key_id=OPS\naws_secret_access_key=secret\n");
    List<String> signatures = new CopyOnWriteArrayList<>();
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          signatures.add(String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")));
          exchange.sendResponseHeaders(400, -1);
          exchange.close();
        });
    server.start();
    try {
      variables.put("AWS_ENDPOINT_URL", "http://127.0.0.1:" + server.getAddress().getPort());
      variables.put("AWS_SHARED_CREDENTIALS_FILE", file.toString());
      for (String flag : List.of(" --profile ops", "")) {
        variables.put("AWS_PROFILE", flag.isEmpty() ? "ops" : "other");
        signatures.clear();
        String output = output(command + flag);
        // A sweep is never signed, because only servers without access keys allow it.
        assertThat(signatures)
            .as("%s: %s", command, output)
            .isNotEmpty()
            .allMatch(each -> each.contains("Credential=OPS/") || command.startsWith("ttl sweep"));
      }
    } finally {
      server.stop(0);
    }
  }
}
