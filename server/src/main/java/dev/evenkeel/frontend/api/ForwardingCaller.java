package dev.evenkeel.frontend.api;

import dev.evenkeel.frontend.api.wire.ResponseBudget;
import dev.evenkeel.platform.telemetry.MeteredRequest;
import org.jspecify.annotations.Nullable;

/// A caller that intercepts a request's response, and leaves everything else to the original.
public interface ForwardingCaller extends Caller {
  Caller original();

  @Override
  default Origin origin() {
    return original().origin();
  }

  @Override
  default @Nullable String raceTag() {
    return original().raceTag();
  }

  @Override
  default ResponseBudget budget() {
    return original().budget();
  }

  @Override
  default @Nullable MeteredRequest metered() {
    return original().metered();
  }

  @Override
  default void offload(Runnable work) {
    original().offload(work);
  }

  @Override
  default boolean hasDisconnected() {
    return original().hasDisconnected();
  }
}
