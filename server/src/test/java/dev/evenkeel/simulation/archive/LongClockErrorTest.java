package dev.evenkeel.simulation.archive;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.control.Calls;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Silence.class)
@Tag("slow")
@Tag("long")
class LongClockErrorTest {
  @Test
  void anUnrecordedCorrectionIsFoundAfterAnyAmountOfLog() throws IOException {
    RecoverableRegion region = new RecoverableRegion(8, Duration.ofSeconds(5));
    Calls calls = region.calls;
    long start = region.quietTime();
    calls.region.clockError(120_000_000);
    calls.sleep(3 * SECOND);
    String put = "{'TableName':'tab','Item':{'p':{'S':'large'},'v':{'S':'%s'}}}";
    for (int i = 0; i < 1_400; i++) {
      calls.ok("PutItem", put.formatted(Integer.toString(i % 10).repeat(50_000)));
    }
    calls.sleep(11 * SECOND);
    // The batch with the one frozen commit also has an ordinary one, so its header shows nothing.
    calls.ok("PutItem", put.formatted("before"));
    calls.region.clockError(0);
    calls.sleep(SECOND);
    calls.ok("PutItem", put.formatted("after"));
    calls.sleep(130 * SECOND);
    calls.stopRegion();
    region.archive.objects.delete(region.archive.names("/gaps/7fff"));
    calls.startRegion();

    calls.ok("RestoreTableToPointInTime", Calls.asOf("tab", "hidden", start + 100));

    ClientResponse ended =
        calls.until(
            "DescribeTable", Calls.named("hidden"), each -> !each.body().contains("CREATING"));
    assertThat(ended.body()).doesNotContain("\"TableStatus\":\"ACTIVE\"");
    calls.untilOk("ListJobs", "{}", "a clock was set back");
  }
}
