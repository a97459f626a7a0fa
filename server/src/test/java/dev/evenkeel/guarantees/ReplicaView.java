package dev.evenkeel.guarantees;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// What clients know about a table in one region. Items are passed as values by key.
public final class ReplicaView {

  final Dataset dataset;
  final RegionClock clock;
  private final String name;
  private boolean isLost;

  ReplicaView(Dataset dataset, String name, RegionClock clock) {
    this.dataset = dataset;
    this.name = name;
    this.clock = clock;
  }

  /// Records a request as it is sent.
  ///
  /// @param value null for a deletion
  public Write write(String key, @Nullable String value, long now) {
    Write write = new Write(this, key, value, now);
    dataset.add(write);
    return write;
  }

  /// Returns a separate table that begins with the items of a checked copy of this one.
  public ReplicaView fork(Map<String, String> items, RegionClock forkClock) {
    ReplicaView fork = new Dataset().replica(name, forkClock);
    items.forEach((key, value) -> {
      Write write = fork.write(key, value, 0);
      write.expireAt(put(key, value).expires);
      write.acknowledge(0);
    });
    return fork;
  }

  /// Records that the operator has accepted the loss of this replica. Only the writes that another
  /// replica has returned or claimed must survive.
  public void lose() {
    isLost = true;
  }

  boolean isLost() {
    return isLost;
  }

  /// Records that this replica must have every write from before a time, as a new one does once it
  /// is `ACTIVE`.
  public void claimsAllBefore(long time, long now) {
    dataset.writes().filter(each -> each.isOwed(time)).forEach(each -> each.arrive(this, now));
  }

  /// Records the `RECEIVED UP TO` that this replica reports for another. It covers the writes that
  /// were made earlier by the clocks of both regions.
  public void claimsReceived(ReplicaView from, long reported, Period request) {
    dataset
        .writes()
        .filter(each -> each.origin == from && each.acknowledged < request.from())
        .filter(each -> from.clock.highest(each.period()) < reported)
        .filter(each -> clock.highest(each.period()) < reported)
        .forEach(each -> each.arrive(this, request.to()));
  }

  /// Checks a strongly consistent read.
  public void checkRead(String key, @Nullable String value, Period request) {
    Predicate<Write> isDue = each -> each.hasArrived(this, request.from());
    @Nullable Write found = explain(key, value, request, isDue, null);
    for (Write write : dataset.writes(key)) {
      if (write == found) {
        write.arrive(this, request.to());
      } else if (isDue.test(write)) {
        write.depart(this, request.to());
      }
    }
  }

  /// Checks items that may be out of date.
  public void checkWritten(Map<String, String> items) {
    items.forEach(this::put);
  }

  /// Checks a strongly consistent scan.
  public void checkScan(Map<String, String> items, Period request) {
    dataset.keys(items).forEach(key -> checkRead(key, items.get(key), request));
  }

  /// Checks that each item of a backup, export or restore is as it was at some time in the period.
  public void checkCopy(Map<String, String> items, Period period) {
    for (String key : dataset.keys(items)) {
      explain(
          key,
          items.get(key),
          period,
          each -> each.hasArrived(this, period.from()),
          Guarantee.EXACT);
    }
  }

  /// Checks a copy and its transactions, in a restored table whose TTL has deleted items since.
  public void checkRestored(
      Map<String, String> items, Period period, RegionClock restored, long now) {
    long highestClock = Math.max(restored.highest(new Period(0, now)), dataset.highestClock(now));
    Set<Write> parts = transactions(items);
    Predicate<Write> isDue = each -> each.hasArrived(this, period.from()) || parts.contains(each);
    for (String key : dataset.keys(items)) {
      List<Write> due = dataset.writes(key).stream().filter(isDue).toList();
      if (items.containsKey(key) || !mayBeAbsent(key, period, due, highestClock)) {
        explain(key, items.get(key), period, isDue, Guarantee.EXACT);
      }
    }
  }

  /// Checks that a copy has all writes of a local transaction if it has one of them.
  public void checkTransactions(Map<String, String> items, Period period) {
    for (Write part : transactions(items)) {
      explain(part.key, items.get(part.key), period, part::equals, Guarantee.ATOMIC);
    }
  }

  /// Returns all writes of the local transactions that the items show.
  private Set<Write> transactions(Map<String, String> items) {
    Set<Write> parts = new LinkedHashSet<>();
    items.forEach((key, value) -> parts.addAll(put(key, value).transaction));
    parts.removeIf(part -> part.origin != this);
    return parts;
  }

  /// Checks that a stream has each put that was acknowledged here in the period, once and in order.
  ///
  /// @param records the key and the new value of each record of a put
  public void checkStream(List<Map.Entry<String, String>> records, Period period) {
    checkChanges(records, period, Guarantee.DERIVED);
  }

  void checkChanges(List<Map.Entry<String, String>> records, Period period, Guarantee promise) {
    Set<Write> seen = new HashSet<>();
    Map<String, Write> latest = new HashMap<>();
    for (Map.Entry<String, String> record : records) {
      Write write = put(record.getKey(), record.getValue());
      @Nullable Write previous = latest.put(write.key, write);
      promise.require(seen.add(write), "the stream of", this, "repeats", write);
      if (previous != null && previous.beats(write)) {
        throw promise.violation("the stream of", this, "has", write, "after", previous);
      }
    }
    dataset
        .writes()
        .filter(each -> each.origin == this && each.value != null)
        .filter(each -> each.sent > period.from() && each.acknowledged < period.to())
        .forEach(each -> promise.require(seen.contains(each), "the stream lacks", each));
  }

  /// Returns the put that explains a value, or null for an absence that has an explanation.
  ///
  /// @param isDue selects the writes that must have taken effect
  /// @param promise what a wrong value breaks; null to tell that from the write that it misses
  @Nullable Write explain(
      String key,
      @Nullable String value,
      Period period,
      Predicate<Write> isDue,
      @Nullable Guarantee promise) {
    List<Write> due = dataset.writes(key).stream().filter(isDue).toList();
    if (value == null) {
      if (!due.isEmpty() && !mayBeAbsent(key, period, due, dataset.highestClock(period.to()))) {
        throw Objects.requireNonNullElse(promise, Guarantee.DURABLE)
            .violation(key, "is absent from", this, period, "despite", due.getFirst());
      }
      return null;
    }
    Write found = put(key, value);
    Objects.requireNonNullElse(promise, Guarantee.AUTHENTIC)
        .require(found.sent <= period.to(), key, "in", this, period, "has the later", found);
    for (Write missed : due) {
      if (missed.beats(found)) {
        throw Objects.requireNonNullElse(
                promise, missed.value == null ? Guarantee.DELETED : Guarantee.DURABLE)
            .violation(key, "in", this, period, "has", found, "despite", missed);
      }
    }
    Objects.requireNonNullElse(promise, Guarantee.DELETED)
        .require(
            !found.hasDeparted(this, period.from()), key, "in", this, period, "is back at", found);
    return found;
  }

  /// An expiry takes the place of the put that expired, so it loses to whatever beats that put.
  private boolean mayBeAbsent(String key, Period period, List<Write> due, long highestClock) {
    return dataset.writes(key).stream()
        .filter(each -> !each.isRejected && each.sent <= period.to())
        .filter(each -> each.value == null || each.expires <= highestClock)
        .anyMatch(removal -> due.stream().noneMatch(each -> each.beats(removal)));
  }

  private Write put(String key, String value) {
    return dataset.writes(key).stream()
        .filter(each -> value.equals(each.value) && !each.isRejected)
        .findFirst()
        .orElseThrow(() -> Guarantee.AUTHENTIC.violation(key, "in", this, "has", value));
  }

  @Override
  public String toString() {
    return name;
  }
}
