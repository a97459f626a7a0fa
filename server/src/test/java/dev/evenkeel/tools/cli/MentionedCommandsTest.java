package dev.evenkeel.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.node.NodeLauncher;
import dev.evenkeel.tools.cli.shell.CommandContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Tests that every command in a message, a script or a page fits the CLI's grammar. A mention may
/// omit required arguments, and may have placeholders as values.
class MentionedCommandsTest {
  private static final CommandSpec ROOT =
      RootCommand.commands(new NodeLauncher(), new CommandContext(Map.of(), System.out, System.err))
          .all()
          .getCommandSpec();

  private static final List<String> PLACES =
      List.of(
          "README.md",
          "CHANGELOG.md",
          "CONTRIBUTING.md",
          "SECURITY.md",
          "bench/README.md",
          "docs",
          "deploy",
          "monitoring",
          "packaging",
          "server/src/main");

  /// Each matches the arguments of a command: in a message, in inline code, and in a shell.
  private static final List<Pattern> MENTIONS =
      List.of(
          Pattern.compile("(?:['\"(] *|%n +|<code>)evenkeel ([a-z-][^'\"`<()\\\\%\n]*)"),
          Pattern.compile("`(?:sudo |\\./)?evenkeel ([^`\n]+)"),
          Pattern.compile("(?m)(?:^ *|[$|&] |do |-- |… )(?:\\./)?evenkeel ([a-z-][^`\n]*)"));

  /// Inline code that omits `evenkeel`, such as `scrub repair`.
  private static final Pattern SHORT =
      Pattern.compile(
          "`((?:" + String.join("|", ROOT.subcommands().keySet()) + ") [a-z-][^`\n]*)`");

  /// The other texts that follow the word `evenkeel`.
  private static final Pattern PROSE =
      Pattern.compile(
          "bench: |clients|console session|data directory,.*|ended with .*|key ID|object");

  private static final Pattern WORD = Pattern.compile("(?:'[^']*'|\"[^\"]*\"|\\S)+");
  private static final Pattern END = Pattern.compile("[|&#<>;\\\\\\[…].*|2>.*|--|COMMAND");

  @Test
  void everyMentionedCommandParses() throws IOException {
    Map<String, Path> mentions = new TreeMap<>();
    for (String place : PLACES) {
      try (Stream<Path> files = Files.walk(Path.of("..", place))) {
        for (Path file :
            files
                .filter(each -> Files.isRegularFile(each) && !each.toString().endsWith(".png"))
                .toList()) {
          mentionsIn(file).forEach(each -> mentions.put(each, file));
        }
      }
    }

    assertThat(mentions).hasSizeGreaterThan(200);
    mentions.keySet().removeIf(each -> PROSE.matcher(each).matches() || parses(each));
    assertThat(mentions).isEmpty();
  }

  @Test
  void detectsUnknownCommandsOptionsAndArguments() {
    assertThat(List.of("archive status", "stats", "status --all-of-it", "nodes list"))
        .noneMatch(MentionedCommandsTest::parses);
  }

  private static Stream<String> mentionsIn(Path file) throws IOException {
    String content = Files.readString(file);
    boolean isPage = file.toString().endsWith(".md");
    if (!isPage && !content.contains("evenkeel ") && !content.contains("evenkeel\"")) {
      return Stream.empty();
    }
    // Joins concatenated strings and continued lines, and replaces the actions of Helm's templates.
    String text = content.replaceAll("\"\\s+\\+ \"|\\\\\n", "").replaceAll("\\{\\{ .*? }}", "X");
    return Stream.concat(MENTIONS.stream(), isPage ? Stream.of(SHORT) : Stream.empty())
        .flatMap(pattern -> pattern.matcher(text).results())
        .map(match -> match.group(1));
  }

  private static boolean parses(String arguments) {
    Deque<String> words =
        WORD.matcher(arguments.split(", | {3,}(?=[a-z])", 2)[0])
            .results()
            .map(MatchResult::group)
            .takeWhile(word -> !END.matcher(word).matches())
            .collect(Collectors.toCollection(ArrayDeque::new));
    CommandSpec command = ROOT;
    int position = 0;
    while (!words.isEmpty()) {
      String word = words.remove();
      CommandLine subcommand = command.subcommands().get(word);
      if (position == 0 && subcommand != null) {
        command = subcommand.getCommandSpec();
      } else if (word.matches("--?[a-z].*")) {
        OptionSpec option = command.optionsMap().get(word.split("=", 2)[0]);
        if (option == null) {
          return false;
        }
        if (option.arity().max() > 0
            && !word.contains("=")
            && !words.isEmpty()
            && !words.element().startsWith("--")) {
          words.remove();
        }
      } else {
        int index = position++;
        if (command.positionalParameters().stream()
            .noneMatch(each -> each.index().contains(index))) {
          return false;
        }
      }
    }
    return true;
  }
}
