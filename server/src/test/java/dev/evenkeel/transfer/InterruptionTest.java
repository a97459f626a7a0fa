package dev.evenkeel.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.client.CallFailure;
import dev.evenkeel.transfer.Export.Form;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests that interrupted imports and exports resume without losing items or starting over.
class InterruptionTest {
  private static final int ITEMS = 2_000;
  private static final ReadingOptions PLAIN =
      new ReadingOptions(null, null, Map.of(), ReadingOptions.Format.AUTO);

  @TempDir private Path folder;
  private final AtomicLong wentOnBehind = new AtomicLong();
  private FakeTable table;

  @BeforeEach
  void open() throws IOException {
    table = new FakeTable();
  }

  @AfterEach
  void close() {
    table.close();
  }

  private Import.Outcome copy(Path file) throws Exception {
    Import.Listener listener =
        new Import.Listener() {
          @Override
          public void begins(String note) {}

          @Override
          public void goesOn(long items) {
            wentOnBehind.set(items);
          }

          @Override
          public void refused(long line, String reason) {}

          @Override
          public void warn(String warning) {}
        };
    return new Import(table.client(), FakeTable.shape(), Duration.ofSeconds(20), listener)
        .run(file, PLAIN, true, new Tally());
  }

  private Path items(int count) throws IOException {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      lines.add("{\"p\":\"%05d\",\"n\":%d}".formatted(i, i));
    }
    return Files.write(folder.resolve("items.jsonl"), lines);
  }

  @Test
  void anImportGoesOnWhereItWas() throws Exception {
    Path file = items(ITEMS);
    table.answered = 50;
    Import broken =
        new Import(table.client(), FakeTable.shape(), Duration.ZERO, new Silence(), Duration.ZERO);
    assertThatThrownBy(() -> broken.run(file, PLAIN, true, new Tally()))
        .isInstanceOf(CallFailure.class)
        .hasMessage("gone");
    assertThat(table.items).hasSizeLessThan(ITEMS);
    table.answered = Integer.MAX_VALUE;
    assertThat(copy(file).items()).isEqualTo(ITEMS);
    assertThat(wentOnBehind.get()).isPositive().isLessThanOrEqualTo(50 * 25);
    assertThat(table.items).hasSize(ITEMS);
    assertThat(folder).isDirectoryNotContaining("glob:**progress*");
  }

  @Test
  void aFileThatWasChangedBeginsAnew() throws Exception {
    table.answered = 10;
    Import broken =
        new Import(table.client(), FakeTable.shape(), Duration.ZERO, new Silence(), Duration.ZERO);
    Path file = items(ITEMS);
    assertThatThrownBy(() -> broken.run(file, PLAIN, true, new Tally()))
        .isInstanceOf(CallFailure.class);
    table.answered = Integer.MAX_VALUE;
    copy(items(ITEMS + 1));
    assertThat(wentOnBehind.get()).isZero();
    assertThat(table.items).hasSize(ITEMS + 1);
  }

  @Test
  void whatATableGivesBackIsSentAgain() throws Exception {
    table.unprocessed = 20;
    copy(items(200));
    assertThat(table.items).hasSize(200);
  }

  @Test
  void theLastOfSeveralWithOneKeyStays() throws Exception {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < 500; i++) {
      lines.add("{\"p\":\"%d\",\"n\":%d}".formatted(i % 7, i));
    }
    Import.Outcome outcome = copy(Files.write(folder.resolve("a.jsonl"), lines));
    assertThat(outcome.repeated()).isEqualTo(493);
    for (int i = 493; i < 500; i++) {
      assertThat(table.items.get("" + i % 7)).asString().contains("S[value=" + i + "]");
    }
  }

  @ParameterizedTest
  @EnumSource(Form.class)
  void anExportGoesOnWhereItWas(Form form) throws Exception {
    copy(items(ITEMS));
    table.requests.set(0);
    table.answered = 100;
    Path file = folder.resolve("out");
    assertThatThrownBy(() -> export(form, Duration.ZERO).run(file, wentOnBehind::set))
        .isInstanceOf(CallFailure.class);
    assertThat(file).doesNotExist();
    table.requests.set(0);
    table.answered = Integer.MAX_VALUE;
    export(form, Duration.ofSeconds(20)).run(file, wentOnBehind::set);
    // Pages that were in flight in other segments when one failed may not have been saved.
    assertThat(wentOnBehind.get()).isBetween(900L, 1_000L);
    assertThat(table.requests.get()).isLessThan(110);
    FakeTable before = table;
    try (FakeTable copied = new FakeTable()) {
      table = copied;
      assertThat(copy(file).items()).isEqualTo(ITEMS);
      assertThat(copied.items).isEqualTo(before.items);
    } finally {
      table = before;
    }
    assertThat(folder).isDirectoryNotContaining("glob:**out.*");
  }

  private Export export(Form form, Duration patience) {
    return new Export(table.client(), FakeTable.shape(), form, patience, new Tally());
  }

  /// A listener that ignores all events.
  private static final class Silence implements Import.Listener {
    @Override
    public void begins(String note) {}

    @Override
    public void goesOn(long items) {}

    @Override
    public void refused(long line, String reason) {}

    @Override
    public void warn(String warning) {}
  }
}
