package dev.evenkeel.frontend.api.backup;

import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Structure;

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
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members request, Needs needs) {
    needs.resource(request.need(ARN));
  }

  @Override
  public Response run(Members request) {
    JsonOut out = JsonOut.start();
    BackupJson.description(rules.byArn(request.need(ARN)), rules.retention(), rules.arns(), out);
    return Response.ok(out);
  }
}
