package dev.evenkeel.control.trigger.api;

import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.wire.Members;

/// An operation of Lambda's API.
interface LambdaOperation extends Operation.WithCaller {
  @Override
  default String service() {
    return Operation.LAMBDA;
  }

  /// Returns a prefixed name, because DynamoDB has operations with the same names.
  @Override
  default String id() {
    return "Lambda." + name();
  }

  /// An operation on an existing mapping. Its permissions depend on the mapping's function and
  /// tags, which only a blocking read can provide, so it calls [Mappings#authorized] when it runs.
  interface OnMapping extends LambdaOperation {
    @Override
    default void needs(Members request, Needs needs) {}
  }
}
