package dev.evenkeel.control.testing;

import dev.evenkeel.data.admin.RequestList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;

/// The latest requests of clients, numbered from 1. It outlasts a reset, because a terminal that
/// follows a test suite would otherwise miss the end of each test. Thread-safe.
final class RequestLog {
  private static final long BYTES_MAX = 8 << 20;
  private static final int LINES_MAX = 20;

  private record Entry(long number, RecordedCall call, long bytes) {}

  private final ReentrantLock lock = new ReentrantLock();
  private final Deque<Entry> entries = new ArrayDeque<>();
  private volatile long bytesMax = BYTES_MAX;
  private long bytes;
  private long last;

  /// The numbers of the last requests before the latest reset, and before the current test.
  private volatile long beforeReset;

  private long beforeTest;

  void add(RecordedCall call) {
    long size = call.bytes();
    lock.lock();
    try {
      entries.add(new Entry(++last, call, size));
      bytes += size;
      trim();
    } finally {
      lock.unlock();
    }
  }

  long bytesMax() {
    return bytesMax;
  }

  void limit(long limit) {
    lock.lock();
    try {
      bytesMax = Math.min(limit, BYTES_MAX);
      trim();
    } finally {
      lock.unlock();
    }
  }

  private void trim() {
    while (bytes > bytesMax) {
      bytes -= entries.remove().bytes;
    }
  }

  void onReset() {
    lock.lock();
    try {
      beforeReset = last;
      beforeTest = last;
    } finally {
      lock.unlock();
    }
  }

  long beforeReset() {
    return beforeReset;
  }

  /// Returns the number of the last request before the test that has ended.
  long onTestEnd() {
    lock.lock();
    try {
      long before = beforeTest;
      beforeTest = last;
      return before;
    } finally {
      lock.unlock();
    }
  }

  /// Returns the newest `limit` of the visible requests that follow a number.
  RequestList after(long number, int limit, Predicate<RecordedCall> isVisible) {
    List<Entry> found;
    long newest;
    lock.lock();
    try {
      found = entries.reversed().stream().takeWhile(each -> each.number > number).toList();
      newest = last;
    } finally {
      lock.unlock();
    }
    return new RequestList(
        found.stream()
            .filter(each -> isVisible.test(each.call))
            .limit(limit)
            .map(each -> each.call.describe(each.number))
            .toList()
            .reversed(),
        Math.max(0, newest - number - found.size()),
        newest);
  }

  /// Returns a line for each of the newest requests that follow a number.
  List<String> lines(long number, Predicate<RecordedCall> isVisible) {
    RequestList list = after(number, LINES_MAX, isVisible);
    List<String> lines = new ArrayList<>();
    long omitted = list.last() - number - list.requests().size();
    if (omitted > 0) {
      lines.add("(" + omitted + " more not shown)");
    }
    list.requests().forEach(each -> lines.add(each.text()));
    return lines;
  }
}
