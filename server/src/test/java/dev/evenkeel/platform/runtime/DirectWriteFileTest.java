package dev.evenkeel.platform.runtime;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.platform.environment.Disk;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectWriteFileTest {
  private static final int BLOCK = ChannelFile.ALIGNMENT;

  /// The last aligned position, where every write fails. The message names the last file tried.
  private static final long INVALID_POSITION = Long.MAX_VALUE - BLOCK + 1;

  @TempDir Path directory;

  @Test
  void firstDirectWriteFallsBackToAnOrdinaryOne() throws IOException {
    try (Disk.File file = new DirectWriteFile(open("cached"), open("direct"))) {
      assertThatThrownBy(() -> file.write(INVALID_POSITION, file.buffer(BLOCK)))
          .hasMessageContaining("write cached");
    }
  }

  @Test
  void failureAfterASuccessfulDirectWriteIsReported() throws IOException {
    try (Disk.File file = new DirectWriteFile(open("cached"), open("direct"))) {
      file.write(0, file.buffer(BLOCK));
      assertThatThrownBy(() -> file.write(INVALID_POSITION, file.buffer(BLOCK)))
          .hasMessageContaining("write direct");
    }
  }

  private ChannelFile open(String name) throws IOException {
    return new ChannelFile(name, FileChannel.open(directory.resolve(name), CREATE, WRITE));
  }
}
