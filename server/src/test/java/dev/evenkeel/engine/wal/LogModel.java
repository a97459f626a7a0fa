package dev.evenkeel.engine.wal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;

/// A model of what each group has appended, had acknowledged and released. Checks every replay and
/// read against the model, and continues from the replayed state.
///
/// The ballot field of a record holds its append number within the group, starting at 1.
final class LogModel implements LogReplay {
  private final Map<Long, Group> groups = new TreeMap<>();

  @SuppressWarnings("ArrayRecordComponent")
  private record Appended(byte kind, long slot, byte[] payload) {}

  static final class Group implements LogListener {
    final long number;

    /// The appended records, in order.
    private final List<Appended> appends = new ArrayList<>();

    /// Appends up to this one were acknowledged.
    long durable;

    /// The highest released slot, and the last append that has been superseded by carrying forward.
    long released;

    long carried;
    int failures;

    /// The number of appends when the log was opened.
    private long recovered;

    /// The task to run once `whenDurableAt` appends are durable.
    private Runnable whenDurable = () -> {};

    private long whenDurableAt = Long.MAX_VALUE;

    /// The first and last append seen by the current replay.
    long firstReplayed;

    long lastReplayed;

    Group(long number) {
      this.number = number;
    }

    long appended() {
      return appends.size();
    }

    long slotOf(long append) {
      return append == 0 ? 0 : appends.get((int) append - 1).slot;
    }

    long highestSlot() {
      return appends.stream().mapToLong(Appended::slot).max().orElse(0);
    }

    @Override
    public void durable(long sequence) {
      long append = recovered + sequence;
      assertThat(append).as("durable append of group " + number).isBetween(durable, appended());
      durable = append;
      if (durable >= whenDurableAt) {
        whenDurableAt = Long.MAX_VALUE;
        whenDurable.run();
      }
    }

    /// Runs the task once all appends so far are durable.
    void whenAllDurable(Runnable task) {
      whenDurable = task;
      whenDurableAt = appended();
    }

    @Override
    public void failed(IOException cause) {
      failures++;
    }

    /// Returns the latest append number of each unreleased slot.
    Map<Long, Long> newest(long upToAppend) {
      Map<Long, Long> newest = new TreeMap<>();
      for (long append = 1; append <= upToAppend; append++) {
        if (appends.get((int) append - 1).kind >= 0 && slotOf(append) > released) {
          newest.put(slotOf(append), append);
        }
      }
      return newest;
    }

    /// Checks records read from the first unreleased slot. They must include everything known to be
    /// durable.
    void requireRead(List<LogRecord> records) {
      TreeMap<Long, Long> read = new TreeMap<>();
      for (LogRecord record : records) {
        assertThat(record.kind()).isNotNegative();
        requireSame(record.ballot(), record.kind(), record.slot(), record.payload());
        assertThat(read.isEmpty() || read.lastKey() < record.slot()).isTrue();
        read.put(record.slot(), record.ballot());
      }
      newest(Math.max(durable, recovered))
          .forEach((slot, append) ->
              assertThat(read.get(slot))
                  .as("slot " + slot + " of group " + number)
                  .isNotNull()
                  .isGreaterThanOrEqualTo(append));
    }

    private void requireSame(long append, byte kind, long slot, byte[] payload) {
      assertThat(append).as("append of group " + number).isBetween(1L, appended());
      Appended expected = appends.get((int) append - 1);
      assertThat(kind).isEqualTo(expected.kind);
      assertThat(slot).isEqualTo(expected.slot);
      assertThat(payload).isEqualTo(expected.payload);
    }
  }

  Group group(long number) {
    return groups.computeIfAbsent(number, Group::new);
  }

  List<Group> groups() {
    return List.copyOf(groups.values());
  }

  /// Appends a random payload at the next slot.
  AppendOutcome append(LogGroup handle, int payloadBytes, SplittableRandom random) {
    long slot = group(handle.number()).highestSlot() + 1;
    return append(handle, (byte) (slot % 3), slot, payload(payloadBytes, random));
  }

  /// Overwrites a random unreleased slot.
  void appendAgain(LogGroup handle, int payloadBytes, SplittableRandom random) {
    Group group = group(handle.number());
    if (group.highestSlot() > group.released) {
      long slot = random.nextLong(group.released + 1, group.highestSlot() + 1);
      append(handle, (byte) 3, slot, payload(payloadBytes, random));
    }
  }

  void appendNote(LogGroup handle, int payloadBytes, SplittableRandom random) {
    long slot = group(handle.number()).highestSlot();
    append(handle, (byte) -1, slot, payload(payloadBytes, random));
  }

  /// Re-appends all unreleased records, then releases the segments before `segment`.
  void carry(LogGroup handle, long segment) {
    Group group = group(handle.number());
    long before = group.appended();
    for (long append : group.newest(before).values()) {
      Appended old = group.appends.get((int) append - 1);
      if (append(handle, old.kind, old.slot, old.payload) != AppendOutcome.ACCEPTED) {
        return;
      }
    }
    if (group.appended() > before) {
      group.whenAllDurable(() -> {
        group.carried = before;
        handle.releaseBefore(segment);
      });
    }
  }

  private AppendOutcome append(LogGroup handle, byte kind, long slot, byte[] payload) {
    Group group = group(handle.number());
    // Record the append first: power may fail during the call, and the record may or may not
    // survive.
    group.appends.add(new Appended(kind, slot, payload));
    AppendOutcome outcome = handle.append(kind, group.appended(), slot, payload);
    if (outcome != AppendOutcome.ACCEPTED) {
      group.appends.removeLast();
    }
    assertThat(group.recovered + handle.appended()).isEqualTo(group.appended());
    return outcome;
  }

  private static byte[] payload(int bytes, SplittableRandom random) {
    byte[] payload = new byte[bytes];
    random.nextBytes(payload);
    return payload;
  }

  void beginReplay() {
    groups()
        .forEach(group -> {
          group.firstReplayed = 0;
          group.lastReplayed = 0;
        });
  }

  @Override
  public void record(long number, byte kind, long ballot, long slot, ByteBuffer payload) {
    Group group = group(number);
    if (group.lastReplayed == 0) {
      group.firstReplayed = ballot;
    } else {
      assertThat(ballot).as("append of group " + number).isEqualTo(group.lastReplayed + 1);
    }
    group.lastReplayed = ballot;
    byte[] bytes = new byte[payload.remaining()];
    payload.get(bytes);
    group.requireSame(ballot, kind, slot, bytes);
  }

  /// Checks that every acknowledged, unreleased record was replayed. Removes appends that were
  /// neither acknowledged nor replayed from the model.
  void endReplay() {
    for (Group group : groups()) {
      LongStream.rangeClosed(group.carried + 1, group.durable)
          .filter(append -> group.slotOf(append) > group.released)
          .findFirst()
          .ifPresent(needed -> {
            assertThat(group.firstReplayed)
                .as("first append of group " + group.number)
                .isBetween(1L, needed);
            assertThat(group.lastReplayed)
                .as("last append of group " + group.number)
                .isGreaterThanOrEqualTo(group.durable);
          });
      long last = Math.max(group.lastReplayed, group.durable);
      group.appends.subList((int) last, group.appends.size()).clear();
      group.recovered = group.appended();
      group.whenDurableAt = Long.MAX_VALUE;
      group.failures = 0;
    }
  }
}
