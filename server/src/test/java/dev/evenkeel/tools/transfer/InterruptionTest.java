package dev.evenkeel.tools.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.transfer.Export.Form;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests that interrupted imports and exports resume without losing items or starting over.
class InterruptionTest {
  private static final int ITEMS = 2_000;
  private static final ReadingOptions PLAIN = ReadingOptions.DEFAULT;

  @TempDir private Path directory;
  private final AtomicLong resumedAfter = new AtomicLong();
  private FakeTable table;

  @BeforeEach
  void open() throws IOException {
    table = new FakeTable();
  }

  @AfterEach
  void close() {
    table.close();
  }

  private Import.Outcome importFile(Path file) throws Exception {
    Import.Listener listener =
        new Import.Listener() {
          @Override
          public void onStart(String note) {}

          @Override
          public void onResume(long items) {
            resumedAfter.set(items);
          }

          @Override
          public void onRejected(long line, String reason) {}

          @Override
          public void warn(String warning) {}
        };
    return new Import(table.client(), table.shape(), Duration.ofSeconds(20), listener)
        .run(file, PLAIN, Import.Start.RESUME_POINT, new TransferProgress());
  }

  private Path items(int count) throws IOException {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      lines.add("{\"p\":\"%05d\",\"n\":%d}".formatted(i, i));
    }
    return Files.write(directory.resolve("items.jsonl"), lines);
  }

  @Test
  void importResumes() throws Exception {
    Path file = items(ITEMS);
    table.successesMax = 50;
    Import broken =
        new Import(table.client(), table.shape(), Duration.ZERO, new NoopListener(), Duration.ZERO);
    assertThatThrownBy(
            () -> broken.run(file, PLAIN, Import.Start.RESUME_POINT, new TransferProgress()))
        .isInstanceOf(ClientException.class)
        .hasMessage("gone");
    assertThat(table.items).hasSizeLessThan(ITEMS);
    table.successesMax = Integer.MAX_VALUE;
    assertThat(importFile(file).items()).isEqualTo(ITEMS);
    assertThat(resumedAfter.get()).isPositive().isLessThanOrEqualTo(50 * 25);
    assertThat(table.items).hasSize(ITEMS);
    assertThat(directory).isDirectoryNotContaining("glob:**progress*");
  }

  @Test
  void importOfAnotherFileWithTheSameSizeAndTimeStartsOver() throws Exception {
    table.successesMax = 10;
    Import broken =
        new Import(table.client(), table.shape(), Duration.ZERO, new NoopListener(), Duration.ZERO);
    Path file = items(ITEMS);
    assertThatThrownBy(
            () -> broken.run(file, PLAIN, Import.Start.RESUME_POINT, new TransferProgress()))
        .isInstanceOf(ClientException.class);
    table.successesMax = Integer.MAX_VALUE;
    FileTime modified = Files.getLastModifiedTime(file);
    Files.write(file, Files.readAllLines(file).reversed());
    Files.setLastModifiedTime(file, modified);

    importFile(file);

    assertThat(table.items).hasSize(ITEMS);
    assertThat(resumedAfter.get()).isZero();
  }

  @Test
  void retriesUnprocessedItems() throws Exception {
    table.unprocessed = 20;
    importFile(items(200));
    assertThat(table.items).hasSize(200);
  }

  @Test
  void lastItemWithTheSameKeyWins() throws Exception {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < 500; i++) {
      lines.add("{\"p\":\"%d\",\"n\":%d}".formatted(i % 7, i));
    }
    Import.Outcome outcome = importFile(Files.write(directory.resolve("a.jsonl"), lines));
    assertThat(outcome.repeated()).isEqualTo(493);
    for (int i = 493; i < 500; i++) {
      assertThat(table.items.get("" + i % 7)).asString().contains("S[value=" + i + "]");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "LINES,out",
    "ARRAY,out",
    "TYPED,out",
    "CSV,out",
    "LINES,out.gz",
    "ARRAY,out.gz",
    "CSV,out.gz"
  })
  void exportResumes(Form form, String name) throws Exception {
    importFile(items(ITEMS));
    table.requests.set(0);
    table.successesMax = 100;
    Path file = directory.resolve(name);
    assertThatThrownBy(() -> export(form, Duration.ZERO).run(file, true, resumedAfter::set))
        .isInstanceOf(ClientException.class);
    assertThat(file).doesNotExist();
    table.requests.set(0);
    table.successesMax = Integer.MAX_VALUE;
    export(form, Duration.ofSeconds(20)).run(file, true, resumedAfter::set);
    // Pages that were in flight in other segments when one failed may not have been saved.
    assertThat(resumedAfter.get()).isBetween(900L, 1_000L);
    assertThat(table.requests.get()).isLessThan(111);
    FakeTable before = table;
    try (FakeTable copied = new FakeTable()) {
      table = copied;
      assertThat(importFile(file).items()).isEqualTo(ITEMS);
      assertThat(copied.items).isEqualTo(before.items);
    } finally {
      table = before;
    }
    assertThat(directory).isDirectoryNotContaining("glob:**" + name + ".*");
  }

  @Test
  void importIntoARecreatedTableStartsOver() throws Exception {
    Path file = items(100);
    table.successesMax = 10;
    Import broken =
        new Import(table.client(), table.shape(), Duration.ZERO, new NoopListener(), Duration.ZERO);
    assertThatThrownBy(
            () -> broken.run(file, PLAIN, Import.Start.RESUME_POINT, new TransferProgress()))
        .hasMessage("gone");
    table.recreate();

    importFile(file);

    assertThat(table.items).hasSize(100);
  }

  private Path interruptedExport() throws Exception {
    importFile(items(200));
    table.successesMax = table.requests.get() + 10;
    Path file = directory.resolve("out");
    assertThatThrownBy(() -> export(Form.LINES, Duration.ZERO).run(file, true, _ -> {}))
        .hasMessage("gone");
    table.successesMax = Integer.MAX_VALUE;
    return file;
  }

  @Test
  void importStartsOverUnlessItIsToldToResume() throws Exception {
    Path file = items(100);
    table.successesMax = 10;
    Import importer =
        new Import(table.client(), table.shape(), Duration.ZERO, new NoopListener(), Duration.ZERO);
    assertThatThrownBy(
            () -> importer.run(file, PLAIN, Import.Start.BEGINNING, new TransferProgress()))
        .hasMessage("gone");
    table.successesMax = Integer.MAX_VALUE;
    table.items.clear();

    new Import(table.client(), table.shape(), Duration.ZERO, new NoopListener())
        .run(file, PLAIN, Import.Start.BEGINNING, new TransferProgress());

    assertThat(table.items).hasSize(100);
  }

  @Test
  void exportStartsOverUnlessItIsToldToResume() throws Exception {
    Path file = interruptedExport();
    List<String> changed =
        Files.readAllLines(items(200)).stream()
            .map(line -> line.replace("\"n\":", "\"m\":"))
            .toList();
    importFile(Files.write(directory.resolve("changed.jsonl"), changed));

    export(Form.LINES, Duration.ZERO).run(file, false, resumedAfter::set);

    assertThat(Files.readAllLines(file)).hasSize(200).allMatch(line -> line.contains("\"m\":"));
    assertThat(resumedAfter.get()).isZero();
  }

  @Test
  void exportOfARecreatedTableStartsOver() throws Exception {
    Path file = interruptedExport();
    table.recreate();
    Path source = items(1);
    importFile(source);

    export(Form.LINES, Duration.ZERO).run(file, true, _ -> {});

    assertThat(file).hasSameTextualContentAs(source);
  }

  @Test
  void exportStartsOverIfItsPagesAreLost() throws Exception {
    Path file = interruptedExport();
    Files.writeString(directory.resolve("out.part"), "");

    export(Form.LINES, Duration.ZERO).run(file, true, _ -> {});

    assertThat(Files.readAllLines(file)).hasSize(200);
  }

  @Test
  void secondExportToTheSameFileIsRejected() throws Exception {
    Path file = interruptedExport();
    Export second = export(Form.TYPED, Duration.ZERO);
    List<Throwable> failures = new ArrayList<>();

    export(Form.LINES, Duration.ZERO)
        .run(file, true, _ -> failures.add(catchThrowable(() -> second.run(file, true, _ -> {}))));

    assertThat(Files.readAllLines(file))
        .containsExactlyInAnyOrderElementsOf(Files.readAllLines(items(200)));
    assertThat(failures).singleElement().asString().contains("another export is writing it");
  }

  @Test
  void transferFailsIfTheTableIsRecreatedWhileItRuns() {
    Import importer = new Import(table.client(), table.shape(), Duration.ZERO, new NoopListener());
    Export export = export(Form.LINES, Duration.ZERO);
    table.recreate();

    assertThatThrownBy(
            () -> importer.run(items(1), PLAIN, Import.Start.RESUME_POINT, new TransferProgress()))
        .hasMessageContaining("deleted and created again");
    assertThatThrownBy(() -> export.run(directory.resolve("out"), true, _ -> {}))
        .hasMessageContaining("deleted and created again");
    assertThat(directory.resolve("out")).doesNotExist();
  }

  private Export export(Form form, Duration retryTimeout) {
    return new Export(
        table.client(), table.shape(), form, true, retryTimeout, new TransferProgress());
  }

  /// A listener that ignores all events.
  static final class NoopListener implements Import.Listener {
    @Override
    public void onStart(String note) {}

    @Override
    public void onResume(long items) {}

    @Override
    public void onRejected(long line, String reason) {}

    @Override
    public void warn(String warning) {}
  }
}
