package dev.evenkeel.simulation.control;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.platform.runtime.MemoryObjectStore;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedRegion;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(Silence.class)
class ImportErrorsTest {
  private static final int LINES = 2_500;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void listsEveryRejectedLineButNoneOfADamagedObject(boolean isDamaged) throws IOException {
    ZonedRegion region = ZonedRegion.growing(new Simulator(1), 3, LogOptions.DEFAULT.inMemory());
    region.archiveAll(new MemoryObjectStore());
    Calls calls = new Calls(region);
    calls.startRegion();
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(compressed)) {
      out.write(
          "{\"Item\":{\"other\":{\"S\":\"%s\"}}}\n"
              .formatted("x".repeat(200))
              .repeat(LINES)
              .getBytes(UTF_8));
    }
    byte[] object = compressed.toByteArray();
    if (isDamaged) {
      object[object.length - 1] ^= 1;
    }
    ExportedTables tables = new ExportedTables(calls);
    tables.bucket().put("in/a.gz", object);

    String arn = tables.startImport("imported", "in/", "DYNAMODB_JSON");
    tables.awaitImport(arn, "FAILED");

    List<String> reasons = new ArrayList<>();
    String next = "";
    do {
      ClientResponse page =
          calls.ok("ListImportErrors", "{'ImportArn':'%s','NextToken':'%s'}".formatted(arn, next));
      reasons.addAll(Calls.members(page, "reason"));
      next = String.join("", Calls.members(page, "NextToken"));
    } while (!next.isEmpty());
    assertThat(reasons)
        .hasSize(isDamaged ? 1 : LINES)
        .allMatch(reason -> reason.contains(isDamaged ? "damaged" : "missing"));
  }
}
