package dev.evenkeel.frontend.api;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.monitoring.DataOperations;
import dev.evenkeel.platform.telemetry.MeteredRequest;
import dev.evenkeel.platform.telemetry.RequestMeters;
import dev.evenkeel.platform.telemetry.RequestTrace;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Traces each request, and counts those of the data plane for the region. The operations add the
/// tables that it names.
///
/// @param traces starts the trace of an operation
public record MeteredDispatcher(
    Dispatcher operations, RequestMeters meters, Function<String, RequestTrace> traces)
    implements Dispatcher {
  @Override
  public String operation(String target) {
    return operations.operation(target);
  }

  @Override
  public void dispatch(String operation, byte[] body, Caller reply) {
    start(operation, reply).run(() -> operations.dispatch(operation, body, reply));
  }

  @Override
  public void reject(String operation, ApiException error, Caller reply) {
    start(operation, reply).run(() -> operations.reject(operation, error, reply));
  }

  @Override
  public void deny(String operation, ApiException error, Caller reply) {
    operations.deny(operation, error, reply);
  }

  private RequestTrace start(String operation, Caller caller) {
    RequestTrace trace = traces.apply(operation);
    @Nullable MeteredRequest request = caller.metered();
    if (request != null) {
      request.setTrace(trace);
      if (DataOperations.contains(operation)) {
        request.setRegion(meters.region(DataOperations.isWrite(operation)));
      }
    }
    return trace;
  }

  @Override
  public Response error(ApiException error) {
    return operations.error(error);
  }
}
