package dev.evenkeel.tools.cli.support;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.config.SettingValue;
import dev.evenkeel.platform.file.DurableFiles;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.NodeUrls;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.HttpTransport;
import dev.evenkeel.tools.client.Target;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `evenkeel support-bundle`: collects the diagnostics of every reachable process in a ZIP file.
@Command(
    name = "support-bundle",
    description = "Collect diagnostics from every reachable process in a ZIP file.",
    footer = {
      "",
      "The command needs no quorum. Secrets and item data are left out.",
      "It exits with status 7 if the bundle was written but a process or a file is missing."
    })
public final class SupportBundleCommand extends ClientCommand {
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration PART_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration RECORDING_MAX = Duration.ofMinutes(1);

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FILE",
      description =
          "File to create, or - for standard output (default: evenkeel-support-TIME.zip).")
  private @Nullable String output;

  @Option(
      names = "--flight-recording",
      paramLabel = "DURATION",
      description = "Also profile each process for this time, such as 20s (at most 60s).")
  private String recording = "0";

  @Mixin private NodeUrls urls = new NodeUrls();

  public SupportBundleCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(DynamoClient client)
      throws ClientException, CommandException, InterruptedException {
    Duration duration = new SettingValue("--flight-recording", recording).duration();
    if (duration.compareTo(RECORDING_MAX) > 0) {
      throw CommandException.usage("--flight-recording: '" + recording + "' is longer than 60s");
    }
    String time = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString().replaceAll("[-:]", "");
    Path file =
        new SettingValue("--output", output == null ? "evenkeel-support-" + time + ".zip" : output)
            .path();
    try {
      return "-".equals(output)
          ? collect(context().out(), "the bundle", client.target(), duration)
          : write(file, client.target(), duration);
    } catch (IOException e) {
      String reason =
          switch (e) {
            case FileAlreadyExistsException _ -> "it already exists";
            case NoSuchFileException _ -> "its directory does not exist";
            case AccessDeniedException _ -> "permission denied";
            default -> String.valueOf(e.getMessage());
          };
      throw CommandException.failure(
          "cannot write " + file + ": " + reason + "; choose another file with --output");
    }
  }

  private int write(Path file, Target target, Duration duration)
      throws IOException, ClientException, CommandException, InterruptedException {
    OutputStream out =
        Files.newOutputStream(
            Files.createFile(file, DurableFiles.permissions(file, DurableFiles.PRIVATE)));
    try (out) {
      return collect(out, file.toString(), target, duration);
    } catch (IOException | ClientException | CommandException | InterruptedException e) {
      Files.delete(file);
      throw e;
    }
  }

  /// Writes the bundle, and reports the result on standard error.
  private int collect(OutputStream out, String name, Target target, Duration duration)
      throws IOException, ClientException, CommandException, InterruptedException {
    HttpTransport transport = HttpTransport.like(target).withTimeout(PROBE_TIMEOUT);
    PrintStream err = context().err();
    Bundle bundle = new Bundle(out);
    List<Discovery.Reached> processes;
    try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
      processes =
          new Discovery(transport, executor, target.endpoint(), urls.given())
              .run(bundle::markMissing);
      err.println("Collecting from " + count(processes) + "...");
      new Download(transport.withTimeout(PART_TIMEOUT.plus(duration)), duration, bundle)
          .run(processes, executor);
      bundle.finish(processes);
    }
    if (out instanceof PrintStream stream && stream.checkError()) {
      throw CommandException.failure("cannot write the bundle to standard output");
    }
    bundle.missing().forEach((part, reason) -> err.println("Missing " + part + ": " + reason));
    boolean isComplete = bundle.missing().isEmpty();
    err.println("Wrote " + name + " (" + count(processes) + (isComplete ? ")." : ", incomplete)."));
    return isComplete ? ExitCodes.OK : ExitCodes.INCOMPLETE;
  }

  private static String count(List<?> processes) {
    return processes.size() + (processes.size() == 1 ? " process" : " processes");
  }
}
