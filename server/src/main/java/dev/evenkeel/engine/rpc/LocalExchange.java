package dev.evenkeel.engine.rpc;

import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;

/// The registry through which the nodes of one process find each other.
///
/// @param <M> the message type
public final class LocalExchange<M> {
  private final ReentrantLock lock = new ReentrantLock();

  /// Keyed by node identity. Guarded by `lock`.
  private final TreeMap<Long, LocalMessenger<M>> members = new TreeMap<>();

  public LocalExchange() {}

  /// Registers a messenger and returns all other registered messengers.
  List<LocalMessenger<M>> join(LocalMessenger<M> member) {
    lock.lock();
    try {
      if (members.putIfAbsent(member.self(), member) != null) {
        throw new IllegalStateException(
            NodeIdentity.text(member.self()) + " is already open in this process");
      }
      return members.values().stream().filter(other -> !other.equals(member)).toList();
    } finally {
      lock.unlock();
    }
  }

  /// Unregisters a messenger and returns the remaining ones.
  List<LocalMessenger<M>> leave(LocalMessenger<M> member) {
    lock.lock();
    try {
      members.remove(member.self(), member);
      return List.copyOf(members.values());
    } finally {
      lock.unlock();
    }
  }
}
