package dev.evenkeel.control.testing;

import dev.evenkeel.data.advice.Advice;
import dev.evenkeel.data.advice.TestRecord;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/// Divides a process's requests into tests, and keeps the advice of all of them. Thread-safe.
public final class Advisor {
  /// The name of requests that no client has attributed to a test.
  static final String UNNAMED = "(unnamed)";

  private final ReentrantLock lock = new ReentrantLock();
  private final Advice ended = new Advice();
  private TestObserver current = new TestObserver();

  void observe(Consumer<TestObserver> event) {
    lock.lock();
    try {
      event.accept(current);
    } finally {
      lock.unlock();
    }
  }

  /// Attributes the requests since the previous call to a test.
  TestRecord endTest(String name) {
    lock.lock();
    try {
      TestRecord record = current.toRecord(name);
      current = new TestObserver();
      ended.add(record);
      return record;
    } finally {
      lock.unlock();
    }
  }

  /// Returns the advice for all requests so far.
  Advice advice() {
    lock.lock();
    try {
      Advice all = ended.copy();
      all.add(current.toRecord(UNNAMED));
      return all;
    } finally {
      lock.unlock();
    }
  }
}
