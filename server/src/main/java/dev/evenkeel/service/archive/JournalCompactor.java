package dev.evenkeel.service.archive;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Moves the batches of journal objects into their groups' directories, joining consecutive ones.
/// It deletes the journal objects last, so it can be interrupted and repeated. Blocks. Not
/// thread-safe.
final class JournalCompactor {
  /// This many objects with watermarks stay in a journal, so that no single one is essential.
  private static final int WATERMARK_COPIES = 3;

  private final ArchiveContext context;
  private final RegionArchive archive;

  /// The consecutive batches of `group` that have not been written yet.
  private final List<EncodedBatch> run = new ArrayList<>();

  private long group;
  private long bytes;

  JournalCompactor(ArchiveContext context, RegionArchive archive) {
    this.context = context;
    this.archive = archive;
  }

  /// Returns the objects of one node's journal that may be compacted.
  static List<JournalObject> withoutLatest(List<JournalObject> journal) {
    int end = journal.size();
    for (int copies = 0; end > 0 && copies < WATERMARK_COPIES; ) {
      copies += journal.get(--end).hasWatermarks() ? 1 : 0;
    }
    return List.copyOf(journal.subList(0, end));
  }

  /// @return whether all objects were intact
  boolean compact(List<JournalObject> objects) throws IOException {
    boolean isIntact;
    try (JournalTail tail =
        new JournalTail(context.environment().tasks(), archive, context.stores())) {
      isIntact = tail.load(objects);
      tail.forEach(this::add);
      write();
    }
    archive.objects().delete(objects.stream().map(each -> each.name(archive.layout())).toList());
    context.telemetry().probes().hit("archive.compacted");
    return isIntact;
  }

  private void add(JournalObject.Part part) throws IOException {
    if (!run.isEmpty()
        && (part.group() != group
            || bytes >= EncodedBatch.BYTES_TARGET
            || !run.getLast().isFollowedBy(part.batch()))) {
      write();
    }
    group = part.group();
    run.add(part.batch());
    bytes += part.batch().header().bytes();
  }

  private void write() throws IOException {
    if (!run.isEmpty()) {
      EncodedBatch.joined(run).write(archive.objects(), archive.layout().log(group));
    }
    run.clear();
    bytes = 0;
  }
}
