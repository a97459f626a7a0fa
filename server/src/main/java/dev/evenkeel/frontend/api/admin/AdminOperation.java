package dev.evenkeel.frontend.api.admin;

import dev.evenkeel.frontend.api.Caller;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Permissions;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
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

  /// An operation whose result depends on the caller's other permissions.
  interface Filtered extends AdminOperation {
    JsonOut respond(Members request, Permissions permissions);

    @Override
    default Response run(Members request, Caller caller, Permissions permissions) {
      return Response.ok(respond(request, permissions));
    }

    @Override
    default Response run(Members request) {
      return Response.ok(respond(request, (_, _) -> false));
    }
  }
}
