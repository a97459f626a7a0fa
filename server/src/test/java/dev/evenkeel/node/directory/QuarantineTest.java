package dev.evenkeel.node.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.evenkeel.platform.deletion.DeferredDeletion;
import dev.evenkeel.platform.environment.SteppedClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QuarantineTest {
  @TempDir private Path home;
  private final IOException damage = new IOException("log/7 at offset 9 is rotten");

  @BeforeEach
  void fill() throws IOException {
    fill("first");
  }

  private void fill(String content) throws IOException {
    for (String name : List.of("log", "store")) {
      Files.createDirectories(home.resolve(name));
      Files.writeString(home.resolve(name).resolve("file"), content);
    }
    Files.writeString(home.resolve("node"), content);
    Files.writeString(home.resolve("lock"), "not the node's");
  }

  private Quarantine quarantine() {
    return quarantine(3);
  }

  private Quarantine quarantine(int nodes) {
    return new Quarantine(home, nodes);
  }

  private void assertQuarantined(String name, String content) {
    Path aside = home.resolve(name);
    assertThat(aside.resolve("log").resolve("file")).hasContent(content);
    assertThat(aside.resolve("store").resolve("file")).hasContent(content);
    assertThat(aside.resolve("node")).hasContent(content);
    assertThat(home.resolve("log")).doesNotExist();
    assertThat(home.resolve("store")).doesNotExist();
    assertThat(home.resolve("node")).doesNotExist();
    assertThat(home.resolve("damaged")).doesNotExist();
    assertThat(home.resolve("lock")).exists();
  }

  @Test
  void leavesHealthyDirectoryInPlace() throws IOException {
    quarantine().quarantineIfMarked();
    assertThat(home.resolve("node")).hasContent("first");
    assertThat(quarantine().isMarked()).isFalse();
  }

  @Test
  void quarantinesDamagedDataOnNextStart() throws IOException {
    quarantine().markDamaged(damage);
    assertThat(home.resolve("node")).as("not quarantined yet").hasContent("first");
    assertThat(quarantine().isMarked()).isTrue();
    quarantine().quarantineIfMarked();
    assertQuarantined("damaged-1", "first");
  }

  @Test
  void keepsOnlyTheLatestCopyOnceTheClusterHasBeenHealthyForADay() throws IOException {
    for (int damages = 1; damages <= 11; damages++) {
      Files.writeString(home.resolve("node"), "copy " + damages);
      quarantine().markDamaged(damage);
      quarantine().quarantineIfMarked();
    }
    Path unlisted =
        Files.createFile(Files.createDirectory(home.resolve("store")).resolve("7.sst.unlisted"));
    runFor(13, true);
    runFor(48, false);
    runFor(12, true);
    assertThat(home.resolve("damaged-1")).exists();
    assertThat(unlisted).exists();
    runFor(2, true);
    assertThat(unlisted).doesNotExist();
    assertThat(home.toFile().list()).containsExactlyInAnyOrder("lock", "store", "damaged-11");
    assertThat(home.resolve("damaged-11/node")).hasContent("copy 11");
  }

  /// Starts the node, and sweeps its files once per hour. The first hour of a run does not count.
  private void runFor(int hours, boolean isHealthy) throws IOException {
    Quarantine quarantine = quarantine();
    SteppedClock clock = new SteppedClock();
    Duration hour = Duration.ofHours(1);
    for (int i = 0; i < hours; i++) {
      clock.advance(hour);
      quarantine.deleteKeptFiles(
          marks -> new DeferredDeletion(marks, clock, DeferredDeletion.WAIT, hour),
          () -> isHealthy);
    }
  }

  @Test
  void keepsOnlyTheLatestEvidence() throws IOException {
    Path evidence = Files.createDirectory(home.resolve("evidence"));
    for (int age = 0; age < 20; age++) {
      Files.setLastModifiedTime(
          Files.createFile(evidence.resolve(age + ".sst")),
          FileTime.fromMillis((100 - age) * 1_000L));
    }
    runFor(1, false);
    assertThat(evidence.toFile().list()).hasSize(16).contains("0.sst", "15.sst");
  }

  @Test
  void keepsFirstReason() throws IOException {
    quarantine().markDamaged(damage);
    quarantine().markDamaged(new IOException("something later"));
    assertThat(home.resolve("damaged")).content().contains("log/7");
  }

  @Test
  void secondQuarantineUsesNewDirectory() throws IOException {
    quarantine().markDamaged(damage);
    quarantine().quarantineIfMarked();
    fill("second");
    quarantine().markDamaged(damage);
    quarantine().quarantineIfMarked();
    assertQuarantined("damaged-2", "second");
    assertThat(home.resolve("damaged-1").resolve("node")).hasContent("first");
  }

  /// An interrupted quarantine leaves the identity file in place, and the next attempt moves the
  /// rest.
  @Test
  void resumesInterruptedQuarantine() throws IOException {
    quarantine().markDamaged(damage);
    Path aside = Files.createDirectory(home.resolve("damaged-1"));
    Files.move(home.resolve("log"), aside.resolve("log"));
    assertThat(home.resolve("node")).exists();
    quarantine().quarantineIfMarked();
    assertQuarantined("damaged-1", "first");
  }

  @Test
  void leftoverMarkerIsJustRemoved() throws IOException {
    quarantine().markDamaged(damage);
    quarantine().quarantineIfMarked();
    Files.writeString(home.resolve("damaged"), "still there");
    quarantine().quarantineIfMarked();
    assertQuarantined("damaged-1", "first");
    assertThat(home.resolve("damaged-2")).doesNotExist();
  }

  @Test
  void remembersDamageEvenIfMarkerCannotBeWritten() throws IOException {
    Files.createDirectories(home.resolve("damaged.new/obstacle"));
    Quarantine quarantine = quarantine();

    quarantine.onDamage(damage);

    assertThat(quarantine.damage()).isSameAs(damage);
    assertThatIOException().isThrownBy(quarantine::repair);
  }

  @Test
  void doesNotQuarantineWithoutPeers() throws IOException {
    quarantine(1).markDamaged(damage);

    assertThat(quarantine(1).isMarked()).isFalse();
  }
}
