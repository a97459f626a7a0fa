package dev.evenkeel.guarantees;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What clients know about a table in one region. Items are passed as values by key.
public final class ReplicaView {

  final Dataset dataset;
  final RegionClock clock;
  private final String name;
  private boolean isLost;

  /// Selects the keys and values from before a copy that was put back, whose indexes may lag.
  private BiPredicate<String, String> isInherited = (_, _) -> false;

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

  /// Like [#fork], for a copy from the period that has been put back. Its transactions that had not
  /// ended may still complete after the items were read.
  public ReplicaView forkPutBack(Map<String, String> items, Period copied, long now) {
    ReplicaView fork = fork(items, clock);
    fork.isInherited =
        isInherited.or((key, value) ->
            dataset.writes(key).stream()
                .anyMatch(each ->
                    value.equals(each.value) && !each.isRejected && each.sent <= copied.to()));
    openTransactions(copied)
        .filter(each -> !each.isRejected && !Objects.equals(each.value, items.get(each.key)))
        .forEach(each -> {
          Write write = fork.write(each.key, each.value, now);
          write.expireAt(each.expires);
          write.abandon(now);
        });
    return fork;
  }

  /// Records that the operator has accepted the loss of this replica. Only the writes that another
  /// replica has returned or claimed must survive.
  public void lose() {
    isLost = true;
  }

  private Stream<Write> openTransactions(Period period) {
    return dataset
        .writes()
        .filter(each -> each.origin == this && !each.transaction.isEmpty())
        .filter(each -> each.sent <= period.to() && each.wasInProgressSince(period.from()));
  }

  /// Records that a recovery plan names a transaction that began in the period as possibly partial.
  public void allowPartialTransaction(Period begun) {
    dataset
        .writes()
        .filter(each -> each.sent <= begun.to() && begun.from() <= each.period().to())
        .forEach(each -> each.transaction = List.of());
  }

  boolean isLost() {
    return isLost;
  }

  /// Records that this replica must have every write from before a time, as a new one does once it
  /// is `ACTIVE`.
  public void claimsAllBefore(long time, long now) {
    dataset.writes().filter(each -> each.isOwed(time)).forEach(each -> each.arrive(this, now));
  }

  /// Records that this replica must have the given items of an outdated one, or later writes.
  public void claims(Map<String, String> items, long now) {
    items.forEach((key, value) -> put(key, value).arrive(this, now));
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
    items.forEach((key, value) -> {
      if (!isInherited.test(key, value)) {
        put(key, value);
      }
    });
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
    long highestTrusted =
        Math.max(restored.highestTrusted(new Period(0, now)), dataset.highestTrusted(now));
    Set<Write> parts = transactions(items);
    Predicate<Write> isDue = each -> each.hasArrived(this, period.from()) || parts.contains(each);
    for (String key : dataset.keys(items)) {
      List<Write> due = dataset.writes(key).stream().filter(isDue).toList();
      if (items.containsKey(key) || !mayBeAbsent(key, period, due, highestTrusted)) {
        explain(key, items.get(key), period, isDue, Guarantee.EXACT);
      }
    }
  }

  /// Checks that a copy has all writes of a local transaction if it has one of them.
  public void checkTransactions(Map<String, String> items, Period period) {
    checkTransactions(items, _ -> true, period);
  }

  /// Checks the transactions in a read of some keys.
  public void checkTransactions(
      Map<String, String> items, Predicate<String> isRead, Period period) {
    for (Write part : transactions(items)) {
      if (isRead.test(part.key)) {
        explain(part.key, items.get(part.key), period, part::equals, Guarantee.ATOMIC);
      }
    }
  }

  /// Returns all writes of the local transactions that the items show.
  private Set<Write> transactions(Map<String, String> items) {
    Set<Write> parts = new LinkedHashSet<>();
    items.forEach((key, value) -> parts.addAll(put(key, value).transaction));
    parts.removeIf(part -> part.origin != this);
    return parts;
  }

  Stream<Write> acknowledgedPuts(Period period) {
    return dataset
        .writes()
        .filter(each -> each.origin == this && each.value != null)
        .filter(each -> each.sent > period.from() && each.acknowledged < period.to());
  }

  /// Returns the items that are certain to have had one value throughout a period.
  Map<String, String> unchanged(Period period) {
    Map<String, String> items = new TreeMap<>();
    long highestTrusted = dataset.highestTrusted(period.to());
    for (String key : dataset.keys(Map.of())) {
      List<Write> writes = dataset.writes(key).stream().filter(each -> !each.isRejected).toList();
      @Nullable Write last = writes.isEmpty() ? null : writes.getFirst();
      if (last != null
          && last.value != null
          && last.hasArrived(this, period.from())
          && last.expires > highestTrusted
          && writes.stream().skip(1).allMatch(last::beats)) {
        items.put(key, last.value);
      }
    }
    return items;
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
      if (!due.isEmpty() && !mayBeAbsent(key, period, due, dataset.highestTrusted(period.to()))) {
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
  boolean mayBeAbsent(String key, Period period, List<Write> due, long highestTrusted) {
    return dataset.writes(key).stream()
        .filter(each -> !each.isRejected && each.sent <= period.to())
        .filter(each -> each.value == null || each.expires <= highestTrusted)
        .anyMatch(removal -> due.stream().noneMatch(each -> each.beats(removal)));
  }

  Write put(String key, String value) {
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
