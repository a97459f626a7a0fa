package dev.evenkeel.data.model;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Backs up tables at regular times, in numbered rounds. The backups of round 7 of `nightly` are
/// named `nightly-7`.
///
/// @param token a random number that is mixed into the IDs of the schedule's backups, which clients
///   cannot choose
/// @param pausedBecause empty unless the schedule is paused
public record BackupSchedule(
    String name, long token, Rule rule, String pausedBecause, Round round) {
  public static final String BY_OPERATOR = "an operator paused it";

  /// The longest time between two rounds.
  public static final Duration INTERVAL_MAX = Duration.ofDays(366);

  private static final long MINUTE_MILLIS = 60_000;

  /// Up to this number, minutes of retention may have been meant as months.
  private static final int MONTHS_MAX = 120;

  /// What the operator has chosen.
  ///
  /// @param prefix selects more tables by the start of their names; null for none
  /// @param expression see [Schedule]; in UTC
  public record Rule(
      List<String> tables, @Nullable String prefix, String expression, long keepSeconds) {
    public boolean selects(Table table) {
      return !table.isInternal()
          && (tables.contains(table.name()) || (prefix != null && table.name().startsWith(prefix)));
    }

    /// Explains why the rule probably differs from what was meant, or returns an empty string.
    /// Other schedulers also have six fields, but begin with the seconds. Other backup tools read
    /// the unit `m` as months.
    public String ambiguity() {
      if (expression.startsWith("cron(") && !expression.contains("?")) {
        return "the expression '"
            + expression
            + "' is ambiguous without a '?' for the day of month or the day of week; its fields are"
            + " minute, hour, day of month, month, day of week and year, as in '0 3 * * ? *' for 03:00 UTC";
      }
      long minutes = keepSeconds / 60;
      return keepSeconds % 60 == 0 && minutes <= MONTHS_MAX && !runsTwiceWithin(minutes)
          ? "a retention of "
              + minutes
              + (minutes == 1 ? " minute" : " minutes")
              + " ends before the next backup; for months, pass --keep "
              + minutes
              + "mo"
          : "";
    }

    /// Considers only the times of day, so that the result does not depend on the date.
    private boolean runsTwiceWithin(long minutes) {
      Schedule times =
          Schedule.parse(
              expression.replaceFirst("^(cron\\(\\s*\\S+\\s+\\S+).*", "$1 * * ? *)"),
              ZoneOffset.UTC);
      long previous = -minutes;
      for (long minute = 1; minute <= Duration.ofDays(2).toMinutes(); minute++) {
        if (times.includes(Instant.ofEpochMilli(minute * MINUTE_MILLIS), Instant.EPOCH)) {
          if (minute - previous <= minutes) {
            return true;
          }
          previous = minute;
        }
      }
      return false;
    }

    /// Returns the first time after the given one, or `Long.MAX_VALUE` if it is too far away.
    public long nextMillis(long afterMillis) {
      Schedule times = Schedule.parse(expression, ZoneOffset.UTC);
      for (long at = (afterMillis / MINUTE_MILLIS + 1) * MINUTE_MILLIS;
          at - afterMillis <= INTERVAL_MAX.toMillis();
          at += MINUTE_MILLIS) {
        if (times.includes(Instant.ofEpochMilli(at), Instant.EPOCH)) {
          return at;
        }
      }
      return Long.MAX_VALUE;
    }

    /// Returns the next times after the given one, or fewer if they are too far apart.
    public List<Long> nextMillis(long afterMillis, int count) {
      List<Long> times = new ArrayList<>();
      for (long at = afterMillis; times.size() < count; ) {
        at = nextMillis(at);
        if (at == Long.MAX_VALUE) {
          break;
        }
        times.add(at);
      }
      return times;
    }
  }

  /// The latest round.
  ///
  /// @param nextMillis when the next round is due
  /// @param problem what has failed since the last complete round, or empty
  public record Round(
      long number, long startedMillis, long nextMillis, boolean isComplete, String problem) {
    public Round with(boolean complete, String failure) {
      return new Round(number, startedMillis, nextMillis, complete, failure);
    }
  }

  public boolean isPaused() {
    return !pausedBecause.isEmpty();
  }

  public BackupSchedule with(Round next) {
    return new BackupSchedule(name, token, rule, pausedBecause, next);
  }

  /// Continues with a rule, from the next time that it names.
  public BackupSchedule restarted(Rule next, String pause, long nowMillis) {
    return new BackupSchedule(
        name,
        token,
        next,
        pause,
        new Round(
            round.number, nowMillis, next.nextMillis(nowMillis), round.isComplete, round.problem));
  }

  /// A schedule that a copy has paused owns no backups, so its next round is due at once.
  public BackupSchedule resumed(long nowMillis) {
    BackupSchedule next = restarted(rule, "", nowMillis);
    return pausedBecause.equals(BY_OPERATOR)
        ? next
        : next.with(new Round(round.number, nowMillis, nowMillis, true, ""));
  }

  /// Returns the schedule for a restored or cloned cluster. The existing backups stay those of the
  /// original.
  public BackupSchedule inCopy(long newToken, String reason) {
    return new BackupSchedule(
        name, newToken, rule, isPaused() ? pausedBecause : reason, round.with(true, ""));
  }

  /// Returns what the operator must correct in the rule, or an empty string.
  public String ruleProblem() {
    String ambiguity = rule.ambiguity();
    return ambiguity.isEmpty()
        ? ""
        : ambiguity
            + ". No backup expires until you run 'evenkeel backup schedule "
            + name
            + "' again";
  }

  public String backupName() {
    return name + "-" + round.number;
  }

  public String backupId(Table table, long createdMillis) {
    return Backup.newId(createdMillis, token + table.id());
  }

  /// Returns the round in which this schedule created a backup, or 0 if it did not.
  public long roundOf(Backup backup) {
    String number =
        backup.name().startsWith(name + "-") ? backup.name().substring(name.length() + 1) : "";
    return number.matches("[0-9]{1,18}")
            && backup.id().endsWith(HexFormat.of().toHexDigits((int) (token + backup.table().id())))
        ? Long.parseLong(number)
        : 0;
  }

  /// Whether a backup is complete, and was created by this schedule.
  public boolean owns(Backup backup) {
    return backup.state() == Backup.State.AVAILABLE && roundOf(backup) > 0;
  }

  /// Selects this schedule's backups that have expired. Rounds, not times, tell which good backup
  /// of a table is its newest. Nothing expires under an ambiguous rule of an earlier release.
  public List<Backup> expired(List<Backup> all, long nowMillis) {
    if (!rule.ambiguity().isEmpty()) {
      return List.of();
    }
    List<Backup> own = all.stream().filter(this::owns).toList();
    Map<Long, Long> newestGood = new HashMap<>();
    own.stream()
        .filter(each -> !each.isDamaged())
        .forEach(each -> newestGood.merge(each.table().id(), roundOf(each), Math::max));
    return own.stream()
        .filter(each -> roundOf(each) < newestGood.getOrDefault(each.table().id(), 0L))
        .filter(each -> (nowMillis - each.createdMillis()) / 1_000 >= rule.keepSeconds)
        .toList();
  }
}
