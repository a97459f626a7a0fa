package dev.evenkeel.tools.cli.replica;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.TextTable;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Fields;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import java.util.List;
import java.util.Map;

/// Base class for the commands that call the admin operations of global tables.
abstract class ReplicaCommand extends ClientCommand {
  ReplicaCommand(CommandContext context) {
    super(context);
  }

  /// Calls an admin operation with alternating member names and values.
  static Map<String, AttributeValue> call(DynamoClient client, String operation, Object... members)
      throws ClientException, InterruptedException {
    return client.call(DynamoClient.ADMIN + operation, JsonText.object(members).values());
  }

  /// Like [#call], for a response that decides something.
  static Fields callTyped(DynamoClient client, String operation, Object... members)
      throws ClientException, InterruptedException {
    return new Fields(operation, call(client, operation, members));
  }

  static String text(Map<String, AttributeValue> object, String member) {
    return Responses.text(object.get(member));
  }

  final void printTable(List<String> headings, List<List<String>> rows) {
    TextTable table = new TextTable(Integer.MAX_VALUE);
    table.add(headings);
    rows.forEach(table::add);
    table.lines().forEach(this::print);
  }
}
