package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.cluster.message.ScrubMessage;
import dev.evenkeel.data.model.AttributeValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// One pass of scrub over a set of partitions: a scheduled cycle or an operator's request. Times
/// are epoch milliseconds on the region clock.
///
/// @param number counts from 1
/// @param endedMillis 0 while the run is in progress
/// @param next the run resumes at this check
/// @param postponed inconclusive checks, which are repeated
/// @param reason why the latest inconclusive check was so, or an empty string
public record ScrubRun(
    long number,
    Scope scope,
    long startedMillis,
    long endedMillis,
    Check next,
    Counts counts,
    List<Check> postponed,
    String reason) {
  static final ScrubRun NONE =
      new ScrubRun(0, Scope.all(false), 0, 1, Check.FIRST, Counts.NONE, List.of(), "");

  static final Codec<ScrubRun> CODEC = new Codec<>(ScrubRun::encode, ScrubRun::decode);

  /// Further inconclusive checks are counted but not repeated, which bounds the record's size.
  private static final int POSTPONED_MAX = 500;

  /// What a run checks.
  ///
  /// @param table the ID of a table, or 0 for all tables and the nodes' files
  /// @param group a partition of the table, or 0 for all
  /// @param task how replicas are compared
  public record Scope(long table, long group, ScrubMessage.CheckReplicas task) {
    public static Scope all(boolean withArchive) {
      return new Scope(
          0, 0, new ScrubMessage.CheckReplicas(withArchive, ScrubMessage.CheckReplicas.MAJORITY));
    }

    public boolean isAll() {
      return table == 0;
    }
  }

  /// One check of one partition. Checks run in their natural order, in which the replicas of a
  /// table and its indexes are compared before the indexes are checked against the table.
  ///
  /// @param table the ID of the table, also for a partition of one of its indexes
  public record Check(long table, boolean ofIndexes, long group) implements Comparable<Check> {
    public static final Check FIRST = new Check(0, false, 0);
    public static final Check END = new Check(Long.MAX_VALUE, false, 0);

    private static final Comparator<Check> ORDER =
        Comparator.comparingLong(Check::table)
            .thenComparing(Check::ofIndexes)
            .thenComparingLong(Check::group);

    @Override
    public int compareTo(Check other) {
      return ORDER.compare(this, other);
    }

    private AttributeValue encode() {
      return ItemFields.tuple(
          AttributeValue.N.of(table),
          new AttributeValue.Bool(ofIndexes),
          AttributeValue.N.of(group));
    }

    private static Check decode(AttributeValue value) {
      List<AttributeValue> tuple = ItemFields.asList(value);
      return new Check(
          ItemFields.asNumber(tuple.get(0)),
          ItemFields.asBool(tuple.get(1)),
          ItemFields.asNumber(tuple.get(2)));
    }
  }

  /// Numbers of checks.
  ///
  /// @param remaining those that have not been tried yet
  /// @param abandoned inconclusive ones that will not be repeated
  /// @param withArchive conclusive ones that included the archive
  public record Counts(
      long remaining,
      long equal,
      long singleCopy,
      long different,
      long abandoned,
      long withArchive) {
    static final Counts NONE = new Counts(0, 0, 0, 0, 0, 0);

    private Counts plus(ScrubMessage.Report report) {
      ScrubMessage.Outcome outcome = report.outcome();
      return new Counts(
          remaining,
          equal + (outcome == ScrubMessage.Outcome.EQUAL ? 1 : 0),
          singleCopy + (outcome == ScrubMessage.Outcome.SINGLE_COPY ? 1 : 0),
          different + (outcome == ScrubMessage.Outcome.DIFFERENT ? 1 : 0),
          abandoned + (outcome.isInconclusive() ? 1 : 0),
          withArchive + (report.withArchive() ? 1 : 0));
    }
  }

  /// Returns the run that follows this one.
  public ScrubRun successor(Scope nextScope, long nowMillis) {
    return new ScrubRun(
        number + 1, nextScope, nowMillis, 0, Check.FIRST, Counts.NONE, List.of(), "");
  }

  public boolean isRunning() {
    return endedMillis == 0;
  }

  public long notCompared() {
    return counts.abandoned + postponed.size();
  }

  /// Returns the number of checks that have been tried.
  public long tried() {
    return counts.equal + counts.singleCopy + counts.different + notCompared();
  }

  public long total() {
    return tried() + counts.remaining;
  }

  /// Returns the run after an attempt of a new or postponed check.
  public ScrubRun after(Check check, ScrubMessage.Report report) {
    List<Check> rest = new ArrayList<>(postponed);
    rest.remove(check);
    boolean isInconclusive = report.outcome().isInconclusive();
    boolean isPostponed = isInconclusive && rest.size() < POSTPONED_MAX;
    if (isPostponed) {
      rest.add(check);
    }
    return new ScrubRun(
        number,
        scope,
        startedMillis,
        endedMillis,
        next,
        isPostponed ? counts : counts.plus(report),
        List.copyOf(rest),
        isInconclusive ? report.reason() : reason);
  }

  /// Returns the run without a check whose partition no longer exists.
  ///
  /// @param isScopeDeleted whether the table that the run was requested for has been deleted; the
  ///   check then counts as not compared
  public ScrubRun without(Check check, boolean isScopeDeleted) {
    ScrubMessage.Report deleted = ScrubMessage.Report.notCompared("the table has been deleted");
    return new ScrubRun(
        number,
        scope,
        startedMillis,
        endedMillis,
        next,
        isScopeDeleted ? counts.plus(deleted) : counts,
        postponed.stream().filter(each -> !each.equals(check)).toList(),
        isScopeDeleted ? deleted.reason() : reason);
  }

  /// @param remaining the number of checks from `check` on
  public ScrubRun at(Check check, long remaining) {
    Counts left =
        new Counts(
            remaining,
            counts.equal,
            counts.singleCopy,
            counts.different,
            counts.abandoned,
            counts.withArchive);
    return new ScrubRun(number, scope, startedMillis, endedMillis, check, left, postponed, reason);
  }

  public ScrubRun ended(long nowMillis) {
    return new ScrubRun(
        number,
        scope,
        startedMillis,
        nowMillis,
        next,
        counts,
        postponed,
        notCompared() == 0 ? "" : reason);
  }

  private ItemFields encode() {
    return new ItemFields()
        .put("number", number)
        .put("table", scope.table)
        .put("group", scope.group)
        .put("archive", scope.task.withArchive())
        .put("source", scope.task.source())
        .put("started", startedMillis)
        .put("ended", endedMillis)
        .put("next", next.encode())
        .put("remaining", counts.remaining)
        .put("equal", counts.equal)
        .put("single", counts.singleCopy)
        .put("different", counts.different)
        .put("abandoned", counts.abandoned)
        .put("archived", counts.withArchive)
        .putList("postponed", postponed, Check::encode)
        .put("reason", reason);
  }

  private static ScrubRun decode(ItemFields item) {
    return new ScrubRun(
        item.number("number"),
        new Scope(
            item.number("table"),
            item.number("group"),
            new ScrubMessage.CheckReplicas(item.bool("archive"), (int) item.number("source"))),
        item.number("started"),
        item.number("ended"),
        Check.decode(item.value("next")),
        new Counts(
            item.number("remaining"),
            item.number("equal"),
            item.number("single"),
            item.number("different"),
            item.number("abandoned"),
            item.number("archived")),
        item.list("postponed", Check::decode),
        item.text("reason"));
  }
}
