package dev.evenkeel.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.admin.ForkNotice;
import dev.evenkeel.simulation.control.Calls;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests the simulator's copies of data directories.
@ExtendWith(Silence.class)
class RegionCopyTest {

  @Test
  void aCloneAndARegionThatIsPutBackHaveTheItemsOfTheCopy() {
    Calls original = new Calls(ZonedRegion.growing(new Simulator(1), 3, ZonedRegion.LOG));
    original.region.clockError(0);
    original.startRegion();
    original.create("tab");
    original.ok("PutItem", "{'TableName':'tab','Item':{'p':{'S':'before'}}}");
    original.stopRegion();
    RegionCopy copy = new RegionCopy(original.region);
    original.startRegion();
    original.ok("PutItem", "{'TableName':'tab','Item':{'p':{'S':'after'}}}");

    Calls clone = new Calls(original.region.namesake());
    copy.forkIn(clone, ForkNotice.Way.CLONE);
    assertThat(clone.scan("tab")).containsExactly("before");
    assertThat(original.scan("tab")).containsExactly("after", "before");

    original.stopRegion();
    copy.forkIn(original, ForkNotice.Way.PUT_BACK);
    assertThat(original.scan("tab")).containsExactly("before");
  }
}
