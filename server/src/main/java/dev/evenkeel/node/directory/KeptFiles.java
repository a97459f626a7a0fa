package dev.evenkeel.node.directory;

import dev.evenkeel.engine.storage.ClosedStore;
import dev.evenkeel.platform.deletion.Candidate;
import dev.evenkeel.platform.deletion.DeferredDeletion;
import dev.evenkeel.platform.deletion.MarkStore;
import dev.evenkeel.platform.deletion.MemoryMarks;
import dev.evenkeel.platform.file.DirectoryTrees;
import dev.evenkeel.service.scrub.Evidence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The files that repairs and starts set aside in a node's directory; see [Quarantine] and
/// [ClosedStore].
final class KeptFiles {
  private static final int EVIDENCE_MAX = 16;
  private static final String PREFIX = "damaged-";
  private static final Pattern QUARANTINE = Pattern.compile(PREFIX + "[0-9]{1,9}");

  private final Path directory;

  /// Null until there is something to delete.
  private @Nullable Sweeper sweeper;

  private record Sweeper(MarkStore marks, DeferredDeletion deletion) {}

  KeptFiles(Path directory) {
    this.directory = directory;
  }

  List<Path> unlisted() throws IOException {
    return new ClosedStore(directory.resolve(StoreDirectory.NAME)).unlisted();
  }

  Path quarantine(int number) {
    return directory.resolve(PREFIX + number);
  }

  /// Returns the highest number of a quarantine directory, or 0 if there is none.
  int lastQuarantine() throws IOException {
    return quarantines().stream().mapToInt(KeptFiles::number).max().orElse(0);
  }

  private List<Path> quarantines() throws IOException {
    return list(directory).stream()
        .filter(each -> QUARANTINE.matcher(each.getFileName().toString()).matches())
        .toList();
  }

  private static int number(Path quarantine) {
    return Integer.parseInt(quarantine.getFileName().toString().substring(PREFIX.length()));
  }

  /// See [dev.evenkeel.service.scrub.NodeRepair#deleteKeptFiles]. The last quarantine directory
  /// stays, because it also shows that the node must not bootstrap a cluster.
  void deleteOld(Function<MarkStore, DeferredDeletion> deletions, BooleanSupplier isHealthy)
      throws IOException {
    List<Path> evidence = new ArrayList<>(list(directory.resolve(Evidence.DIRECTORY)));
    evidence.sort(Comparator.comparingLong(file -> file.toFile().lastModified()));
    while (evidence.size() > EVIDENCE_MAX) {
      Files.deleteIfExists(evidence.removeFirst());
    }
    int last = lastQuarantine();
    List<Candidate> candidates =
        Stream.concat(
                quarantines().stream().filter(each -> number(each) < last), unlisted().stream())
            .map(this::candidate)
            .toList();
    MarkFile file = new MarkFile(directory);
    if (candidates.isEmpty()) {
      sweeper = null;
      file.write(new MemoryMarks());
      return;
    }
    if (sweeper == null) {
      MarkStore marks = file.read();
      sweeper = new Sweeper(marks, deletions.apply(marks));
    }
    if (isHealthy.getAsBoolean()) {
      sweeper.deletion.sweep(_ -> true, candidates, _ -> false);
      file.write(sweeper.marks);
    } else {
      sweeper.deletion.begin();
    }
  }

  private Candidate candidate(Path path) {
    String id = directory.relativize(path).toString();
    return new Candidate(
        id,
        id,
        Candidate.WHOLE,
        _ -> {
          DirectoryTrees.delete(path);
          Files.deleteIfExists(path);
        });
  }

  private static List<Path> list(Path parent) throws IOException {
    if (!Files.isDirectory(parent)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(parent)) {
      return files.toList();
    }
  }
}
