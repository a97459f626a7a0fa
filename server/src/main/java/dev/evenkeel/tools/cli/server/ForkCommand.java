package dev.evenkeel.tools.cli.server;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.config.SettingTopic;
import dev.evenkeel.data.admin.ForkNotice;
import dev.evenkeel.data.text.JsonRecords;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.platform.file.DurableFiles;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.SettingOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `evenkeel fork`: lets a cluster continue that has stopped because it is a copy.
@Command(
    name = "fork",
    description = "Continue a cluster that has stopped because it runs on copied directories.",
    footer = {
      "",
      "Run it on one storage node while the nodes are running, with the user and the settings of 'start'.",
      "Without --clone or --moved, the copy takes the place of the original.",
      "Without --yes, it shows what would happen and changes nothing."
    })
public final class ForkCommand implements Callable<Integer> {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final int POLLS_MAX = 300;

  private final CommandContext context;

  @Option(names = "--clone", description = "Run beside the original, without its peers.")
  private boolean isClone;

  @Option(
      names = "--moved",
      description = "Continue unchanged, because this is the original with its latest files.")
  private boolean isMoved;

  @Option(names = "--yes", description = "Continue, and accept the effects.")
  private boolean isConfirmed;

  @Mixin private SettingOptions options = new SettingOptions(SettingTopic.allKeys());

  public ForkCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws CommandException, InterruptedException {
    if (isClone && isMoved) {
      throw CommandException.usage("--clone cannot be combined with --moved");
    }
    ForkNotice.Way way =
        isClone ? ForkNotice.Way.CLONE : isMoved ? ForkNotice.Way.MOVED : ForkNotice.Way.PUT_BACK;
    Path directory = options.read(context).dataDirectory();
    try {
      show(read(directory), way);
      if (isConfirmed) {
        request(directory, way);
      }
    } catch (IOException e) {
      throw CommandException.failure("cannot fork: " + RecoverCommand.reason(e));
    }
    context
        .out()
        .println(
            isConfirmed
                ? "The cluster continues. Run 'evenkeel status --wait'."
                : "Nothing was changed. To go ahead, repeat the command with --yes.");
    return ExitCodes.OK;
  }

  private static ForkNotice read(Path directory) throws IOException, CommandException {
    Path file = directory.resolve(ForkNotice.FILE);
    try {
      return JsonRecords.read(ForkNotice.class, Files.readString(file));
    } catch (NoSuchFileException _) {
      throw CommandException.failure(
          "the node in "
              + directory
              + " has not stopped as a copy; start all nodes, and pass the settings of 'start'");
    } catch (SyntaxException e) {
      throw CommandException.failure(file + " is damaged (" + e.reason() + "); restart the node");
    }
  }

  private void show(ForkNotice notice, ForkNotice.Way way) throws CommandException {
    ForkNotice.Choice choice = notice.choice(way);
    if (choice.refusal() != null) {
      throw CommandException.failure("cannot fork: " + choice.refusal());
    }
    context.out().println("This cluster is a copy, because " + notice.evidence() + ".");
    context
        .out()
        .println(
            switch (way) {
              case PUT_BACK ->
                  "It takes the place of the original. If the original is to continue, pass --clone. If it has only moved, pass --moved.";
              case CLONE -> "It runs beside the original.";
              case MOVED -> "It continues as the original.";
            });
    choice.effects().forEach(effect -> context.out().println("  " + effect));
  }

  /// The node deletes the request when it has decided, and the notice first if it has agreed.
  private static void request(Path directory, ForkNotice.Way way)
      throws IOException, CommandException, InterruptedException {
    Path request = directory.resolve(ForkNotice.REQUEST_FILE);
    DurableFiles.replace(
        request,
        null,
        next -> {
          Files.writeString(next, way.name());
          // The node could not open a file of root.
          Files.setOwner(next, Files.getOwner(directory.resolve(ForkNotice.FILE)));
        });
    for (int polls = 0; polls < POLLS_MAX && Files.exists(request); polls++) {
      Thread.sleep(POLL_INTERVAL);
    }
    if (Files.deleteIfExists(request)) {
      throw CommandException.failure(
          "the node has not responded; check that it is running and has a quorum, and retry");
    }
    if (Files.exists(directory.resolve(ForkNotice.FILE))) {
      throw CommandException.failure("the node has rejected the request; repeat the command");
    }
  }
}
