package dev.evenkeel.frontend.api.admin;

import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.function.Function;

/// An admin operation that is defined by a function.
///
/// @param action performs it and returns the response; blocks
public record JsonOperation(String name, Structure input, Function<Members, JsonOut> action)
    implements AdminOperation {

  @Override
  public Response run(Members request) {
    return Response.ok(action.apply(request));
  }
}
