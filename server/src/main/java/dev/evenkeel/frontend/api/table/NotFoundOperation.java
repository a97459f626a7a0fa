package dev.evenkeel.frontend.api.table;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.function.Function;

/// An operation that always fails with "not found", because its kind of resource cannot be created
/// yet.
///
/// @param error builds the error
record NotFoundOperation(String name, Structure input, Function<Members, ApiException> error)
    implements Operation.Blocking {
  @Override
  public void needs(Members request, Needs needs) {
    needs.table(request.text("TableName"));
  }

  @Override
  public Response run(Members request) {
    throw error.apply(request);
  }
}
