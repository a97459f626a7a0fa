package dev.evenkeel.api.table;

import dev.evenkeel.api.Operation;
import dev.evenkeel.api.Response;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Structure;
import dev.evenkeel.model.ApiException;
import java.util.function.Function;

/// An operation that always fails with "not found", because its kind of resource cannot be created
/// yet.
///
/// @param refusal builds the error
record NothingFound(String name, Structure input, Function<Members, ApiException> refusal)
    implements Operation.Blocking {
  @Override
  public Response run(Members request) {
    throw refusal.apply(request);
  }
}
