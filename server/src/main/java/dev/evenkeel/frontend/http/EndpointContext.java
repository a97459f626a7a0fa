package dev.evenkeel.frontend.http;

import java.util.concurrent.Executor;
import java.util.function.Supplier;

/// The state shared by all connections of an endpoint.
///
/// @param backends supplies the current backend, which changes after an early opening and a reset
/// @param bodies the memory budget for large request bodies
/// @param responses the memory budget for large responses
/// @param offloadExecutor runs work that is too slow for an event loop
record EndpointContext(
    HttpOptions options,
    Supplier<Backend> backends,
    MemoryBound bodies,
    MemoryBound responses,
    HttpMetrics metrics,
    StatusPages pages,
    ConsolePages console,
    RequestDecompressor decompressor,
    Executor offloadExecutor) {
  /// @param offloadExecutor must run each task on its own thread, because tasks wait for each other
  static EndpointContext of(
      HttpOptions options, Supplier<Backend> backends, Executor offloadExecutor) {
    MemoryBound bodies = new MemoryBound(options.limits().bodyMemoryBytesMax());
    MemoryBound responses = new MemoryBound(options.limits().responseMemoryBytesMax());
    return new EndpointContext(
        options,
        backends,
        bodies,
        responses,
        new HttpMetrics(backends.get().telemetry(), bodies, responses),
        new StatusPages(options, backends, offloadExecutor),
        new ConsolePages(
            options.region(), () -> backends.get().gate(), options.tls() != null, offloadExecutor),
        new RequestDecompressor(options.limits().bodyBytesMax(), bodies, offloadExecutor),
        offloadExecutor);
  }

  Backend backend() {
    return backends.get();
  }
}
