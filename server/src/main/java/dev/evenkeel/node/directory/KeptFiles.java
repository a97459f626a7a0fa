package dev.evenkeel.node.directory;

import dev.evenkeel.platform.file.DirectoryTrees;
import dev.evenkeel.service.scrub.Evidence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The files that repairs keep in a node's directory; see [Quarantine].
record KeptFiles(Path directory) {
  private static final int EVIDENCE_MAX = 16;
  private static final String PREFIX = "damaged-";
  private static final Pattern QUARANTINE = Pattern.compile(PREFIX + "[0-9]{1,9}");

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

  /// See [dev.evenkeel.service.scrub.NodeRepair#deleteOldEvidence]. The last quarantine directory
  /// stays, because it also shows that the node must not bootstrap a cluster.
  void deleteOld(BooleanSupplier isHealthy) throws IOException {
    List<Path> evidence = new ArrayList<>(list(directory.resolve(Evidence.DIRECTORY)));
    evidence.sort(Comparator.comparingLong(file -> file.toFile().lastModified()));
    while (evidence.size() > EVIDENCE_MAX) {
      Files.deleteIfExists(evidence.removeFirst());
    }
    int last = lastQuarantine();
    List<Path> earlier = quarantines().stream().filter(each -> number(each) < last).toList();
    if (!earlier.isEmpty() && isHealthy.getAsBoolean()) {
      for (Path copy : earlier) {
        DirectoryTrees.delete(copy);
      }
    }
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
