package dev.evenkeel.service.archive;

import dev.evenkeel.platform.environment.ObjectStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Lists the part of one node's journal that a restore needs. Methods block. Not thread-safe.
///
/// A journal normally has the objects of about an hour, because compaction moves their batches to
/// the groups' logs and deletes them. But S3 does not replicate deletions by default, so a replica
/// of the bucket gains 17,280 objects per node and day, for ever. Compaction takes a journal's
/// objects in order. Once the batches of some object are found in the logs, all earlier objects can
/// therefore be ignored.
final class UncompactedJournals {
  /// How many objects of a page must be found in the logs. Another node may have archived the same
  /// entries, so a single one proves little.
  private static final int SAMPLES = 3;

  /// How much of a journal's end is always listed, in µs. Compaction is normally due hourly.
  private static final long END_MICROS = 86_400_000_000L;

  /// The precision with which the end of a journal is searched.
  private static final long SEARCH_MICROS = END_MICROS / 8;

  private final RegionArchive archive;
  private final String directory;

  /// @param next the name after which the listing continues, or null if it is complete
  private record Page(List<JournalObject> objects, @Nullable String next) {}

  private enum Batches {
    NONE,
    COMPACTED,
    NEEDED
  }

  private UncompactedJournals(RegionArchive archive, int node) {
    this.archive = archive;
    this.directory = archive.layout().journal(node);
  }

  /// Lists all nodes' objects that may have batches or watermarks which no log has, by node and
  /// oldest first.
  static List<JournalObject> list(RegionArchive archive) throws IOException {
    List<JournalObject> all = new ArrayList<>();
    for (long node : Listing.numberedDirectories(archive.objects(), archive.layout().journals())) {
      all.addAll(new UncompactedJournals(archive, (int) node).list());
    }
    return all;
  }

  /// The last full page always stays, for its watermarks.
  private List<JournalObject> list() throws IOException {
    List<JournalObject> needed = new ArrayList<>();
    boolean maySkip = true;
    Page page = page("");
    while (page.next != null) {
      Page following = page(page.next);
      if (following.next == null) {
        needed.addAll(page.objects);
      } else if (batches(page) != Batches.COMPACTED) {
        page.objects.stream().filter(each -> each.bytes() > 0).forEach(needed::add);
      } else {
        needed.clear();
        following = maySkip ? skipToLastDay(page.objects.getLast().micros(), following) : following;
        maySkip = false;
      }
      page = following;
    }
    needed.addAll(page.objects);
    return needed;
  }

  /// Returns the page from which the journal's last day begins, unless compaction has not passed
  /// it.
  private Page skipToLastDay(long micros, Page next) throws IOException {
    long end = micros;
    long step = SEARCH_MICROS;
    for (;
        !pageAt(end + step).objects.isEmpty() && step < Long.MAX_VALUE / 4 - end / 2;
        step *= 2) {
      end += step;
    }
    for (step /= 2; step >= SEARCH_MICROS; step /= 2) {
      end += pageAt(end + step).objects.isEmpty() ? 0 : step;
    }
    Page lastDay = end - END_MICROS > micros ? pageAt(end - END_MICROS) : next;
    return lastDay.next != null && batches(lastDay) != Batches.NEEDED ? lastDay : next;
  }

  private Page pageAt(long micros) throws IOException {
    return page(directory + ArchiveLayout.number(micros));
  }

  private Page page(String after) throws IOException {
    List<String> names = archive.objects().list(directory, after);
    return new Page(
        JournalObject.parse(archive.layout(), names),
        names.size() < ObjectStore.LISTED_MAX ? null : names.getLast());
  }

  /// Examines the last objects of a page. An unreadable one is of no use either, and a key can be
  /// retired only after its objects have been compacted.
  private Batches batches(Page page) throws IOException {
    List<JournalObject> samples =
        page.objects.reversed().stream().filter(each -> each.bytes() > 0).limit(SAMPLES).toList();
    int unreadable = 0;
    for (JournalObject sample : samples) {
      JournalObject.@Nullable Content content = sample.readIfKeyIsKnown(archive);
      if (content == null) {
        unreadable++;
      } else if (!isInLog(content.pairs().getFirst())) {
        return Batches.NEEDED;
      }
    }
    return samples.size() > unreadable || unreadable == SAMPLES ? Batches.COMPACTED : Batches.NONE;
  }

  /// @param key that of a [JournalObject.Part]
  private boolean isInLog(byte[] key) throws IOException {
    long slot = JournalObject.Part.header(key).last();
    String log = archive.layout().log(ByteBuffer.wrap(key).getLong());
    return archive.objects().list(log, log + ArchiveLayout.number(slot)).stream()
        .flatMap(name -> Stream.ofNullable(LogBatch.of(ArchiveLayout.numbers(log, name))))
        .anyMatch(batch -> batch.first() <= slot);
  }
}
