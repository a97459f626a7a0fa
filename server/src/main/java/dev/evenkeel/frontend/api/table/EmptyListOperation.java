package dev.evenkeel.frontend.api.table;

import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Structure;

/// An operation that always returns an empty list, because its kind of resource cannot be created
/// yet. AWS responds the same way when a feature is unused.
///
/// @param list the name of the response member that holds the list
record EmptyListOperation(String name, Structure input, String list) implements Operation.Blocking {
  @Override
  public void needs(Members request, Needs needs) {
    needs.unscoped();
  }

  @Override
  public Response run(Members request) {
    return Response.ok(JsonOut.start().array(list).endArray());
  }
}
