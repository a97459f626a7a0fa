package dev.evenkeel.control.backups;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.DeletionMarks;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.BackupSchedule;
import dev.evenkeel.data.model.Durations;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.admin.JsonOperation;
import dev.evenkeel.frontend.api.backup.RestoredTables;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.platform.environment.Clock;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The admin operations on backup schedules.
public record ScheduleOperations(ScheduleRunner runner, Catalogue catalogue, Clock time) {
  private static final int SCHEDULES_MAX = 100;
  private static final int TABLES_MAX = 100;
  private static final int RUNS_SHOWN = 3;

  private static final int EXPIRED_MAX = 100;
  private static final Shape<String> NAME = Shape.name(1, 64);

  private static final Structure.Builder PUT = Structure.of("PutBackupScheduleInput");
  private static final Member<String> PUT_NAME = PUT.required("Name", NAME);
  private static final Member<String> CRON = PUT.required("Cron", Shape.string(1, 256));
  private static final Member<Long> KEEP = PUT.required("KeepSeconds", Shape.number(1));
  private static final Member<List<String>> TABLES =
      PUT.optional("Tables", Shape.list(RestoredTables.NAME, 0, TABLES_MAX));
  private static final Member<String> PREFIX =
      PUT.optional("Prefix", Shape.string(0, Limits.TABLE_NAME_CHARS_MAX));
  private static final Member<Boolean> CONFIRMED = PUT.optional("Confirmed", Shape.bool());
  private static final Structure PUT_INPUT = PUT.build();

  private static final Structure.Builder PAUSE = Structure.of("PauseBackupScheduleInput");
  private static final Member<String> PAUSE_NAME = PAUSE.required("Name", NAME);
  private static final Member<Boolean> PAUSED = PAUSE.required("Paused", Shape.bool());
  private static final Structure PAUSE_INPUT = PAUSE.build();

  private static final Structure.Builder DELETE = Structure.of("DeleteBackupScheduleInput");
  private static final Member<String> DELETE_NAME = DELETE.required("Name", NAME);
  private static final Structure DELETE_INPUT = DELETE.build();

  private static final Structure DESCRIBE_INPUT =
      Structure.of("DescribeBackupSchedulesInput").build();

  public List<JsonOperation> all() {
    return List.of(
        new JsonOperation(
            "DescribeBackupSchedules", DESCRIBE_INPUT, _ -> describe(runner.store().all())),
        changing("PutBackupSchedule", PUT_INPUT, this::put),
        changing("PauseBackupSchedule", PAUSE_INPUT, this::pause),
        changing("DeleteBackupSchedule", DELETE_INPUT, this::delete));
  }

  private JsonOperation changing(
      String name, Structure input, Function<Members, List<BackupSchedule>> change) {
    return new JsonOperation(
        name,
        input,
        request -> {
          List<BackupSchedule> changed = runner.change(() -> change.apply(request));
          JsonOut out = describe(changed);
          return changed.isEmpty() ? out : effects(changed.getFirst(), out);
        });
  }

  /// A new schedule takes its first backups at once, which shows that it works.
  private List<BackupSchedule> put(Members request) {
    String name = request.need(PUT_NAME);
    long now = time.wallMillis();
    BackupSchedule.Rule rule = rule(request, now);
    @Nullable BackupSchedule changed =
        runner
            .store()
            .change(
                name,
                before -> {
                  BackupSchedule next = before.restarted(rule, before.pausedBecause(), now);
                  if (!request.get(CONFIRMED, false)) {
                    requireNoNewlyExpired(before, next);
                  }
                  return next;
                });
    if (changed != null) {
      return List.of(changed);
    }
    if (runner.store().all().size() >= SCHEDULES_MAX) {
      throw ApiException.validation(
          "A cluster can have at most " + SCHEDULES_MAX + " backup schedules");
    }
    BackupSchedule added =
        new BackupSchedule(
            name,
            runner.newToken(),
            rule,
            "",
            new BackupSchedule.Round(1, now, rule.nextMillis(now), false, ""));
    return runner.store().add(added) ? List.of(added) : put(request);
  }

  private void requireNoNewlyExpired(BackupSchedule before, BackupSchedule next) {
    List<Backup> expired = new ArrayList<>(runner.expired(next));
    Set<String> earlier =
        runner.expired(before).stream().map(Backup::id).collect(Collectors.toSet());
    expired.removeIf(each -> earlier.contains(each.id()));
    if (!expired.isEmpty()) {
      throw ApiException.validation(
          "A retention of "
              + Durations.inWords(next.rule().keepSeconds())
              + " makes "
              + (expired.size() == 1 ? "1 backup" : expired.size() + " backups")
              + " expire, up to "
              + expired.getLast().name()
              + " of table "
              + expired.getLast().table().name()
              + "; to confirm that, pass --yes (Confirmed in the API)");
    }
  }

  private BackupSchedule.Rule rule(Members request, long now) {
    String cron = request.need(CRON).strip();
    BackupSchedule.Rule rule =
        new BackupSchedule.Rule(
            request.get(TABLES, List.of()),
            request.get(PREFIX),
            cron.matches("(cron|rate)\\(.*") ? cron : "cron(" + cron + ")",
            request.need(KEEP));
    if (rule.tables().isEmpty() && rule.prefix() == null) {
      throw ApiException.validation(
          "Specify tables or a prefix; an empty prefix selects all tables");
    }
    if (!request.get(PREFIX, "").matches("[\\w.-]*")) {
      throw ApiException.validation("A prefix is the start of a table name, without wildcards");
    }
    for (String name : rule.tables()) {
      @Nullable Table table = catalogue.find(name);
      if (table == null || table.isInternal()) {
        throw ApiException.validation("Table " + name + " not found");
      }
    }
    try {
      if (rule.nextMillis(now) == Long.MAX_VALUE) {
        throw ApiException.validation("The expression '" + cron + "' names no time within a year");
      }
    } catch (IllegalArgumentException | DateTimeException _) {
      throw ApiException.validation(
          "Invalid cron expression '"
              + cron
              + "': use the six fields of AWS (minute, hour, day of month, month, day of week, year), such as '0 3 * * ? *' for 03:00 UTC, or 'rate(6 hours)'");
    }
    if (!rule.ambiguity().isEmpty()) {
      throw ApiException.validation("Invalid schedule: " + rule.ambiguity());
    }
    return rule;
  }

  private List<BackupSchedule> pause(Members request) {
    String reason = request.need(PAUSED) ? BackupSchedule.BY_OPERATOR : "";
    @Nullable BackupSchedule changed =
        runner
            .store()
            .change(
                request.need(PAUSE_NAME),
                before ->
                    before.pausedBecause().equals(reason)
                        ? before
                        : reason.isEmpty()
                            ? before.resumed(time.wallMillis())
                            : before.restarted(before.rule(), reason, time.wallMillis()));
    if (changed == null) {
      throw notFound(request.need(PAUSE_NAME));
    }
    return List.of(changed);
  }

  private List<BackupSchedule> delete(Members request) {
    if (!runner.store().remove(request.need(DELETE_NAME))) {
      throw notFound(request.need(DELETE_NAME));
    }
    return List.of();
  }

  private static ApiException notFound(String name) {
    return ApiException.validation("Backup schedule " + name + " not found");
  }

  /// Adds what a changed schedule will do, so that a mistake shows before it costs a backup.
  private JsonOut effects(BackupSchedule schedule, JsonOut out) {
    List<Long> runs = schedule.rule().nextMillis(time.wallMillis(), RUNS_SHOWN);
    List<Backup> expired = runner.expired(schedule);
    out.strings("nextRuns", runs.stream().map(at -> Instant.ofEpochMilli(at).toString()).toList())
        .number("expiredCount", expired.size())
        .array("expired");
    for (Backup backup : expired.reversed().stream().limit(EXPIRED_MAX).toList()) {
      out.object()
          .string("id", DeletionMarks.id(backup))
          .string("name", backup.name())
          .string("table", backup.table().name())
          .string("created", Instant.ofEpochSecond(backup.createdMillis() / 1_000).toString())
          .end();
    }
    return out.endArray();
  }

  private JsonOut describe(List<BackupSchedule> schedules) {
    JsonOut out = JsonOut.start().array("schedules");
    for (BackupSchedule schedule : schedules) {
      BackupSchedule.Rule rule = schedule.rule();
      BackupSchedule.Round round = schedule.round();
      out.object()
          .string("name", schedule.name())
          .strings("tables", rule.tables())
          .string("prefix", rule.prefix())
          .string("cron", rule.expression())
          .number("keepSeconds", rule.keepSeconds())
          .string("state", schedule.isPaused() ? "paused" : round.isComplete() ? "idle" : "running")
          .number("round", round.number())
          .string(
              "next",
              schedule.isPaused() || round.nextMillis() == Long.MAX_VALUE
                  ? ""
                  : Instant.ofEpochMilli(round.nextMillis()).toString())
          .string("problem", runner.problem(schedule))
          .end();
    }
    return out.endArray();
  }
}
