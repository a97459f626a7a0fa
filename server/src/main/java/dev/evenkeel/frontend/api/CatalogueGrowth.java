package dev.evenkeel.frontend.api;

import dev.evenkeel.cluster.catalogue.Room;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.wire.Members;
import java.util.regex.Pattern;

/// Rejects a control-plane operation that adds to a full catalogue.
///
/// Every process keeps the catalogue in memory, and the quotas on its records allow gigabytes. The
/// system table cannot enforce the limit itself, because a deletion also writes records on its way.
public record CatalogueGrowth(Operation operation, Room room) implements ForwardingOperation {
  /// An update can only replace a record with a slightly larger one.
  private static final Pattern ADDING =
      Pattern.compile(
          "(Create|Put|Tag|Attach|Register|Enable|Import|Export|Bulk|StartBulk|RestoreTable|RestoreFrom).*");

  /// Whether an operation of any service adds records, going by its name.
  public static boolean adds(String operation) {
    return ADDING.matcher(operation).matches();
  }

  public static Operation limited(Operation operation, Room room) {
    return adds(operation.name()) ? new CatalogueGrowth(operation, room) : operation;
  }

  @Override
  public void run(Members members, Reply reply) {
    room.requireForRecords(ApiException.Kind.LIMIT_EXCEEDED);
    operation.run(members, reply);
  }
}
