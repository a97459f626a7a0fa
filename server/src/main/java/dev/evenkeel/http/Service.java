package dev.evenkeel.http;

import java.util.concurrent.Executor;
import java.util.function.Supplier;

/// The state shared by all connections of an endpoint.
///
/// @param backends supplies the current backend, which changes once if the endpoint opens early
/// @param bodies the memory budget for large request bodies
/// @param answers the memory budget for large responses
/// @param aside runs work that is too slow for an event loop
record Service(
    HttpOptions options,
    Supplier<Backend> backends,
    MemoryBound bodies,
    MemoryBound answers,
    Traffic traffic,
    Pages pages,
    ConsolePages console,
    Inflation inflation,
    Executor aside) {
  /// @param aside must run each task on its own thread, because tasks wait for each other
  static Service of(HttpOptions options, Supplier<Backend> backends, Executor aside) {
    MemoryBound bodies = new MemoryBound(options.limits().bodyMemoryBytesMax());
    MemoryBound answers = new MemoryBound(options.limits().answerMemoryBytesMax());
    return new Service(
        options,
        backends,
        bodies,
        answers,
        new Traffic(backends.get().telemetry(), bodies, answers),
        new Pages(options.region(), backends, aside),
        new ConsolePages(options.region(), () -> backends.get().sessions(), options.tls() != null),
        new Inflation(options.limits().bodyBytesMax(), bodies, aside),
        aside);
  }

  Backend backend() {
    return backends.get();
  }
}
