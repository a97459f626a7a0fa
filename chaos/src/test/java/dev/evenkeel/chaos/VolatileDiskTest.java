package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.tools.gameday.disk.CrashLoss;
import dev.evenkeel.tools.gameday.disk.VolatileDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that the disk loses exactly the unsynced changes, using small programs in separate
/// processes.
@Tag("chaos")
@Tag("deep")
class VolatileDiskTest {
  private static final Random RANDOM = new Random(1);

  @TempDir private Path directory;
  private VolatileDisk disk;

  @BeforeEach
  void createDisk() throws IOException {
    disk = VolatileDisks.in(directory);
  }

  @Test
  void onlySyncedBytesSurvive() throws Exception {
    run("write a 0 first", "sync a", "sync-folder .", "write a 0 FI", "write a 5 more");
    assertThat(files()).containsExactly(Map.entry("a", "FIrstmore"));
    cut();
    assertThat(files()).containsExactly(Map.entry("a", "first"));
  }

  @Test
  void syncCoversOnlyEarlierWrites() throws Exception {
    run("write a 0 one", "sync a", "write a 3 two", "sync a", "write a 0 x", "sync-folder .");
    cut();
    assertThat(files()).containsExactly(Map.entry("a", "onetwo"));
  }

  @Test
  void entryIsLostWithoutDirectorySync() throws Exception {
    run("write a 0 text", "sync a", "make b", "sync-folder .", "write b/c 0 text", "sync b/c");
    run("write d 0 text", "sync d", "make e");
    cut();
    assertThat(files()).containsExactly(Map.entry("a", "text"), Map.entry("b/", ""));
  }

  @Test
  void unsyncedDirectoryIsLostWithItsContents() throws Exception {
    run("make a", "write a/b 0 text", "sync a/b", "sync-folder a");
    cut();
    assertThat(files()).isEmpty();
  }

  @Test
  void renamesAndDeletionsAreUndone() throws Exception {
    run("write a 0 A", "sync a", "write b 0 B", "sync b", "sync-folder .");
    run("rename a b", "write a 0 new", "sync a", "delete b", "rename a c");
    assertThat(files()).containsExactly(Map.entry("c", "new"));
    cut();
    assertThat(files()).containsExactly(Map.entry("a", "A"), Map.entry("b", "B"));
  }

  @Test
  void renamesAndDeletionsSurviveAfterDirectorySync() throws Exception {
    run("write a 0 A", "sync a", "write b 0 B", "sync b", "sync-folder .");
    run("rename a b", "write c 0 C", "sync c", "delete c", "sync-folder .");
    cut();
    assertThat(files()).containsExactly(Map.entry("b", "A"));
  }

  @Test
  void unsyncedCopyIsLost() throws Exception {
    run("write a 0 A", "sync a", "copy a b", "sync-folder .");
    assertThat(files()).containsEntry("b", "A");
    cut();
    assertThat(files()).containsEntry("b", "");
  }

  @Test
  void truncationIsUndone() throws Exception {
    run("write a 0 longer", "sync a", "sync-folder .", "cut a 2", "write a 2 XY");
    assertThat(files()).containsExactly(Map.entry("a", "loXY"));
    cut();
    assertThat(files()).containsExactly(Map.entry("a", "longer"));
  }

  @Test
  void failedChangeIsNotUndone() throws Exception {
    run("write a 0 A", "sync a", "sync-folder .", "write b/c 0 fails");
    cut();
    assertThat(files()).containsExactly(Map.entry("a", "A"));
  }

  @Test
  void unsyncedWritesOfEarlierProcessesAreLost() throws Exception {
    run("write a 0 synced", "sync a", "sync-folder .", "write a 0 S");
    run("write a 1 Y", "write b 0 B", "sync b");
    cut();
    assertThat(files()).containsExactly(Map.entry("a", "synced"));
  }

  @Test
  void everythingMaySurvive() throws Exception {
    run("write a 0 text", "make b", "write b/c 0 more", "rename a d");
    disk.cut(CrashLoss.NOTHING, RANDOM);
    assertThat(files())
        .containsExactly(Map.entry("b/", ""), Map.entry("b/c", "more"), Map.entry("d", "text"));
  }

  @Test
  void partMayBeLost() throws Exception {
    TreeSet<String> found = new TreeSet<>();
    for (int i = 0; i < 20; i++) {
      run("write a 0 " + "a".repeat(2_000), "sync a", "sync-folder .");
      run("write a 0 " + "b".repeat(2_000));
      disk.cut(new CrashLoss(1, 1, 0, 0, true), RANDOM);
      String sectors =
          files().getOrDefault("a", "").replaceAll("(.)\\1{511}", "$1").substring(0, 3);
      assertThat(sectors).matches("[ab]{3}");
      found.add(sectors);
    }
    assertThat(found).hasSizeGreaterThan(2);
  }

  @Test
  void ignoredSyncSavesNothing() throws Exception {
    run("write a 0 A", "sync a", "sync-folder .");
    disk.ignoreSyncsOf("[a-c]");
    run("write a 0 B", "sync a", "write b 0 B", "sync b", "sync-folder .");
    disk.ignoreSyncsOf(".");
    run("write a 1 C", "sync a", "write c 0 C", "sync-folder .");
    cut();
    assertThat(files()).containsExactly(Map.entry("a", "BC"), Map.entry("b", ""));
  }

  @Test
  void rejectsWritableSharedMapping() throws Exception {
    Process program =
        VolatileDisks.start(disk, DiskProgram.class.getName(), "write a 0 text", "map a");
    assertThat(program.waitFor()).isEqualTo(99);
    assertThat(program.errorReader().readLine()).contains("unsupported writable shared mapping");
  }

  private void cut() throws IOException {
    disk.cut(CrashLoss.EVERYTHING, RANDOM);
  }

  private void run(String... operations) throws Exception {
    Process program = VolatileDisks.start(disk, DiskProgram.class.getName(), operations);
    String output = String.join("\n", program.errorReader().readAllLines());
    boolean fails = operations[operations.length - 1].endsWith("fails");
    assertThat(program.waitFor()).as(output).isEqualTo(fails ? 1 : 0);
  }

  /// Returns the file contents by relative path. Directory paths end in a slash.
  private Map<String, String> files() throws IOException {
    Map<String, String> texts = new TreeMap<>();
    try (Stream<Path> all = Files.walk(disk.root())) {
      for (Path path : all.skip(1).toList()) {
        String name = disk.root().relativize(path).toString();
        boolean isDirectory = Files.isDirectory(path);
        texts.put(
            isDirectory ? name + "/" : name,
            isDirectory ? "" : Files.readString(path, StandardCharsets.ISO_8859_1));
      }
    }
    return texts;
  }
}
