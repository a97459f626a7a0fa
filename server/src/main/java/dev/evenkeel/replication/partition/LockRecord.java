package dev.evenkeel.replication.partition;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.RequestCodec;
import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.cluster.message.TransactionCodec;
import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// The stored state of an unfinished transaction: either a lock on one item, with the write to
/// apply on commit, or the marker of a committed transaction. The package documentation describes
/// the format.
///
/// @param sinceMicros the commit time of the entry that created the record, in epoch microseconds
/// @param write the unconditional write of the after-image; null for a commit marker
record LockRecord(Transaction transaction, long sinceMicros, @Nullable ItemWrite write) {
  private static final int VERSION = 0x01;
  private static final int BYTES_TYPICAL = 256;

  byte[] encode() {
    WireWriter out = new WireWriter(BYTES_TYPICAL).int8(VERSION);
    TransactionCodec.write(transaction, out);
    out.int64(sinceMicros).bool(write != null);
    if (write != null) {
      RequestCodec.write(write, out);
    }
    return out.finish();
  }

  /// Decodes a stored record. The store checksums its values, so a malformed record is a bug.
  static LockRecord decode(byte[] stored) {
    try {
      WireReader in = new WireReader(stored);
      int version = in.int8();
      if (version != VERSION) {
        throw in.malformed("unknown lock format version " + version);
      }
      Transaction transaction = TransactionCodec.transaction(in);
      long since = in.int64();
      ItemWrite write = in.bool() ? RequestCodec.itemWrite(in) : null;
      in.end();
      return new LockRecord(transaction, since, write);
    } catch (IOException e) {
      throw new IllegalStateException("cannot decode lock record", e);
    }
  }
}
