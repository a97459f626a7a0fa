package dev.evenkeel.frontend.api.admin;

import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.List;
import java.util.function.Supplier;

/// An admin operation on the archive, without parameters.
///
/// @param action performs it and returns the response; blocks
record ArchiveOperation(String name, Supplier<JsonOut> action) implements Operation.Blocking {
  private static final Structure SHAPE = Structure.of("ArchiveInput").build();

  static List<ArchiveOperation> all(Archives archives) {
    return List.of(
        new ArchiveOperation(
            "VerifyArchive", () -> JsonOut.start().number("request", archives.requestAudit())),
        new ArchiveOperation(
            "SnapshotArchive",
            () -> JsonOut.start().number("request", archives.requestSnapshots())),
        new ArchiveOperation("DescribeArchive", () -> json(archives.status())));
  }

  private static JsonOut json(Archives.Status status) {
    return JsonOut.start()
        .string("timeline", status.timeline())
        .number("auditsUpTo", status.auditsUpTo())
        .number("objects", status.objects())
        .strings("findings", status.findings())
        .number("snapshotsUpTo", status.snapshotsUpTo())
        .string("problem", status.problem());
  }

  @Override
  public String service() {
    return AdminOperations.SERVICE;
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    return Response.ok(action.get());
  }
}
