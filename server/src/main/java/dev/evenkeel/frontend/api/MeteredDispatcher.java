package dev.evenkeel.frontend.api;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.monitoring.DataOperations;
import dev.evenkeel.platform.telemetry.MeteredRequest;
import dev.evenkeel.platform.telemetry.RequestMeters;
import org.jspecify.annotations.Nullable;

/// Counts each data-plane request for the region. The operations add the tables that it names.
public record MeteredDispatcher(Dispatcher operations, RequestMeters meters) implements Dispatcher {
  @Override
  public String operation(String target) {
    return operations.operation(target);
  }

  @Override
  public void dispatch(String operation, byte[] body, Caller reply) {
    count(operation, reply);
    operations.dispatch(operation, body, reply);
  }

  @Override
  public void reject(String operation, ApiException error, Caller reply) {
    count(operation, reply);
    operations.reject(operation, error, reply);
  }

  @Override
  public void deny(String operation, ApiException error, Caller reply) {
    operations.deny(operation, error, reply);
  }

  private void count(String operation, Caller caller) {
    @Nullable MeteredRequest request = caller.metered();
    if (request != null && DataOperations.contains(operation)) {
      request.setRegion(meters.region(DataOperations.isWrite(operation)));
    }
  }

  @Override
  public Response error(ApiException error) {
    return operations.error(error);
  }
}
