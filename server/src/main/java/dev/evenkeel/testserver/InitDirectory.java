package dev.evenkeel.testserver;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.IntegrationSettings;
import dev.evenkeel.config.Settings;
import dev.evenkeel.config.TestSettings;
import dev.evenkeel.control.testing.TestSession;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.frontend.api.Dispatcher;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.template.Project;
import dev.evenkeel.tools.transfer.InitialTables;
import dev.evenkeel.tools.transfer.SavedTables;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Loads the tables of `--init` or of a snapshot into a database that does not serve clients yet.
public final class InitDirectory {
  private static final System.Logger LOGGER = System.getLogger(InitDirectory.class.getName());

  private InitDirectory() {}

  /// @param session null without test controls
  public static void load(Settings settings, Dispatcher database, @Nullable TestSession session)
      throws CommandException {
    TestSession.@Nullable Snapshot snapshot = session == null ? null : session.initialState();
    if (snapshot != null) {
      try {
        snapshot.loader().accept(database);
      } catch (ApiException e) {
        throw CommandException.failure(String.valueOf(e.getMessage()));
      }
    } else if (!settings.get(TestSettings.INIT).isEmpty()) {
      Project project =
          loadFiles(settings, database, session == null ? _ -> {} : session::onInitWarning);
      if (session != null) {
        session.setRoles(project.roles());
      }
    }
  }

  /// Copies the tables, items and triggers. Blocks.
  ///
  /// @throws ApiException if that fails
  static TestSession.Snapshot snapshot(Dispatcher database, long freeBytes) {
    SavedTables saved = attempt("save", database, server -> SavedTables.take(server, freeBytes));
    return new TestSession.Snapshot(
        saved.bytes(),
        empty ->
            attempt(
                "load",
                empty,
                server -> {
                  saved.load(server);
                  return saved;
                }));
  }

  private interface Step {
    SavedTables run(InitialTables.Server server) throws ClientException, InterruptedException;
  }

  private static SavedTables attempt(String verb, Dispatcher database, Step step) {
    try {
      return step.run((operation, request) -> call(database, operation, request));
    } catch (ClientException e) {
      throw ApiException.validation("Cannot " + verb + " the current state: " + e.reason());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw ResettableDispatcher.resetting();
    }
  }

  private static Project loadFiles(
      Settings settings, Dispatcher database, Consumer<String> warnings) throws CommandException {
    Project.Options options =
        new Project.Options(
            settings.region(),
            settings.get(TestSettings.INIT_VALUES),
            settings.get(IntegrationSettings.FUNCTIONS).keySet(),
            note -> LOGGER.log(System.Logger.Level.INFO, note),
            warnings.andThen(warning -> LOGGER.log(System.Logger.Level.WARNING, warning)));
    try {
      return InitialTables.load(
          settings.get(TestSettings.INIT),
          options,
          (operation, request) -> call(database, operation, request),
          settings.usesDisk());
    } catch (SyntaxException e) {
      throw CommandException.usage("--init: " + e.reason());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw CommandException.failure("the node was stopped while it loaded --init");
    }
  }

  private static Map<String, AttributeValue> call(
      Dispatcher database, String operation, AttributeValue request)
      throws ClientException, InterruptedException {
    BlockingQueue<Response> responses = new ArrayBlockingQueue<>(1);
    database.dispatch(
        database.operation(
            operation.startsWith("Lambda.")
                ? operation.replace("Lambda", Operation.LAMBDA)
                : Operation.DYNAMODB + "." + operation),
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
