package dev.evenkeel.frontend.api.admin;

import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.wire.Members;

/// An operation of the operator API. It needs the action `evenkeel:<name>`, on the table that the
/// request names, if any.
public interface AdminOperation extends Operation.Blocking {
  @Override
  default String service() {
    return AdminOperations.SERVICE;
  }

  @Override
  default void needs(Members request, Needs needs) {
    needs.table(request.text("TableName"));
  }
}
