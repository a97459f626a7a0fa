package dev.evenkeel.control.testing;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.Caller;
import dev.evenkeel.frontend.api.Dispatcher;
import dev.evenkeel.frontend.api.Response;
import java.util.Set;

/// Records the requests that clients send to DynamoDB and its streams.
///
/// @param recorded the IDs of their operations
public record RecordingDispatcher(Dispatcher operations, Set<String> recorded, TestSession session)
    implements Dispatcher {
  @Override
  public String operation(String target) {
    return operations.operation(target);
  }

  @Override
  public void dispatch(String operation, byte[] body, Caller reply) {
    boolean isRecorded = recorded.contains(operation) && reply.origin().address() != null;
    if (reply.origin().address() != null) {
      session.onOperation(operation);
    }
    operations.dispatch(
        operation, body, isRecorded ? session.record(operation, body, reply) : reply);
  }

  @Override
  public void reject(String operation, ApiException error, Caller reply) {
    operations.reject(operation, error, reply);
  }

  @Override
  public void deny(String operation, ApiException error, Caller reply) {
    operations.deny(operation, error, reply);
  }

  @Override
  public Response error(ApiException error) {
    return operations.error(error);
  }
}
