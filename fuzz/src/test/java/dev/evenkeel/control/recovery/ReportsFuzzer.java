package dev.evenkeel.control.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.evenkeel.engine.storage.MemoryItemStore;
import dev.evenkeel.platform.runtime.RealEnvironment;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

/// Mutates the contents of a report, which the checksum of its file would otherwise protect.
@Tag("fuzz")
class ReportsFuzzer {
  static Stream<byte[]> seeds() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Remains lost;
    try (RealEnvironment machine = RealEnvironment.inMemory(1 << 20, _ -> {})) {
      lost = new Remains("data", "1f", 2, false, machine.disk(), MemoryItemStore.create());
    }
    new Reports(MemoryItemStore.create(), 2, List.of(lost)).write(out);
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(out.toByteArray()))) {
      return Stream.of(in.readAllBytes());
    }
  }

  @MethodSource("seeds")
  @FuzzTest
  void onlyIoErrorsAreThrown(byte[] data) throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (OutputStream gzip = new GZIPOutputStream(file)) {
      gzip.write(data);
    }
    Reports reports = new Reports(MemoryItemStore.create(), 1, List.of());
    try {
      reports.add(new ByteArrayInputStream(file.toByteArray()));
    } catch (IOException e) {
      assertThat(e).message().isNotBlank();
    }
  }
}
