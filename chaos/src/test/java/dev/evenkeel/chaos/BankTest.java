package dev.evenkeel.chaos;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs transactions over one and two replication groups while their coordinators, the groups'
/// leaders and the ledger's leader are killed or paused.
@Tag("chaos")
class BankTest {
  private static final boolean LONG = Boolean.getBoolean("chaos.long");
  private static final int ROUNDS = LONG ? 3 : 1;

  @TempDir private Path directory;

  @Test
  void moneyIsConserved() throws Exception {
    RegionRun.of(
        BankTest.class,
        new RegionProcesses(
            directory, RegionSetup.plain().withTables(CheckedLoad.BANK_TABLES.size())),
        CheckedLoad::bank,
        faults -> {
          for (int i = 0; i < ROUNDS; i++) {
            faults.killEach();
            faults.pauseLeader();
          }
          faults.awaitFullyReplicated();
        });
  }
}
