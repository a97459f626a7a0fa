package dev.evenkeel.node;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.frontend.api.Dispatcher;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.transfer.InitialTables;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/// Loads the tables of `--init` into a database that does not serve clients yet.
final class InitDirectory {
  private static final System.Logger LOGGER = System.getLogger(InitDirectory.class.getName());

  private InitDirectory() {}

  static void load(Path directory, Dispatcher database, boolean isDurable) throws CommandException {
    try {
      InitialTables.load(
          directory,
          (operation, request) -> call(database, operation, request),
          isDurable,
          warning -> LOGGER.log(System.Logger.Level.WARNING, warning));
    } catch (SyntaxException e) {
      throw CommandException.usage("--init: " + e.reason());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw CommandException.failure("the node was stopped while it loaded " + directory);
    }
  }

  private static Map<String, AttributeValue> call(
      Dispatcher database, String operation, AttributeValue request)
      throws ClientException, InterruptedException {
    BlockingQueue<Response> responses = new ArrayBlockingQueue<>(1);
    database.dispatch(
        database.operation(Operation.DYNAMODB + "." + operation),
        JsonText.bytes(request),
        responses::add);
    Response response = responses.take();
    Map<String, AttributeValue> members;
    try {
      members =
          response.length() == 0 ? Map.of() : Responses.members(JsonText.parse(response.body()));
    } catch (SyntaxException e) {
      throw new IllegalStateException("the response to " + operation + " is not JSON", e);
    }
    if (!response.error().isEmpty()) {
      throw new ClientException(
          response.error(),
          Responses.text(members.get("message")) + Responses.text(members.get("Message")));
    }
    return members;
  }
}
