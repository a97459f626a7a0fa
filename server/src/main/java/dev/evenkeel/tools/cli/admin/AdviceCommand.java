package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.advice.Advice;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel advice`: the mistakes that the requests of a test run show.
@Command(
    name = "advice",
    description = "Report the mistakes and the costliest tests that recorded requests show.",
    footer = {"", "The test plugins run this command at the end of each test run."})
public final class AdviceCommand extends ClientCommand {
  @Parameters(
      paramLabel = "FILE",
      description = "The record of a test run (default: the requests of the running test server).")
  private List<Path> files = new ArrayList<>();

  @Option(
      names = "--accept",
      paramLabel = "NAME",
      split = ",",
      description = "Leave out these findings, such as lost-update:orders.")
  private List<String> accepted = new ArrayList<>();

  @Option(names = "--fail", description = "Exit with status 1 if there is a finding.")
  private boolean fails;

  public AdviceCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected OptionalInt runWithoutServer() throws CommandException {
    return files.isEmpty()
        ? OptionalInt.empty()
        : OptionalInt.of(show(RecordFiles.query(files, advice -> advice.report(accepted))));
  }

  @Override
  protected int run(DynamoClient client) throws ClientException, InterruptedException {
    Map<String, AttributeValue> response =
        client.call(DynamoClient.ADMIN + "GetAdvice", JsonText.object("Accept", accepted).values());
    return show(
        new Advice.Report(
            (int) Responses.number(response.get("findings")),
            Responses.text(response.get("report"))));
  }

  private int show(Advice.Report report) {
    if (!report.text().isEmpty()) {
      print(report.text());
    }
    return fails && report.findings() > 0 ? ExitCodes.FAILURE : ExitCodes.OK;
  }
}
