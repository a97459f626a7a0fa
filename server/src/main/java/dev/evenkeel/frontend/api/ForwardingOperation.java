package dev.evenkeel.frontend.api;

import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Structure;

/// An operation that changes only how another operation runs.
public interface ForwardingOperation extends Operation {
  Operation operation();

  @Override
  default String service() {
    return operation().service();
  }

  @Override
  default String name() {
    return operation().name();
  }

  @Override
  default String id() {
    return operation().id();
  }

  @Override
  default Structure input() {
    return operation().input();
  }

  @Override
  default void needs(Members members, Needs needs) {
    operation().needs(members, needs);
  }
}
