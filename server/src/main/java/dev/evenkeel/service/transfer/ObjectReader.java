package dev.evenkeel.service.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.cluster.catalogue.Transfer;
import dev.evenkeel.cluster.catalogue.TransferState;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.IndexKeys;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.data.text.SizeLimits;
import dev.evenkeel.platform.environment.Bucket;
import dev.evenkeel.service.archive.ChunkedObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Reads the objects of one share of an import. It passes on the items that the table accepts, and
/// records the others. Not thread-safe. Methods block.
final class ObjectReader implements ItemFormats.Sink {
  private static final int REASON_CHARS_MAX = 300;

  private final Share share;
  private final Transfer.Import spec;
  private final ArchivedItems.Receiver<BinaryItem> receiver;
  private final boolean isProvisional;
  private final Table table;
  private final List<GlobalIndex> indexes;
  private final List<byte[]> rejections = new ArrayList<>();
  private String key = "";
  private long items;
  private long bytes;
  private long errors;
  private String firstError = "";
  private int pages;

  /// @param isProvisional whether to store no errors before [#finish]. All attempts at a share
  ///   write the same pages, so a page must not describe an object that may turn out to be damaged.
  ObjectReader(
      Share share,
      Transfer.Import spec,
      ArchivedItems.Receiver<BinaryItem> receiver,
      boolean isProvisional) {
    this.isProvisional = isProvisional;
    this.share = share;
    this.spec = spec;
    this.receiver = receiver;
    this.table = share.backup().table();
    this.indexes =
        table.derivedState().globalIndexes().stream().map(TableIndex::definition).toList();
  }

  /// Returns the damage that the decompression has found, if any.
  Optional<String> read(Bucket.Entry object) throws IOException {
    key = object.key();
    try (Decompressed content =
        new Decompressed(share, object, spec.compression(), share.meter()::add)) {
      content.parse(spec, table, this);
      bytes += content.bytes();
      return content.verify();
    }
  }

  void rejectWhole(Bucket.Entry object, String reason) throws IOException {
    key = object.key();
    reject(1, reason + "; none of its items were imported");
  }

  @Override
  public void accept(long line, BinaryItem item) throws IOException {
    try {
      validate(table.schema(), indexes, item);
    } catch (ApiException e) {
      reject(line, String.valueOf(e.getMessage()));
      return;
    }
    items++;
    receiver.accept(item);
  }

  /// @throws ApiException if the table does not accept the item
  static void validate(TableSchema table, List<GlobalIndex> indexes, BinaryItem item) {
    if (item.size() > Limits.ITEM_BYTES_MAX) {
      throw ApiException.validation(SizeLimits.TOO_LARGE);
    }
    if (item.weight() > Limits.ITEM_BYTES_MAX) {
      throw ApiException.storedItemTooLarge();
    }
    KeySchema keys = table.keys();
    validateKey(item, keys.partition(), Limits.PARTITION_KEY_BYTES_MAX);
    if (keys.sort() != null) {
      validateKey(item, keys.sort(), Limits.SORT_KEY_BYTES_MAX);
    }
    IndexKeys.check(table, indexes, item, IndexKeys.Origin.PUT);
  }

  private static void validateKey(BinaryItem item, KeySchema.KeyAttribute attribute, int bytesMax) {
    @Nullable AttributeValue value = item.get(attribute.name());
    if (value == null) {
      throw ApiException.validation("the key " + attribute.name() + " is missing");
    }
    if (value.type() != attribute.type()) {
      throw ApiException.validation(
          "the key "
              + attribute.name()
              + " must have type "
              + attribute.type()
              + ", not "
              + value.type());
    }
    int size = KeySchema.KeyAttribute.bytes(value);
    if (size == 0 || size > bytesMax) {
      throw ApiException.validation(
          "the key " + attribute.name() + " must have 1 to " + bytesMax + " bytes");
    }
  }

  @Override
  public void reject(long line, String reason) throws IOException {
    String shown = shown(reason);
    items++;
    if (errors++ == 0) {
      firstError = key + ", line " + line + ": " + shown;
    }
    if (hasDroppedErrors()) {
      return;
    }
    rejections.add(new ImportErrors.Rejection(key, line, shown).encode());
    if (rejections.size() == ImportErrors.PAGE_ERRORS) {
      writePage();
    }
  }

  /// Shortens a reason, which may quote the input.
  static String shown(String reason) {
    // The round trip replaces a surrogate that has no partner.
    return new String(
        reason.substring(0, Math.min(reason.length(), REASON_CHARS_MAX)).getBytes(UTF_8), UTF_8);
  }

  boolean hasDroppedErrors() {
    return isProvisional && errors >= ImportErrors.PAGE_ERRORS;
  }

  private void writePage() throws IOException {
    ChunkedObject.write(
        share.archive().archive().objects(),
        ImportErrors.directory(share.transfer().id(), share.number()),
        pages++,
        rejections);
    rejections.clear();
  }

  TransferState.Counts finish() throws IOException {
    if (!rejections.isEmpty()) {
      writePage();
    }
    return new TransferState.Counts(items, bytes, errors, firstError);
  }
}
