package dev.evenkeel.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.config.SettingKey;
import dev.evenkeel.config.SettingTopic;
import dev.evenkeel.frontend.auth.AccessKey;
import dev.evenkeel.tools.cli.server.Banner;
import dev.evenkeel.tools.cli.server.ParentProcess;
import dev.evenkeel.tools.cli.shell.CommandContext;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RootCommandTest {
  private static final String SECRET = "0123456789abcdef";
  private static final Pattern COMMAND = Pattern.compile("(?m)^  ([a-z][a-z-]*) ");
  private static final Pattern OPTION = Pattern.compile("(?m)^ {6}--([a-z-]+)");

  @TempDir private Path directory;
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private final Map<String, String> variables = new HashMap<>(Map.of("SECRET", SECRET));
  private FakeLauncher launcher;

  @BeforeEach
  void createLauncher() {
    launcher = new FakeLauncher(directory);
  }

  @Test
  void helpAndVersionExitWithZero() {
    assertThat(run("--help")).isEqualTo(ExitCodes.OK);
    assertThat(out()).contains("start", "keys", "status").doesNotContain("rehearse");
    assertThat(run("--version")).isEqualTo(ExitCodes.OK);
    assertThat(out()).contains("evenkeel ", "(Java 25", ", commit ", ", cluster versions 6 to ");
    assertThat(run("start", "--help")).isEqualTo(ExitCodes.OK);
    assertThat(out()).contains("--port", "--bind", "--data-dir", "--in-memory", "--region");
  }

  @Test
  void everyCommandBelongsToOneGroup() {
    CommandContext context = new CommandContext(variables, System.out, System.err);
    Set<String> commands =
        RootCommand.commands(launcher, context).all().getHelp().subcommands().keySet();

    assertThat(names(HelpGroup.COMMANDS, true)).containsExactlyInAnyOrderElementsOf(commands);
    run("help", "all");
    assertThat(listed(COMMAND)).isEqualTo(names(HelpGroup.COMMANDS, true));
  }

  private static List<String> optionsOfStart(boolean isComplete) {
    return Stream.concat(
            Stream.of("check"),
            SettingTopic.all().stream().flatMap(topic -> topic.flagNames(isComplete).stream()))
        .toList();
  }

  @Test
  void completeHelpListsEverySettingByTopic() {
    run("help", "all", "start");
    assertThat(listed(OPTION)).isEqualTo(optionsOfStart(true));
  }

  @Test
  void shortHelpListsEverydayEntriesAndPointsToTheRest() {
    run("--help");
    assertThat(listed(COMMAND)).isEqualTo(names(HelpGroup.COMMANDS, false));
    assertThat(out())
        .contains("\nRun a server:\n  start ", "'evenkeel help all'")
        .doesNotContain("Test a cluster");
    assertThat(out().lines()).hasSizeLessThan(55).allMatch(line -> line.length() <= 80);

    run("start", "--help");
    assertThat(listed(OPTION)).isEqualTo(optionsOfStart(false));
    assertThat(out())
        .contains("\nServer:\n      --port", "'evenkeel help all start'")
        .doesNotContain("--short-retention");
    assertThat(out().lines()).hasSizeLessThan(65).allMatch(line -> line.length() <= 80);

    run("restore", "region", "--help");
    assertThat(out())
        .containsSubsequence("--master-key", "\nServer:", "'evenkeel help all restore region'");
  }

  @Test
  void completionKnowsEveryCommandAndSetting() {
    run("completion", "bash");

    assertThat(out()).contains(SettingTopic.allKeys().stream().map(SettingKey::flag).toList());
    assertThat(out())
        .contains(names(HelpGroup.COMMANDS, true).stream().map(name -> "=(" + name + ")").toList());
  }

  @Test
  void helpCommandPrintsTheSameAsTheFlag() {
    for (String command : List.of("", "start", "keys", "restore region")) {
      run((command + " --help").strip().split(" ", -1));
      String expected = out();
      assertThat(run(("help " + command).strip().split(" ", -1))).isEqualTo(ExitCodes.OK);
      assertThat(out()).startsWith("Usage: evenkeel " + command).isEqualTo(expected);
    }
  }

  @Test
  void helpCommandRejectsUnknownCommands() {
    assertThat(run("help", "qurey")).isEqualTo(ExitCodes.USAGE);
    assertThat(err()).isEqualTo("evenkeel: unknown command 'qurey'; did you mean 'query'?\n");
    assertThat(run("help", "keys", "frobnicate")).isEqualTo(ExitCodes.USAGE);
    assertThat(err()).endsWith("'frobnicate'; see evenkeel keys --help\n");
  }

  @Test
  void everySettingIsAnOptionOfStartAndRestore() {
    for (String command : List.of("help all start", "help all restore region")) {
      run(command.split(" ", -1));
      assertThat(out()).contains(SettingTopic.allKeys().stream().map(SettingKey::flag).toList());
      assertThat(out()).contains("--config=FILE", "(default: 8000)").doesNotContain("{default}");
    }
  }

  @Test
  void invalidSettingIsReportedWithItsSource() {
    variables.put("EVENKEEL_PORT", "x");
    assertThat(run("start")).isEqualTo(ExitCodes.USAGE);
    assertThat(err()).startsWith("evenkeel: EVENKEEL_PORT: 'x' is not");
    assertThat(run("start", "--port", "y")).isEqualTo(ExitCodes.USAGE);
    assertThat(err()).startsWith("evenkeel: --port: 'y' is not");
  }

  @Test
  void startReadsAnArgumentFile() throws IOException {
    Path file = Files.writeString(directory.resolve("arguments"), "--region eu-7\n");
    assertThat(run("start", "@" + file)).isEqualTo(ExitCodes.OK);
    assertThat(out()).contains("--region eu-7");
    assertThat(run("@" + Files.writeString(directory.resolve("all"), "start --port 0")))
        .isEqualTo(ExitCodes.OK);
    assertThat(run("start", "@" + directory)).isEqualTo(ExitCodes.USAGE);
    assertThat(err()).hasLineCount(1).contains("is a directory");
  }

  @Test
  void listOptionCanBeRepeated() {
    assertThat(run("start", "--cors-origin", "*", "--cors-origin", "bad"))
        .isEqualTo(ExitCodes.USAGE);
    assertThat(err()).contains("invalid origin 'bad'");
    assertThat(run("start", "--cors-origin", "bad", "--cors-origin", "*"))
        .isEqualTo(ExitCodes.USAGE);
  }

  @Test
  void unknownFlagIsOneLineAndCodeTwo() {
    assertThat(run("start", "--prot", "1")).isEqualTo(ExitCodes.USAGE);
    assertThat(err())
        .isEqualTo("evenkeel: Unknown options: '--prot', '1' (see evenkeel start --help)\n");
  }

  @Test
  void unknownCommandIsOneLineAndCodeTwo() {
    assertThat(run("strat")).isEqualTo(ExitCodes.USAGE);
    assertThat(err()).startsWith("evenkeel: ").hasLineCount(1).contains("strat");
    assertThat(run("qurey", "places")).isEqualTo(ExitCodes.USAGE);
    assertThat(err()).isEqualTo("evenkeel: unknown command 'qurey'; did you mean 'query'?\n");
  }

  @Test
  void helpExamplesFitTheTerminalWidth() {
    run("help", "all");
    List<String> commands = listed(COMMAND);
    assertThat(commands).contains("put", "import", "completion");
    for (String command : commands) {
      run(command, "--help");
      // An example that is too long wraps, leaving a flag at the start of a line.
      assertThat(out().lines().filter(line -> line.startsWith("--"))).as(command).isEmpty();
    }
  }

  @Test
  void rejectsUndecodableArguments() {
    assertThat(run("put", "places", "{\"city\":\"\uFFFD\uFFFDvora\"}")).isEqualTo(ExitCodes.USAGE);
    assertThat(err()).startsWith("evenkeel: ").contains("LC_ALL").hasLineCount(1);
  }

  @Test
  void failurePrintsOneLineAndExitsWithOne() {
    launcher.error = CommandException.failure("port 8000 is in use");
    assertThat(run("start")).isEqualTo(ExitCodes.FAILURE);
    assertThat(err()).isEqualTo("evenkeel: port 8000 is in use\n");
  }

  @Test
  void bugShowsItsStackTraceAndIsCode70() {
    launcher.bug = new IllegalStateException("impossible");
    assertThat(run("start")).isEqualTo(ExitCodes.BUG);
    assertThat(err()).contains("please report this bug", "IllegalStateException: impossible");
  }

  @Test
  void bannerShowsEndpointDataAndALineToCopy() {
    assertThat(run("start", "--region", "eu-1", "--data-dir", "x")).isEqualTo(ExitCodes.OK);
    assertThat(out())
        .contains(
            "endpoint   http://127.0.0.1:4711",
            "data       " + Path.of("x").toAbsolutePath(),
            "no access keys: accepts any credentials, loopback only",
            "aws dynamodb list-tables --endpoint-url http://127.0.0.1:4711 --region eu-1");
  }

  @Test
  void bannerWarnsThatInMemoryDataIsLost() {
    run("start", "--in-memory");
    assertThat(out()).contains("in memory (lost when the process exits)");
  }

  @Test
  void printsEndpointOnItsOwnLine() {
    run("start", "--port", "0");
    assertThat(out().lines()).contains("  endpoint   http://127.0.0.1:4711");
  }

  @Test
  void readyFileExistsWhileTheNodeRuns() throws IOException {
    Path file = Files.writeString(directory.resolve("ready"), "http://127.0.0.1:1\n");
    launcher.whileRunning = () -> assertThat(file).hasContent("http://127.0.0.1:4711\n");
    assertThat(run("start", "--ready-file", file.toString())).isEqualTo(ExitCodes.OK);
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void readyFileOfTheNextServerIsLeftAlone() throws IOException {
    Path file = Files.createFile(directory.resolve("ready"));
    launcher.whileRunning =
        () -> {
          try {
            Files.writeString(file, "http://127.0.0.1:2\n");
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        };
    assertThat(run("start", "--ready-file", file.toString())).isEqualTo(ExitCodes.OK);
    assertThat(file).hasContent("http://127.0.0.1:2\n");
  }

  @Test
  void rejectsUnusableReadyFileBeforeStarting() throws IOException {
    launcher.whileRunning = () -> fail("a node was started");
    Path notes = Files.writeString(directory.resolve("notes"), "mine");
    assertThat(run("start", "--ready-file", notes.toString())).isEqualTo(ExitCodes.FAILURE);
    assertThat(err()).contains(notes + " already exists with other content").hasLineCount(1);
    assertThat(notes).hasContent("mine");
    Path nowhere = directory.resolve("none").resolve("ready");
    assertThat(run("start", "--ready-file", nowhere.toString())).isEqualTo(ExitCodes.FAILURE);
    assertThat(err()).contains("no such directory: " + directory.resolve("none")).hasLineCount(1);
  }

  @Test
  void doesNotStartIfParentHasExited() {
    variables.put(ParentProcess.VARIABLE, "999999999");
    assertThat(run("start", "--exit-with-parent")).isEqualTo(ExitCodes.FAILURE);
    assertThat(err()).contains("not starting: the parent process has already exited");
  }

  @Test
  void nodeFailureExitsWithOne() {
    launcher.failure = Optional.of("the log cannot be synced");
    assertThat(run("start")).isEqualTo(ExitCodes.FAILURE);
    assertThat(err()).isEqualTo("evenkeel: stopped: the log cannot be synced\n");
  }

  @Test
  void keysAreAddedListedAndRemoved() throws IOException {
    assertThat(keys("add")).isEqualTo(ExitCodes.OK);
    String id = launcher.accessKeys().list().getFirst().id();
    assertThat(out()).contains("AWS_ACCESS_KEY_ID=" + id, "AWS_SECRET_ACCESS_KEY=");
    assertThat(keys("list")).isEqualTo(ExitCodes.OK);
    assertThat(out()).contains(id);
    assertThat(keys("remove", id)).isEqualTo(ExitCodes.OK);
    assertThat(launcher.accessKeys().isEmpty()).isTrue();
    assertThat(out()).contains("No access keys remain", "rejects every request");
    assertThat(keys("remove", id)).isEqualTo(ExitCodes.FAILURE);
    assertThat(err()).contains("access key " + id + " not found");
  }

  private int keys(String... arguments) {
    return run(
        Stream.of(List.of("keys"), List.of(arguments), List.of("--data-dir=" + directory))
            .flatMap(List::stream)
            .toArray(String[]::new));
  }

  @Test
  void addsKeyWithGivenIdAndSecret() throws IOException {
    assertThat(keys("add", "--id", "builder", "--secret-env", "SECRET")).isEqualTo(ExitCodes.OK);
    assertThat(launcher.accessKeys().list()).extracting(AccessKey::secret).contains(SECRET);
    assertThat(out()).doesNotContain(SECRET);
    assertThat(keys("add", "--id", "builder")).isEqualTo(ExitCodes.USAGE);
    assertThat(keys("add", "--id", "b", "--secret-env", "SECRET")).isEqualTo(ExitCodes.USAGE);
    assertThat(run("keys")).isEqualTo(ExitCodes.USAGE);
  }

  @Test
  void doesNotWarnWhileOtherKeysRemain() throws IOException {
    String id = launcher.accessKeys().add().id();
    launcher.accessKeys().add();
    assertThat(keys("remove", id)).isEqualTo(ExitCodes.OK);
    assertThat(out()).isEqualTo("removed " + id + "\n");
  }

  @Test
  void anyAddressIsShownAsLoopback() throws IOException {
    InetAddress any = InetAddress.getByAddress(new byte[4]);
    assertThat(Banner.endpoint(new InetSocketAddress(any, 80))).isEqualTo("http://127.0.0.1:80");
    InetAddress six = InetAddress.ofLiteral("::1");
    assertThat(Banner.endpoint(new InetSocketAddress(six, 80)))
        .isEqualTo("http://[0:0:0:0:0:0:0:1]:80");
  }

  private int run(String... args) {
    out.reset();
    err.reset();
    CommandContext context =
        new CommandContext(
            variables,
            new PrintStream(out, true, StandardCharsets.UTF_8),
            new PrintStream(err, true, StandardCharsets.UTF_8));
    return RootCommand.run(args, launcher, context);
  }

  private static List<String> names(List<HelpGroup> groups, boolean isComplete) {
    return groups.stream().flatMap(group -> group.names(isComplete).stream()).toList();
  }

  private List<String> listed(Pattern entry) {
    return entry.matcher(out()).results().map(match -> match.group(1)).toList();
  }

  private String out() {
    return out.toString(StandardCharsets.UTF_8);
  }

  private String err() {
    return err.toString(StandardCharsets.UTF_8);
  }
}
