package dev.evenkeel.cluster.message;

import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Limits;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;

/// Encodes transaction IDs, actions and commit markers. The package documentation describes the
/// format.
public final class TransactionCodec {
  private static final int BYTES_TYPICAL = 256;

  /// A digest repeats this much of its expressions, and uses references beyond that. Digests are
  /// stored, so the value must not change.
  private static final long REPEATED_BYTES_MAX = 2 << 20;

  private TransactionCodec() {}

  /// Returns a digest of just the writes. Transactions with equal digests request the same changes.
  public static Bytes digest(List<TransactionAction> actions) {
    MessageDigest digest;
    try {
      digest = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every Java platform has SHA-256", e);
    }
    WireWriter out =
        new WireWriter(BYTES_TYPICAL * actions.size())
            .repeating(REPEATED_BYTES_MAX)
            .streamingTo(digest);
    out.list(actions, action -> RequestCodec.write(action.write(), out));
    return new Bytes(digest.digest(out.finish()));
  }

  public static void write(List<TransactionAction> actions, WireWriter out) {
    out.varint(actions.size());
    for (TransactionAction action : actions) {
      RequestCodec.write(action.write(), out.bool(action.returnsItem()));
    }
  }

  static List<TransactionAction> actions(WireReader in) throws IOException {
    List<TransactionAction> actions = new ArrayList<>();
    for (int left = in.count(Limits.TRANSACTION_ACTIONS_MAX); left > 0; left--) {
      boolean returnsItem = in.bool();
      actions.add(new TransactionAction(RequestCodec.itemWrite(in), returnsItem));
    }
    return actions;
  }

  public static WireWriter write(Transaction transaction, WireWriter out) {
    return write(transaction.id(), out).text(transaction.ledgerKey());
  }

  public static Transaction transaction(WireReader in) throws IOException {
    return new Transaction(id(in), in.text());
  }

  public static WireWriter write(CommitMarker marker, WireWriter out) {
    return write(marker.transaction(), out).int64(marker.epoch());
  }

  static CommitMarker marker(WireReader in) throws IOException {
    return new CommitMarker(transaction(in), in.int64());
  }

  public static WireWriter write(TransactionId id, WireWriter out) {
    return out.int64(id.startedMillis()).int64(id.random());
  }

  static TransactionId id(WireReader in) throws IOException {
    return new TransactionId(in.int64(), in.int64());
  }

  static List<TransactionId> ids(WireReader in) throws IOException {
    List<TransactionId> ids = new ArrayList<>();
    for (int left = in.count(); left > 0; left--) {
      ids.add(id(in));
    }
    return ids;
  }

  static void writeKeys(List<byte[]> keys, WireWriter out) {
    out.varint(keys.size());
    keys.forEach(out::bytes);
  }

  static List<byte[]> keys(WireReader in) throws IOException {
    List<byte[]> keys = new ArrayList<>();
    for (int left = in.count(Limits.TRANSACTION_ACTIONS_MAX); left > 0; left--) {
      keys.add(in.bytes());
    }
    return keys;
  }
}
