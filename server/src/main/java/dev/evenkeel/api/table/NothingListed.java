package dev.evenkeel.api.table;

import dev.evenkeel.api.Operation;
import dev.evenkeel.api.Response;
import dev.evenkeel.api.wire.JsonOut;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Structure;

/// An operation that always returns an empty list, because its kind of resource cannot be created
/// yet. AWS responds the same way when a feature is unused.
///
/// @param list the name of the response member that holds the list
record NothingListed(String name, Structure input, String list) implements Operation.Blocking {
  @Override
  public Response run(Members request) {
    return Response.ok(JsonOut.start().array(list).endArray());
  }
}
