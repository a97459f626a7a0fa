package dev.evenkeel.api.backup;

import dev.evenkeel.api.Operation;
import dev.evenkeel.api.Response;
import dev.evenkeel.api.wire.JsonOut;
import dev.evenkeel.api.wire.Member;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Structure;

/// Describes a backup, including the source table as it was at backup time.
final class DescribeBackup implements Operation.Blocking {
  private static final Structure.Builder INPUT = Structure.of("DescribeBackupInput");
  private static final Member<String> ARN = INPUT.required("BackupArn", BackupRules.ARN);
  private static final Structure SHAPE = INPUT.build();

  private final BackupRules rules;

  DescribeBackup(BackupRules rules) {
    this.rules = rules;
  }

  @Override
  public String name() {
    return "DescribeBackup";
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    JsonOut out = JsonOut.start();
    BackupJson.description(rules.named(request.need(ARN)), out);
    return Response.ok(out);
  }
}
