package dev.evenkeel.http;

import java.util.concurrent.Executor;
import java.util.function.Supplier;

/// What all connections of an endpoint share.
///
/// @param backends yields the present backend, which changes once if the endpoint opens early
/// @param bodies the memory of large requests
/// @param answers the memory of large answers
/// @param aside runs what takes too long for an event loop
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
  /// @param aside each task on a thread of its own, because tasks wait for each other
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
