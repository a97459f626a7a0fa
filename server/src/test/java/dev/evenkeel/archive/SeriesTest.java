package dev.evenkeel.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.runtime.FolderObjects;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SeriesTest {
  @Test
  void whatDoesNotFitLeavesNothingBehind(@TempDir Path folder) throws IOException {
    FolderObjects archive = new FolderObjects(folder, 6 << 20);
    byte[] record = new byte[4 << 20];
    new Random(1).nextBytes(record);

    try (Series series = new Series(new Outlet(archive, Packing.ZSTANDARD), "backups/1")) {
      series.add(record);
      assertThat(archive.list("backups/", "")).hasSize(1);
      assertThatThrownBy(() -> series.add(record)).isInstanceOf(IOException.class);
    }

    assertThat(archive.list("backups/", "")).isEmpty();
    archive.put("log", record);
    assertThat(archive.get("log")).as("its room is free at once").isEqualTo(record);
  }
}
