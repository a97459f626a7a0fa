package dev.evenkeel.cluster.message;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Split;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Encodes global index batches. The package documentation describes the format.
final class IndexBatchCodec {
  private IndexBatchCodec() {}

  static int bytes(IndexBatch batch) {
    int bytes = 0;
    for (IndexBatch.Change change : batch.changes()) {
      byte[] item = change.item();
      bytes += change.key().length() + Long.BYTES + (item == null ? 0 : item.length);
    }
    return bytes;
  }

  static void write(IndexBatch batch, WireWriter out) {
    out.int64(batch.base());
    write(batch.from(), out);
    write(batch.to(), out);
    out.int64(batch.size().entries()).int64(batch.size().bytes()).varint(batch.changes().size());
    for (IndexBatch.Change change : batch.changes()) {
      byte[] item = change.item();
      out.bytes(change.key().array()).bool(item != null);
      if (item != null) {
        out.item(BinaryItem.wrap(item));
      }
    }
    out.varint(batch.children().size());
    batch.children().forEach(out::int64);
  }

  static IndexBatch read(WireReader in) throws IOException {
    long base = in.int64();
    IndexPosition from = position(in);
    IndexPosition to = position(in);
    IndexBatch.Size size = new IndexBatch.Size(in.int64(), in.int64());
    List<IndexBatch.Change> changes = new ArrayList<>();
    for (int left = in.count(); left > 0; left--) {
      Bytes key = new Bytes(in.bytes());
      changes.add(new IndexBatch.Change(key, in.bool() ? in.item().bytes() : null));
    }
    List<Long> children = new ArrayList<>();
    for (int left = in.count(Split.CHILDREN); left > 0; left--) {
      children.add(in.int64());
    }
    return new IndexBatch(base, from, to, changes, size, children);
  }

  private static void write(IndexPosition position, WireWriter out) {
    out.int64(position.upTo().slot()).varint(position.upTo().number());
    out.bytes(position.filled().array());
  }

  private static IndexPosition position(WireReader in) throws IOException {
    return new IndexPosition(new ChangePosition(in.int64(), in.varint()), new Bytes(in.bytes()));
  }
}
