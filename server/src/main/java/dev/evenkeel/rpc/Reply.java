package dev.evenkeel.rpc;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// A callback that accepts exactly one response to a request.
///
/// @param <M> the message type
abstract class Reply<M> implements Consumer<M> {
  private final AtomicBoolean given = new AtomicBoolean();

  @Override
  public final void accept(M answer) {
    if (!given.compareAndSet(false, true)) {
      throw new IllegalStateException("a request received two responses");
    }
    give(answer);
  }

  abstract void give(M answer);
}
