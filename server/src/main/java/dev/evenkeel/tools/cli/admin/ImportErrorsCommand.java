package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `evenkeel import-errors`: lists the lines that an import from a bucket has rejected.

@Command(
    name = "import-errors",
    description = "List the lines that ImportTable has rejected, as JSON lines.")
public final class ImportErrorsCommand extends ClientCommand {
  @Parameters(paramLabel = "IMPORT_ARN", description = "ARN of the import.")
  private String arn = "";

  public ImportErrorsCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(DynamoClient client) throws ClientException, InterruptedException {
    String token = "";
    do {
      Map<String, AttributeValue> page =
          client.call(
              DynamoClient.ADMIN + "ListImportErrors",
              JsonText.object("ImportArn", arn, "NextToken", token).values());
      Responses.elements(page.get("errors")).forEach(error -> print(JsonText.text(error)));
      token = Responses.text(page.get("NextToken"));
    } while (!token.isEmpty());
    return ExitCodes.OK;
  }
}
