package dev.evenkeel.node.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.frontend.api.Authorizer;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Origin;
import dev.evenkeel.frontend.api.backup.DeletedTableRecovery;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.transfer.FileParser;
import dev.evenkeel.tools.transfer.PageFormatter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/// Serves what the console needs besides the public API. None of these calls reads or changes a
/// table. Thread-safe.
final class ConsoleCalls {
  private static final int ACTIONS_MAX = 100;

  private final Authorizer authorizer;
  private final DeletedTableRecovery deletedTables;
  private final boolean isStatusPrivate;
  private final boolean hasTestControls;
  private final Supplier<String> status;

  /// One file at a time is converted, which bounds the memory and the CPU time.
  private final ReentrantLock converting = new ReentrantLock(true);

  /// @param status returns a summary of `/status`, which may be a few seconds old
  ConsoleCalls(
      Authorizer authorizer,
      DeletedTableRecovery deletedTables,
      boolean isStatusPrivate,
      boolean hasTestControls,
      Supplier<String> status) {
    this.hasTestControls = hasTestControls;
    this.authorizer = authorizer;
    this.deletedTables = deletedTables;
    this.isStatusPrivate = isStatusPrivate;
    this.status = status;
  }

  /// See [dev.evenkeel.frontend.http.NodeState#serveConsole].
  byte[] serve(String name, Origin origin, byte[] body) {
    try {
      return switch (name) {
        case "status" -> status(origin);
        case "permissions" -> permissions(origin, Responses.members(JsonText.parse(body)));
        case "deleted-table" -> deletedTable(origin, Responses.members(JsonText.parse(body)));
        case "parse", "format" -> convert(name, body);
        default -> throw ApiException.of(ApiException.Kind.UNKNOWN_OPERATION, null);
      };
    } catch (SyntaxException e) {
      throw ApiException.validation(e.reason());
    } catch (ClientException | IllegalArgumentException e) {
      throw ApiException.validation("invalid request: " + e.getMessage());
    }
  }

  private byte[] status(Origin origin) {
    if (isStatusPrivate) {
      authorizer.check(origin, "evenkeel:GetStatus", Needs::unscoped);
    }
    return status.get().getBytes(UTF_8);
  }

  /// Returns which of the `Actions` the caller may perform, on `TableName` if there is one, and
  /// whether the server has test controls.
  private byte[] permissions(Origin origin, Map<String, AttributeValue> request) {
    String table = Responses.text(request.get("TableName"));
    List<String> allowed =
        Responses.elements(request.get("Actions")).stream()
            .limit(ACTIONS_MAX)
            .map(Responses::text)
            .filter(action -> authorizer.allows(origin, action, table.isEmpty() ? null : table))
            .toList();
    return JsonOut.start()
        .strings("allowed", allowed)
        .bool("testControls", hasTestControls)
        .toLine();
  }

  /// Returns the start of the recovery window of the deleted table `TableName`, which no operation
  /// of DynamoDB reports.
  private byte[] deletedTable(Origin origin, Map<String, AttributeValue> request) {
    String table = Responses.text(request.get("TableName"));
    authorizer.check(origin, "dynamodb:RestoreTableToPointInTime", needs -> needs.table(table));
    return JsonOut.start()
        .number("earliestMillis", deletedTables.earliestRestorableMillis(table))
        .toLine();
  }

  private byte[] convert(String name, byte[] body) throws SyntaxException, ClientException {
    converting.lock();
    try {
      return name.equals("parse") ? FileParser.parse(body) : PageFormatter.format(body);
    } finally {
      converting.unlock();
    }
  }
}
