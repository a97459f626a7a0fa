package dev.evenkeel.service.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.cluster.message.CommitMarker;
import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.cluster.message.TransactionId;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Tests the encoding and state changes of a ledger entry.
class LedgerEntryTest {
  private static final Transaction ONE = new Transaction(new TransactionId(1_000, -1), "token/a");
  private static final LedgerEntry BEGUN =
      LedgerEntry.begun(
          ONE,
          new Bytes(new byte[] {1, 2}),
          new LedgerEntry.Scope(List.of(3L, Long.MAX_VALUE), false, 0));
  private static final LedgerEntry SINGLE_GROUP =
      LedgerEntry.begun(
          ONE, new Bytes(new byte[] {1}), new LedgerEntry.Scope(List.of(3L), true, 17));

  @Test
  void newEntryRoundTrips() {
    assertThat(LedgerEntry.of(BEGUN.item())).isEqualTo(BEGUN);
    assertThat(LedgerEntry.of(SINGLE_GROUP.item())).isEqualTo(SINGLE_GROUP);
  }

  @Test
  void matchesOnlyItsOwnTransaction() {
    Transaction sameToken = new Transaction(new TransactionId(1_000, 2), ONE.ledgerKey());
    assertThat(BEGUN.isOf(ONE)).isTrue();
    assertThat(BEGUN.isOf(sameToken)).isFalse();
  }

  @Test
  void markerIncludesEpoch() {
    assertThat(SINGLE_GROUP.marker()).isEqualTo(new CommitMarker(ONE, 17));
  }

  @Test
  void commitChangesOnlyStateAndTime() {
    LedgerEntry committed = BEGUN.committed(5);
    assertThat(committed)
        .isEqualTo(
            new LedgerEntry(ONE, BEGUN.digest(), LedgerEntry.State.COMMITTED, BEGUN.scope(), 5));
  }

  @Test
  void rejectsMalformedItem() {
    assertThatThrownBy(
            () -> LedgerEntry.of(BinaryItem.of(Map.of("k", new AttributeValue.S("token/a")))))
        .isInstanceOf(IllegalStateException.class);
  }
}
