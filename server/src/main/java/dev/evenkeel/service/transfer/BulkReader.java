package dev.evenkeel.service.transfer;

import dev.evenkeel.cluster.catalogue.BulkProgress;
import dev.evenkeel.cluster.catalogue.Transfer;
import dev.evenkeel.cluster.catalogue.TransferState;
import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.expression.Condition;
import dev.evenkeel.data.expression.ExpressionScope;
import dev.evenkeel.data.expression.Expressions;
import dev.evenkeel.data.expression.KeyAttributes;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.environment.Bucket;
import dev.evenkeel.service.transfer.BulkRecord.Place;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Parses the objects of a bulk put from its checkpoint on, and passes them on in rounds of bounded
/// size. Not thread-safe. Methods block.
final class BulkReader implements ItemFormats.Sink {
  private static final int ROUND_RECORDS = 2_000;
  private static final long ROUND_BYTES = Request.BATCH_BYTES;

  /// The memory of a parsed expression, for each character.
  private static final long SYNTAX_BYTES = 30;

  private final Share share;
  private final Transfer.Import spec;
  private final Table table;
  private final ArchivedItems.Receiver<BulkRecord.Round> receiver;
  private final Expressions expressions;
  private final BulkProgress checkpoint;

  /// The records after the checkpoint that an earlier attempt has reported.
  private final Set<Long> reported;

  private List<BulkRecord> records = new ArrayList<>();
  private List<BulkRecord.Failure> invalid = new ArrayList<>();
  private long roundBytes;

  // The place of the next record.
  private long number;
  private int object;
  private long index;
  private long bytes;

  BulkReader(
      Share share,
      Table table,
      TransferState state,
      ArchivedItems.Receiver<BulkRecord.Round> receiver) {
    this.share = share;
    this.expressions = new Expressions(share.archive().environment().memory().heap().cache());
    this.spec = ((Transfer.BulkPut) share.transfer().spec()).input();
    this.table = table;
    this.receiver = receiver;
    this.checkpoint = state.bulk();
    this.reported = new HashSet<>(checkpoint.failed());
    this.number = state.counts().items();
  }

  void read(List<Bucket.Entry> objects) throws IOException {
    for (object = 0; object < objects.size(); object++) {
      long end = bytes + objects.get(object).bytes();
      index = 0;
      if (object >= checkpoint.object()) {
        read(objects.get(object));
      }
      count(end - bytes);
    }
    flush();
  }

  private void read(Bucket.Entry entry) throws IOException {
    Optional<String> damage = damage(entry);
    if (damage.isEmpty()) {
      try (Decompressed content = new Decompressed(share, entry, spec.compression(), this::count)) {
        content.parse(spec, table, this);
      }
    } else {
      reject(1, damage.get() + "; none of its items were written");
    }
  }

  /// Damaged data can decompress to valid items with wrong values, and a write cannot be undone. So
  /// a compressed object is read up to its checksum first.
  private Optional<String> damage(Bucket.Entry entry) throws IOException {
    if (spec.compression() == Transfer.Compression.NONE) {
      return Optional.empty();
    }
    try (Decompressed content = new Decompressed(share, entry, spec.compression(), _ -> {})) {
      return content.verify();
    }
  }

  private void count(long read) {
    bytes += read;
    share.meter().add(read);
  }

  @Override
  public void accept(long line, BinaryItem item) throws IOException {
    accept(line, item, Transfer.Filter.NONE);
  }

  @Override
  public void accept(long line, BinaryItem item, Transfer.Filter condition) throws IOException {
    @Nullable Place place = advance();
    if (place == null) {
      return;
    }
    try {
      // The global indexes may change, so the partitions check their keys.
      ObjectReader.validate(table.schema(), List.of(), item);
      ItemWrite put = ItemWrite.of(table.schema(), item, new ItemWrite.Change.Put(item));
      ItemWrite write =
          new ItemWrite(put.table(), put.partition(), put.sort(), bind(condition), put.change());
      records.add(new BulkRecord(place, write, new Bytes(write.storedKey())));
    } catch (ApiException e) {
      String reason = ObjectReader.shown(String.valueOf(e.getMessage()));
      invalid.add(
          new BulkRecord.Failure(
              place, reason, item.weight() > Limits.ITEM_BYTES_MAX ? null : item, null));
    }
    onAdded(item.bytes().length);
  }

  private @Nullable Condition bind(Transfer.Filter filter) {
    @Nullable String text = filter.condition();
    if (text == null) {
      if (!filter.names().isEmpty() || filter.values().count() > 0) {
        throw ApiException.validation(
            "ExpressionAttributeNames and ExpressionAttributeValues need a ConditionExpression");
      }
      return null;
    }
    long placeholderBytes =
        filter.values().bytes().length
            + filter.names().values().stream().mapToLong(String::length).sum();
    if (placeholderBytes > ROUND_BYTES) {
      throw ApiException.validation("the names and values of a condition exceed 1 MB");
    }
    @Nullable Map<String, String> names = filter.names().isEmpty() ? null : filter.names();
    ExpressionScope.checkNames(names);
    ExpressionScope scope =
        ExpressionScope.ofRequest(names, filter.values().count() == 0 ? null : filter.values());
    Condition condition = expressions.condition(text, scope);
    scope.checkAllUsed();
    KeyAttributes.requireScalars(condition, table.schema().keys(), table.schema().indexKeys());
    roundBytes += placeholderBytes + SYNTAX_BYTES * text.length();
    return condition;
  }

  @Override
  public void reject(long line, String reason) throws IOException {
    @Nullable Place place = advance();
    if (place != null) {
      invalid.add(
          new BulkRecord.Failure(
              place, ObjectReader.shown("line " + line + ": " + reason), null, null));
      onAdded(0);
    }
  }

  /// Returns the place of the current record, or null if an earlier attempt has finished it.
  private @Nullable Place advance() {
    if (object == checkpoint.object() && index < checkpoint.index()) {
      index++;
      return null;
    }
    Place place = new Place(number++, object, index++, bytes);
    return reported.contains(place.number()) ? null : place;
  }

  private void onAdded(long itemBytes) throws IOException {
    roundBytes += itemBytes;
    if (roundBytes >= ROUND_BYTES || records.size() + invalid.size() == ROUND_RECORDS) {
      flush();
    }
  }

  private void flush() throws IOException {
    receiver.accept(
        new BulkRecord.Round(records, invalid, new Place(number, object, index, bytes)));
    records = new ArrayList<>();
    invalid = new ArrayList<>();
    roundBytes = 0;
  }
}
