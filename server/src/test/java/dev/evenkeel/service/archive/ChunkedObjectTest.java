package dev.evenkeel.service.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.platform.runtime.FileObjectStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChunkedObjectTest {
  @Test
  void failedWriteLeavesNoObjects(@TempDir Path directory) throws IOException {
    FileObjectStore archive = new FileObjectStore(directory, 6 << 20);
    byte[] record = new byte[4 << 20];
    new Random(1).nextBytes(record);

    try (ChunkedObject chunked = new ChunkedObject(archive, "backups/1")) {
      chunked.add(record);
      assertThat(archive.list("backups/", "")).hasSize(1);
      assertThatThrownBy(() -> chunked.add(record)).isInstanceOf(IOException.class);
    }

    assertThat(archive.list("backups/", "")).isEmpty();
    archive.put("log", record);
    assertThat(archive.get("log")).as("its space is freed immediately").isEqualTo(record);
  }
}
