package dev.evenkeel.control.testing;

import dev.evenkeel.data.admin.RequestList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// The latest requests of clients, numbered from 1. It outlasts a reset, because a terminal that
/// follows a test suite would otherwise miss the end of each test. Thread-safe.
final class RequestLog {
  private static final long BYTES_MAX = 8 << 20;
  private static final int LINES_MAX = 20;

  private record Entry(long number, RecordedCall call, long bytes) {}

  private final Deque<Entry> entries = new ArrayDeque<>();
  private long bytes;
  private long last;

  /// The numbers of the last requests before the latest reset, and before the current test.
  private long beforeReset;

  private long beforeTest;
  private long resets;

  /// Returns the receiver of a request that starts now. A request that a reset overtakes belongs to
  /// a database that is gone, and is not recorded.
  synchronized Consumer<RecordedCall> receiver() {
    long resetsBefore = resets;
    return call -> add(call, resetsBefore);
  }

  private synchronized void add(RecordedCall call, long resetsBefore) {
    if (resetsBefore == resets && !call.isInternal()) {
      Entry entry = new Entry(++last, call, call.bytes());
      entries.add(entry);
      bytes += entry.bytes;
      while (bytes > BYTES_MAX) {
        bytes -= entries.remove().bytes;
      }
    }
  }

  synchronized void onReset() {
    resets++;
    beforeReset = last;
    beforeTest = last;
  }

  synchronized long beforeReset() {
    return beforeReset;
  }

  /// Returns the number of the last request before the test that has ended.
  synchronized long onTestEnd() {
    long before = beforeTest;
    beforeTest = last;
    return before;
  }

  /// Returns the newest `limit` of the visible requests that follow a number.
  RequestList after(long number, int limit, Predicate<RecordedCall> isVisible) {
    List<Entry> found;
    long newest;
    synchronized (this) {
      found = entries.reversed().stream().takeWhile(each -> each.number > number).toList();
      newest = last;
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
