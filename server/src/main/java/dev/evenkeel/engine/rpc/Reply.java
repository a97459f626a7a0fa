package dev.evenkeel.engine.rpc;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// A callback that accepts exactly one response to a request.
///
/// @param <M> the message type
abstract class Reply<M> implements Consumer<M> {
  private final AtomicBoolean responded = new AtomicBoolean();

  @Override
  public final void accept(M response) {
    if (!responded.compareAndSet(false, true)) {
      throw new IllegalStateException("a request received two responses");
    }
    deliver(response);
  }

  abstract void deliver(M response);
}
