package dev.evenkeel.frontend.api.admin;

import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.List;

/// The admin operations on the archive, which have no parameters.
final class ArchiveOperations {
  private static final Structure SHAPE = Structure.of("ArchiveInput").build();

  private ArchiveOperations() {}

  static List<JsonOperation> all(Archives archives) {
    return List.of(
        new JsonOperation(
            "VerifyArchive",
            SHAPE,
            _ ->
                JsonOut.start()
                    .string("clearedAlarm", archives.clearAlarm())
                    .number("request", archives.requestAudit())),
        new JsonOperation(
            "SnapshotArchive",
            SHAPE,
            _ -> JsonOut.start().number("request", archives.requestSnapshots())),
        new JsonOperation(
            "AdoptArchive",
            SHAPE,
            _ -> {
              archives.adopt();
              return JsonOut.start().string("timeline", archives.status().timeline());
            }),
        new JsonOperation("DescribeArchive", SHAPE, _ -> json(archives.status())));
  }

  private static JsonOut json(Archives.Status status) {
    return JsonOut.start()
        .string("timeline", status.timeline())
        .number("auditsUpTo", status.auditsUpTo())
        .number("objects", status.objects())
        .strings("findings", status.findings())
        .number("snapshotsUpTo", status.snapshotsUpTo())
        .string("problem", status.problem())
        .strings("warnings", status.warnings());
  }
}
