package dev.evenkeel.service.transaction;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.cluster.message.TransactionId;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.AttributeValue.N;
import dev.evenkeel.data.model.AttributeValue.S;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.replication.storagenode.StorageOptions;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.control.Calls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Adds finished entries to one ledger partition at a constant rate in virtual time, and checks
/// that the partition stops growing. `-Dledger.rate` sets the entries per second.
@Tag("extended")
@ExtendWith(Silence.class)
class LedgerBacklogTest {
  private static final int RATE = Integer.getInteger("ledger.rate", 50);
  private static final int BATCHES_PER_SECOND = 10;
  private static final int MINUTES = 15;

  /// The first minute in which the ledger has its final size.
  private static final int STEADY_MINUTE = 12;

  private static final TableSchema SCHEMA =
      Ledger.schema(new Partitioning(ReservedGroups.LEDGER, 1));

  private final Calls calls =
      Calls.start(1, 1, 1, region -> region.storage(StorageOptions.DEFAULT));

  private long added;

  @Test
  @Tag("slow")
  @Tag("long")
  void theLedgerHoldsAtMostElevenMinutesOfEntries() {
    calls.sleep(5 * SECOND);
    addBatch();
    long retained = RATE * Ledger.RETENTION.toSeconds();
    for (int minute = 1; minute <= MINUTES; minute++) {
      Duration cpuBefore = cpuTime();
      long deletedBefore = added - entries();
      calls.sleep(60 * SECOND);
      System.out.printf(
          "minute %d: %d entries, %d deleted, %d ms of CPU time%n",
          minute,
          entries(),
          added - entries() - deletedBefore,
          cpuTime().minus(cpuBefore).toMillis());
      if (minute >= STEADY_MINUTE) {
        assertThat(entries()).isBetween(retained, retained + RATE * 60L);
      }
    }
  }

  private static Duration cpuTime() {
    return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
  }

  private StorageNode node() {
    ZonedNode only = calls.region.nodes().iterator().next();
    return Objects.requireNonNull(only.storage());
  }

  private StorageReplica ledger() {
    return Objects.requireNonNull(node().replica(ReservedGroups.LEDGER));
  }

  private long entries() {
    return ledger().state().items().count();
  }

  private void addBatch() {
    long now = node().peers().time().wallMillis();
    List<ItemWrite> writes = new ArrayList<>();
    for (int i = 0; i < RATE / BATCHES_PER_SECOND; i++) {
      writes.add(done(new Transaction(new TransactionId(now, added), "token/" + added++), now));
    }
    ledger().change(new Request.BatchWrite(ReservedGroups.LEDGER, writes), Long.MAX_VALUE, _ -> {});
    calls.simulator.after(SECOND / BATCHES_PER_SECOND, "entries", this::addBatch);
  }

  private static ItemWrite done(Transaction transaction, long millis) {
    LedgerEntry.Scope scope = new LedgerEntry.Scope(List.of(2L, 3L), false, 0);
    LedgerEntry entry =
        new LedgerEntry(transaction, new Bytes(new byte[32]), LedgerEntry.State.DONE, scope, 0);
    Map<String, AttributeValue> item = new LinkedHashMap<>(entry.item().toMap());
    item.put("f", N.of(millis));
    return new ItemWrite(
        SCHEMA,
        new S(transaction.ledgerKey()),
        null,
        null,
        new ItemWrite.Change.Put(BinaryItem.of(item)));
  }
}
