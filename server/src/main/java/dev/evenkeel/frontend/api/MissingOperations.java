package dev.evenkeel.frontend.api;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.List;

/// The errors for operations that Evenkeel does not have.
public final class MissingOperations {
  /// A legacy request is not authenticated, so a larger one is not parsed.
  private static final int PARSED_BYTES_MAX = 64 << 10;

  private static final Structure.Builder REPLICA = Structure.of("ReplicaUpdate");
  private static final Member<Members> CREATE =
      REPLICA.optional("Create", Structure.of("CreateReplicaAction").build());
  private static final Structure.Builder UPDATE = Structure.of("UpdateGlobalTableInput");
  private static final Member<String> NAME =
      UPDATE.required(
          "GlobalTableName", Shape.name(Limits.TABLE_NAME_CHARS_MIN, Limits.TABLE_NAME_CHARS_MAX));
  private static final Member<List<Members>> REPLICAS =
      UPDATE.optional("ReplicaUpdates", Shape.list(REPLICA.build()));
  private static final Structure LEGACY_UPDATE = UPDATE.build();

  private MissingOperations() {}

  /// As in AWS, the error has no message if DynamoDB has no such operation either.
  ///
  /// @param target the value of `X-Amz-Target`
  public static ApiException error(String target, byte[] body) {
    String name =
        target.startsWith(Operation.DYNAMODB + ".")
            ? target.substring(target.indexOf('.') + 1)
            : "";
    return switch (name) {
      case "CreateGlobalTable" -> legacyVersion();
      case "UpdateGlobalTable" -> ofLegacyUpdate(body, "Global table not found: ");
      case "UpdateGlobalTableSettings" -> ofLegacyUpdate(body, "");
      case "StartBulkOperation",
          "StartBulkPutItems",
          "DescribeBulkOperation",
          "ListBulkOperations",
          "CancelBulkOperation" ->
          ApiException.of(ApiException.Kind.UNKNOWN_OPERATION, "Evenkeel does not support " + name);
      default -> ApiException.of(ApiException.Kind.UNKNOWN_OPERATION, null);
    };
  }

  /// AWS rejects a new replica of a legacy global table outright. Any other update finds no table.
  private static ApiException ofLegacyUpdate(byte[] body, String prefix) {
    if (body.length > PARSED_BYTES_MAX) {
      return legacyVersion();
    }
    try {
      Members request = LEGACY_UPDATE.read(body);
      return request.get(REPLICAS, List.of()).stream().anyMatch(update -> update.has(CREATE))
          ? legacyVersion()
          : noGlobalTable(prefix, request.need(NAME));
    } catch (ApiException invalid) {
      return invalid;
    }
  }

  /// @param prefix the start of the message, which differs between operations
  public static ApiException noGlobalTable(String prefix, String name) {
    return ApiException.of(
        ApiException.Kind.GLOBAL_TABLE_NOT_FOUND,
        prefix + "Global table with name: '" + name + "' does not exist.");
  }

  private static ApiException legacyVersion() {
    return ApiException.validation(
        "One or more parameter values were invalid: DynamoDB global tables version 2017.11.29 is not supported. We recommend using DynamoDB global tables version 2019.11.21, instead of version 2017.11.29 (Legacy).");
  }
}
