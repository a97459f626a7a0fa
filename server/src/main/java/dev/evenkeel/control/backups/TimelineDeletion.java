package dev.evenkeel.control.backups;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.cluster.catalogue.BackupStore;
import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.cluster.catalogue.SystemTableSnapshot;
import dev.evenkeel.control.fleet.RestoredKeys;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.admin.JsonOperation;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.frontend.auth.KeyEscrow;
import dev.evenkeel.platform.deletion.TrustedTime;
import dev.evenkeel.platform.environment.DamagedObjectException;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.service.archive.ArchiveRecords;
import dev.evenkeel.service.archive.ArchivedRegions;
import dev.evenkeel.service.archive.LostRegion;
import dev.evenkeel.service.archive.RegionArchive;
import dev.evenkeel.service.archive.TimelineObjects;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Deletes a timeline that the cluster has left behind, or that of a lost cluster. A request
/// without a code only describes what would go.
///
/// The times in a timeline do not show whether its cluster still runs, because either cluster's
/// clock may be wrong. A code therefore covers the name of every object and the time at which it
/// was issued, and is accepted only if those objects have not changed for a while.
public record TimelineDeletion(
    ObjectStore objects,
    ArchivedRegions regions,
    ArchiveRecords records,
    Catalogue catalogue,
    SystemTable system,
    KeyEscrow keys,
    Supplier<TrustedTime> time) {
  /// A running cluster writes at least every five minutes, which is the longest archive interval.
  private static final Duration QUIET = Duration.ofMinutes(10);

  private static final int NAMED_MAX = 100;

  private static final Structure.Builder INPUT = Structure.of("DeleteTimelineInput");
  private static final Member<String> TIMELINE = INPUT.optional("Timeline", Shape.string(0, 64));
  private static final Member<String> CODE = INPUT.optional("Code", Shape.string(1, 64));
  private static final Structure SHAPE = INPUT.build();

  /// @param deletion null if this process has no archive
  public static JsonOperation operation(@Nullable TimelineDeletion deletion) {
    return new JsonOperation(
        "DeleteTimeline",
        SHAPE,
        request -> {
          if (deletion == null) {
            throw ApiException.validation("This process has no archive: start it with --archive");
          }
          try {
            return deletion.run(request.get(TIMELINE, ""), request.get(CODE));
          } catch (IOException e) {
            throw ApiException.validation("The archive cannot be used: " + e.getMessage());
          }
        });
  }

  private JsonOut run(String wanted, @Nullable String code) throws IOException {
    String own = records.timeline().id();
    if (wanted.equals(own)) {
      throw ApiException.validation("Timeline " + own + " is this cluster's current timeline");
    }
    List<String> others =
        TimelineObjects.ids(objects).stream().filter(each -> !each.equals(own)).toList();
    String id = choose(wanted, others);
    requireUnread(id);
    TimelineObjects timeline = new TimelineObjects(objects, id);
    TimelineObjects.Summary summary = timeline.summarize();
    @Nullable SystemTableSnapshot lost = catalogueOf(id);
    @Nullable Set<String> listed = listedElsewhere(id, others);
    List<Backup> backups = lost == null || listed == null ? List.of() : unlisted(lost, listed);
    long issued = code == null ? time.get().wall().wallMillis() / 1_000 : issuedSeconds(code);
    String expected = code(issued, summary, backups);
    if (code == null) {
      return JsonOut.start()
          .string("timeline", id)
          .string("code", expected)
          .string("message", describe(id, summary, lost, backups));
    }
    if (!code.equals(expected)) {
      throw ApiException.validation(
          "The code "
              + code
              + " does not belong to the present objects of timeline "
              + id
              + "; if a cluster still writes to it, stop that cluster, and then run 'evenkeel archive delete-timeline "
              + id
              + "'");
    }
    requireQuiet(id, issued);
    requireUnread(id);
    // Only the timeline's catalogue names these backups, so they go before it.
    for (Backup backup : backups) {
      objects.deleteAll(RegionArchive.backupDirectory(backup));
    }
    if (others.size() == 1) {
      keys.deleteOthers(RestoredKeys.region(system));
    }
    timeline.delete();
    return JsonOut.start().string("timeline", id).string("message", "deleted timeline " + id);
  }

  private static String choose(String wanted, List<String> others) {
    if (others.contains(wanted) || (wanted.isEmpty() && others.size() == 1)) {
      return wanted.isEmpty() ? others.getFirst() : wanted;
    }
    throw ApiException.validation(
        others.isEmpty()
            ? "The archive has no timeline besides this cluster's"
            : "Specify one of the archive's other timelines: " + String.join(", ", others));
  }

  /// A restored table still depends on the timeline until its first snapshots are archived.
  private void requireUnread(String id) {
    Stream.concat(
            catalogue.tables().stream()
                .filter(table -> table.restoreState() != null && !table.restoreState().isImport()),
            new BackupStore(system)
                .all().stream().filter(backup -> reads(backup, id)).map(Backup::table))
        .findFirst()
        .ifPresent(table -> {
          throw ApiException.validation(
              "The restore of table "
                  + table.name()
                  + " may still need timeline "
                  + id
                  + "; wait until 'evenkeel jobs' shows that it has finished");
        });
  }

  private void requireQuiet(String id, long issuedSeconds) {
    Instant due = Instant.ofEpochSecond(issuedSeconds).plus(QUIET);
    if (issuedSeconds * 1_000 > time.get().cutoffMillis(QUIET)) {
      throw ApiException.validation(
          "The cluster of timeline "
              + id
              + " may still be running; repeat the request with the same code after "
              + due
              + ", when the timeline has been unchanged for "
              + QUIET.toMinutes()
              + " minutes; a restart or a step of the clock begins that wait again");
    }
  }

  /// Returns 0 for a malformed code, which then matches no timeline.
  private static long issuedSeconds(String code) {
    return code.matches("[0-9a-f]{1,10}-.*") ? Long.parseLong(code, 0, code.indexOf('-'), 16) : 0;
  }

  /// Returns null if the timeline has no intact catalogue.
  private @Nullable SystemTableSnapshot catalogueOf(String id) throws IOException {
    try (LostRegion lost = regions.open(regions.find(id))) {
      return lost.newest();
    } catch (DamagedObjectException | ApiException _) {
      return null;
    }
  }

  /// Returns the IDs of the backups that this cluster or any other timeline lists, or null if a
  /// catalogue cannot be read. Fails if another cluster is being restored from the timeline.
  private @Nullable Set<String> listedElsewhere(String id, List<String> others) throws IOException {
    Set<String> listed = new HashSet<>();
    new BackupStore(system).all().forEach(backup -> listed.add(backup.id()));
    boolean isComplete = true;
    for (String other : others.stream().filter(each -> !each.equals(id)).toList()) {
      @Nullable SystemTableSnapshot state = catalogueOf(other);
      isComplete &= state != null;
      for (Backup backup : state == null ? List.<Backup>of() : new BackupStore(state).all()) {
        if (reads(backup, id)) {
          throw ApiException.validation(
              "The cluster of timeline "
                  + other
                  + " is restoring table "
                  + backup.table().name()
                  + " from timeline "
                  + id
                  + "; wait for it, or delete its timeline first");
        }
        listed.add(backup.id());
      }
    }
    return isComplete ? listed : null;
  }

  private static boolean reads(Backup backup, String id) {
    Backup.@Nullable Moment moment = backup.moment();
    return backup.state() != Backup.State.DELETED && moment != null && moment.isIn(id);
  }

  private List<Backup> unlisted(SystemTableSnapshot lost, Set<String> listed) throws IOException {
    List<Backup> unlisted = new ArrayList<>();
    for (Backup backup : new BackupStore(lost).all()) {
      if (!listed.contains(backup.id())
          && !objects.list(RegionArchive.backupDirectory(backup), "").isEmpty()) {
        unlisted.add(backup);
      }
    }
    return unlisted;
  }

  private static String code(
      long issuedSeconds, TimelineObjects.Summary summary, List<Backup> backups) {
    CRC32C sum = new CRC32C();
    List<String> ids = backups.stream().map(Backup::id).toList();
    sum.update((issuedSeconds + " " + summary + " " + ids).getBytes(UTF_8));
    return Long.toHexString(issuedSeconds) + "-" + HexFormat.of().toHexDigits((int) sum.getValue());
  }

  private String describe(
      String id,
      TimelineObjects.Summary summary,
      @Nullable SystemTableSnapshot lost,
      List<Backup> backups) {
    String head =
        "timeline "
            + id
            + " has "
            + summary.count()
            + (summary.count() == 1 ? " object" : " objects")
            + (summary.writtenMicros() == 0
                ? ""
                : ", and history up to " + instant(summary.writtenMicros()));
    if (lost == null) {
      return head
          + "\nwarning: its catalogue cannot be read, so its tables are unknown and its backups stay";
    }
    List<Table> tables = lost.tables().stream().filter(Table::servesClients).toList();
    return head
        + line("the history of these tables goes", tables.stream().map(Table::name))
        + line(
            "these backups go, because no other timeline lists them",
            backups.stream().map(each -> each.name() + " (" + each.id() + ")"))
        + line(
            "warning: this cluster does not have these tables",
            tables.stream().filter(table -> !isHere(table)).map(Table::name));
  }

  private boolean isHere(Table table) {
    @Nullable Table own = catalogue.find(table.name());
    return own != null && own.identity().uuid().equals(table.identity().uuid());
  }

  private static String line(String label, Stream<String> names) {
    List<String> all = names.toList();
    return all.isEmpty()
        ? ""
        : "\n"
            + label
            + ": "
            + all.stream().limit(NAMED_MAX).collect(Collectors.joining(", "))
            + (all.size() > NAMED_MAX ? " and " + (all.size() - NAMED_MAX) + " more" : "");
  }

  private static Instant instant(long micros) {
    return Instant.ofEpochSecond(micros / 1_000_000);
  }
}
