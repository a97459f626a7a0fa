package dev.evenkeel.frontend.api.admin;

import dev.evenkeel.frontend.api.Permissions;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.function.BiFunction;
import java.util.function.Function;

/// An admin operation that is defined by a function.
///
/// @param action performs it and returns the response; blocks
public record JsonOperation(
    String name, Structure input, BiFunction<Members, Permissions, JsonOut> action)
    implements AdminOperation.Filtered {
  public JsonOperation(String name, Structure input, Function<Members, JsonOut> action) {
    this(name, input, (request, _) -> action.apply(request));
  }

  @Override
  public JsonOut respond(Members request, Permissions permissions) {
    return action.apply(request, permissions);
  }
}
