package dev.evenkeel.tools.migrate;

import static dev.evenkeel.tools.client.JsonText.object;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.tools.client.RawJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpoolTest {
  private static final int FILE_BYTES = 50;

  @TempDir private Path directory;

  private static List<Change> change(long millis) {
    return List.of(new Change(Change.Kind.DELETE, millis, RawJson.of(object()), Change.NO_ITEM));
  }

  private static List<Long> times(Spool spool, long from) throws IOException {
    List<Long> times = new ArrayList<>();
    for (long offset = from; offset < spool.end(); offset = spool.read(offset).next()) {
      spool.read(offset).changes().forEach(change -> times.add(change.millis()));
    }
    return times;
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3})
  void reopeningDiscardsFramesAfterTheSavedEnd(int saved) throws IOException {
    Spool spool = new Spool(directory, 0, FILE_BYTES);
    List<Long> ends = new ArrayList<>();
    for (int millis = 0; millis < 6; millis++) {
      ends.add(spool.end());
      spool.append(change(millis));
    }
    Spool reopened = new Spool(directory, ends.get(saved), FILE_BYTES);
    reopened.append(change(saved));
    assertThat(times(reopened, 0)).isEqualTo(LongStream.rangeClosed(0, saved).boxed().toList());
  }

  @Test
  void trimmingDeletesOnlyFilesThatWereApplied() throws IOException {
    Spool spool = new Spool(directory, 0, FILE_BYTES);
    for (int millis = 0; millis < 6; millis++) {
      spool.append(change(millis));
    }
    long applied = spool.end() / 2;
    spool.trim(applied);
    assertThat(directory.resolve("0")).doesNotExist();
    assertThat(times(spool, applied)).containsExactly(3L, 4L, 5L);
  }

  @Test
  void everyDamagedByteIsDetected() throws IOException {
    Spool spool = new Spool(directory, 0, FILE_BYTES);
    spool.append(change(1));
    byte[] intact = Files.readAllBytes(directory.resolve("0"));
    for (int at = 0; at < intact.length; at++) {
      byte[] flipped = intact.clone();
      flipped[at] ^= 1;
      for (byte[] damaged : List.of(flipped, Arrays.copyOf(intact, at))) {
        Files.write(directory.resolve("0"), damaged);
        assertThatThrownBy(() -> spool.read(0)).hasMessageContaining("is damaged at offset 0");
      }
    }
  }
}
