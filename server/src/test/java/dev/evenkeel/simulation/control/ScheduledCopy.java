package dev.evenkeel.simulation.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.encryption.EncryptionKeys;
import dev.evenkeel.service.archive.ForeignArchive;

/// Checks that a backup schedule outlasts a pause of jobs and an operator's procedure, and that the
/// scheduled backup restores through a restore source.
final class ScheduledCopy {
  private final Calls calls;

  ScheduledCopy(Calls calls) {
    this.calls = calls;
  }

  void check(Runnable procedure) {
    calls.create("scheduled");
    calls.ok("PutItem", "{'TableName':'scheduled','Item':{'p':{'S':'k'}}}");
    calls.ok(
        "PutBackupSchedule",
        "{'Name':'often','Prefix':'scheduled','Cron':'rate(1 minute)','KeepSeconds':3600}");
    calls.ok("SetJobPace", "{'Pace':'paused','Seconds':2}");
    procedure.run();
    String backup =
        Calls.member(
            calls.until(
                "ListBackups",
                Calls.named("scheduled"),
                list -> Calls.member(list, "BackupStatus").equals("AVAILABLE")),
            "BackupName");
    calls.ok("PauseBackupSchedule", "{'Name':'often','Paused':true}");
    assertThat(calls.ok("DescribeBackupSchedules", "{}").body()).contains("\"state\":\"paused\"");
    calls.okOr("ValidationException", "DeleteBackupSchedule", "{'Name':'often'}");

    calls.region.restoreSources.put(
        "own", new ForeignArchive(calls.region.archive(), () -> EncryptionKeys.NONE));
    calls.okOr(
        "TableAlreadyExistsException",
        "RestoreFromSource",
        "{'Source':'own','Backup':'%s','Tables':{'scheduled':'drill'}}".formatted(backup));
    calls.awaitActive("drill");
    assertThat(calls.scan("drill")).containsExactly("k");
  }
}
