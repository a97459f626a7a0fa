package dev.evenkeel.simulation.split;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.OneGroup;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.workload.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests that a growing table is split into more partitions automatically.
@ExtendWith(Silence.class)
@Tag("extended")
class GrowingTableTest {
  private static final long BYTES_MAX = 50_000;
  private static final int ITEMS = 200;
  private static final Pattern BYTES = Pattern.compile("\"bytes\":([0-9]+)");

  private final OneGroup group = new OneGroup(60 * OneGroup.SECOND);

  private List<Long> bytes() {
    Matcher found =
        BYTES.matcher(
            group
                .calls
                .once("ListPartitions", "{\"TableName\":\"%s\"}".formatted(Session.TABLE))
                .body());
    List<Long> bytes = new ArrayList<>();
    while (found.find()) {
      bytes.add(Long.valueOf(found.group(1)));
    }
    return bytes;
  }

  @Test
  void partitionsThatGrowTooLargeAreSplit() {
    group.region.partitionBytesMax(BYTES_MAX);
    group.region.start();
    group.calls.await(group.region::serves);
    group.calls.await(() ->
        group.calls.once("CreateTable", Session.creation(Session.TABLE)).error().contains("InUse"));
    for (int i = 0; i < ITEMS; i++) {
      String item =
          "{\"TableName\":\"%s\",\"Item\":{\"pk\":{\"S\":\"%d\"},\"sk\":{\"S\":\"s\"},\"d\":{\"S\":\"%s\"}}}"
              .formatted(Session.TABLE, i, "x".repeat(1_000));
      group.calls.await(() -> group.calls.once("PutItem", item).isOk());
    }
    group.calls.await(
        () -> bytes().size() > 1 && bytes().stream().allMatch(each -> each <= BYTES_MAX));
    assertThat(bytes()).hasSizeBetween(4, 9).doesNotContain(0L);
    assertThat(group.calls.once("Scan", "{\"TableName\":\"%s\"}".formatted(Session.TABLE)).body())
        .contains("\"Count\":" + ITEMS);
  }
}
