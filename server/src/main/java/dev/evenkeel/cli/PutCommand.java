package dev.evenkeel.cli;

import dev.evenkeel.client.CallFailure;
import dev.evenkeel.client.DynamoClient;
import dev.evenkeel.client.JsonText;
import dev.evenkeel.client.TextFault;
import dev.evenkeel.client.TypedForm;
import dev.evenkeel.model.AttributeValue;
import dev.evenkeel.text.SavedText;
import dev.evenkeel.transfer.PlainForm;
import java.io.IOException;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `evenkeel put`: writes an item.
@Command(
    name = "put",
    description = "Write an item, replacing any item with the same key.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    footer = {
      "",
      "  evenkeel put places '{\"country\":\"PT\",\"city\":\"Porto\"}'",
      "  evenkeel put places - < porto.json",
      "",
      "DynamoDB JSON is also accepted, for the whole item or for individual values: {\"SS\":[\"a\",\"b\"]} is"
          + " a set, {\"B\":\"aGk=\"} is binary.",
    })
final class PutCommand extends TableTask {
  @Parameters(index = "0", paramLabel = "TABLE", description = "Table name.")
  private String table = "";

  @Parameters(index = "1", paramLabel = "ITEM", description = "Item as JSON, or - to read it from standard input.")
  private String item = "";

  PutCommand(Surroundings surroundings) {
    super(surroundings);
  }

  @Override
  String table() {
    return table;
  }

  @Override
  int run(DynamoClient client) throws CallFailure, TextFault, Refusal, InterruptedException {
    if (!(JsonText.parse(item.equals("-") ? input() : item) instanceof AttributeValue.M json)) {
      throw Refusal.misuse("the item must be a JSON object, such as {\"city\":\"Porto\"}");
    }
    AttributeValue.M typed = TypedForm.ofItem(PlainForm.item(json));
    client.call("PutItem", Map.of("TableName", new AttributeValue.S(table), "Item", typed));
    return ExitCodes.DONE;
  }

  private String input() throws Refusal {
    try {
      SavedText input = SavedText.of(surroundings().in().readAllBytes());
      if (input.isGuess()) {
        throw Refusal.misuse("standard input is not valid UTF-8");
      }
      return input.text();
    } catch (IOException e) {
      throw Refusal.because("cannot read standard input: " + e.getMessage());
    }
  }
}
