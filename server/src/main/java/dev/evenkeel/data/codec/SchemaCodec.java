package dev.evenkeel.data.codec;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.DistanceFunction;
import dev.evenkeel.data.model.GlobalDefinition;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.KeySchema.KeyAttribute;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.LocalIndex;
import dev.evenkeel.data.model.PartitionSchema;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Replication;
import dev.evenkeel.data.model.StreamSettings;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.data.model.VectorSpec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/// Encodes table schemas. Requests carry the schema because the leader's catalogue may be older
/// than the sender's. See the package documentation for the field encodings.
public final class SchemaCodec {
  /// Encoded by list index, so only append new values.
  private static final List<AttributeValue.Type> KEY_TYPES =
      List.of(AttributeValue.Type.S, AttributeValue.Type.N, AttributeValue.Type.B);

  /// Encoded by list index, so only append new values.
  private static final List<LocalIndex.Projection> PROJECTIONS =
      List.of(
          LocalIndex.Projection.ALL,
          LocalIndex.Projection.KEYS_ONLY,
          LocalIndex.Projection.INCLUDE);

  /// Encoded by list index, so only append new values.
  static final List<StreamSettings.View> VIEWS =
      List.of(
          StreamSettings.View.KEYS_ONLY,
          StreamSettings.View.NEW_IMAGE,
          StreamSettings.View.OLD_IMAGE,
          StreamSettings.View.NEW_AND_OLD_IMAGES);

  /// Encoded by list index, so only append new values.
  public static final List<DistanceFunction> FUNCTIONS =
      List.of(DistanceFunction.COSINE, DistanceFunction.DOT_PRODUCT, DistanceFunction.EUCLIDEAN);

  private static final int PARTITION_VERSION = 0x01;

  /// In this version, each global index ends with its initial partition count.
  private static final int PARTITION_VERSION_DIVIDED = 0x02;

  /// Like the previous version, and ends with the [Replication]. Only global tables use it.
  private static final int PARTITION_VERSION_GLOBAL = 0x03;

  /// Like the previous version, but a flag precedes the [Replication], and the hidden stream of a
  /// Kinesis destination follows. Only tables with such a stream use it.
  private static final int PARTITION_VERSION_CAPTURED = 0x04;

  /// Encoded by list index, so only append new values.
  private static final List<Replication.Mode> MODES =
      List.of(Replication.Mode.FILLING, Replication.Mode.WRITABLE, Replication.Mode.READ_ONLY);

  private static final int BYTES_TYPICAL = 128;

  /// Recently decoded index partitionings, by index ID modulo a prime.
  private static final AtomicReferenceArray<@Nullable Partitioning> RECENT =
      new AtomicReferenceArray<>(127);

  private SchemaCodec() {}

  public static void write(TableSchema table, WireWriter out) {
    out.int64(table.id()).text(table.name());
    write(table.keys(), out);
    writeLocalIndexes(table.localIndexes(), out);
  }

  static void writeLocalIndexes(List<LocalIndex> indexes, WireWriter out) {
    out.varint(indexes.size());
    for (LocalIndex index : indexes) {
      out.text(index.name()).int8(index.number());
      write(index.keys(), out);
      projection(index.projection(), index.nonKeyAttributes(), out);
    }
  }

  public static TableSchema table(WireReader in) throws IOException {
    long id = in.int64();
    String name = in.text();
    return new TableSchema(id, name, keys(in), localIndexes(in));
  }

  static List<LocalIndex> localIndexes(WireReader in) throws IOException {
    int count = in.count(Limits.LOCAL_INDEXES_MAX);
    List<LocalIndex> indexes = new ArrayList<>(count);
    for (int left = count; left > 0; left--) {
      indexes.add(index(in));
    }
    return indexes;
  }

  /// Encodes a partition schema. Storage and requests use the same encoding.
  public static byte[] encode(PartitionSchema schema) {
    @Nullable Replication replication = schema.replication();
    @Nullable StreamSettings capture = schema.capture();
    boolean isDivided =
        capture != null
            || replication != null
            || schema.globalIndexes().stream()
                .anyMatch(index -> index.partitioning().initialCount() > 1);
    WireWriter out =
        new WireWriter(BYTES_TYPICAL)
            .int8(
                capture != null
                    ? PARTITION_VERSION_CAPTURED
                    : replication != null
                        ? PARTITION_VERSION_GLOBAL
                        : isDivided ? PARTITION_VERSION_DIVIDED : PARTITION_VERSION);
    out.int64(schema.generation()).varint(schema.globalIndexes().size());
    for (GlobalIndex index : schema.globalIndexes()) {
      write(index, out);
      if (isDivided) {
        out.varint(index.partitioning().initialCount());
      }
    }
    StreamSettings stream = schema.stream();
    out.bool(stream != null);
    if (stream != null) {
      write(stream, out);
    }
    String expiry = schema.expiryAttribute();
    out.bool(expiry != null);
    if (expiry != null) {
      out.text(expiry);
    }
    if (capture != null) {
      out.bool(replication != null);
    }
    if (replication != null) {
      out.int64(replication.id()).varint(replication.self()).int64(replication.membership());
      out.list(replication.peers(), out::varint).oneOf(MODES, replication.mode());
    }
    if (capture != null) {
      write(capture, out);
    }
    return out.finish();
  }

  static void write(GlobalIndex index, WireWriter out) {
    out.text(index.name()).int64(index.id());
    @Nullable VectorSpec vector = index.vector();
    if (vector == null) {
      attributes(index.keys().partition(), out);
      attributes(index.keys().sort(), out);
    } else {
      // An empty partition key marks a vector index.
      write(vector, out.varint(0));
    }
    write(index.keys().table(), out);
    projection(index.projection(), index.nonKeyAttributes(), out);
  }

  public static WireWriter write(VectorSpec vector, WireWriter out) {
    out.text(vector.attribute()).varint(vector.dimensions()).oneOf(FUNCTIONS, vector.function());
    return out.list(vector.schema(), each -> write(each.attribute(), out.bool(each.isHash())));
  }

  public static VectorSpec vector(WireReader in) throws IOException {
    return new VectorSpec(
        in.text(),
        in.varint(),
        in.oneOf(FUNCTIONS),
        in.list(
            1 + Limits.INLINE_FILTERS_MAX,
            () -> {
              boolean isHash = in.bool();
              return new VectorSpec.Element(attribute(in), isHash);
            }));
  }

  private static Replication replication(WireReader in) throws IOException {
    return new Replication(
        in.int64(),
        in.varint(),
        in.int64(),
        in.list(GlobalDefinition.REPLICAS_MAX, in::varint),
        in.oneOf(MODES));
  }

  public static void write(StreamSettings stream, WireWriter out) {
    out.text(stream.label()).int8(VIEWS.indexOf(stream.view()));
  }

  public static StreamSettings stream(WireReader in) throws IOException {
    return new StreamSettings(in.text(), in.oneOf(VIEWS));
  }

  /// Decodes a schema read from the store, where a checksum protects it.
  public static PartitionSchema decodePartition(byte[] stored) {
    try {
      return partition(stored);
    } catch (IOException e) {
      throw new IllegalStateException("cannot decode partition schema", e);
    }
  }

  public static PartitionSchema partition(byte[] encoded) throws IOException {
    WireReader in = new WireReader(encoded);
    int version = in.int8();
    boolean isGlobal = version == PARTITION_VERSION_GLOBAL;
    boolean isCaptured = version == PARTITION_VERSION_CAPTURED;
    boolean isDivided = isGlobal || isCaptured || version == PARTITION_VERSION_DIVIDED;
    if (version != PARTITION_VERSION && !isDivided) {
      throw in.malformed("unknown partition schema format version " + version);
    }
    long generation = in.int64();
    List<GlobalIndex> indexes = new ArrayList<>();
    for (int left = in.count(Limits.PARTITIONED_INDEXES_MAX); left > 0; left--) {
      GlobalIndex index = globalIndex(in);
      indexes.add(isDivided ? index.with(shared(index.id(), partitions(in))) : index);
    }
    StreamSettings stream = in.bool() ? stream(in) : null;
    String expiry = in.bool() ? in.text() : null;
    Replication replication = isGlobal || (isCaptured && in.bool()) ? replication(in) : null;
    StreamSettings capture = isCaptured ? stream(in) : null;
    in.end();
    return new PartitionSchema(generation, indexes, stream, expiry, replication, capture);
  }

  /// Returns an index's initial partitioning. Every replica of a table decodes the same one, and a
  /// copy for each would take memory for every pair of table and index partitions.
  private static Partitioning shared(long index, int count) {
    int slot = Math.floorMod(index, RECENT.length());
    Partitioning known = RECENT.get(slot);
    if (known == null || known.table() != index || known.initialCount() != count) {
      known = new Partitioning(index, count);
      RECENT.set(slot, known);
    }
    return known;
  }

  static GlobalIndex globalIndex(WireReader in) throws IOException {
    String name = in.text();
    long id = in.int64();
    List<KeyAttribute> partition = attributes(in);
    @Nullable VectorSpec vector = partition.isEmpty() ? vector(in) : null;
    GlobalIndex.Keys keys =
        vector == null
            ? new GlobalIndex.Keys(partition, attributes(in), keys(in))
            : vector.keys(keys(in));
    return new GlobalIndex(name, id, keys, in.oneOf(PROJECTIONS), names(in)).withVector(vector);
  }

  private static int partitions(WireReader in) throws IOException {
    int count = in.varint();
    if (count < 1 || count > Partitioning.COUNT_MAX) {
      throw in.malformed("an index of " + count + " partitions");
    }
    return count;
  }

  private static void attributes(List<KeyAttribute> attributes, WireWriter out) {
    out.varint(attributes.size());
    attributes.forEach(attribute -> write(attribute, out));
  }

  private static List<KeyAttribute> attributes(WireReader in) throws IOException {
    List<KeyAttribute> attributes = new ArrayList<>();
    for (int left = in.count(Limits.GLOBAL_INDEX_KEY_ATTRIBUTES_MAX); left > 0; left--) {
      attributes.add(attribute(in));
    }
    return attributes;
  }

  private static void projection(
      LocalIndex.Projection projection, List<String> nonKeyAttributes, WireWriter out) {
    out.int8(PROJECTIONS.indexOf(projection)).varint(nonKeyAttributes.size());
    nonKeyAttributes.forEach(out::text);
  }

  private static List<String> names(WireReader in) throws IOException {
    List<String> names = new ArrayList<>();
    for (int left = in.count(Limits.PROJECTED_ATTRIBUTES_PER_INDEX_MAX); left > 0; left--) {
      names.add(in.text());
    }
    return names;
  }

  public static void write(KeySchema keys, WireWriter out) {
    write(keys.partition(), out);
    KeyAttribute sort = keys.sort();
    out.bool(sort != null);
    if (sort != null) {
      write(sort, out);
    }
  }

  public static KeySchema keys(WireReader in) throws IOException {
    KeyAttribute partition = attribute(in);
    return new KeySchema(partition, in.bool() ? attribute(in) : null);
  }

  /// Writes the partition key value and, if present, the sort key value.
  public static void write(
      AttributeValue partition, @Nullable AttributeValue sort, WireWriter out) {
    out.value(partition);
    if (sort != null) {
      out.value(sort);
    }
  }

  /// Reads a key value and checks that it has the attribute's type.
  public static AttributeValue key(KeyAttribute attribute, WireReader in) throws IOException {
    AttributeValue value = in.value();
    if (value.type() != attribute.type()) {
      throw in.malformed("key type does not match " + attribute);
    }
    return value;
  }

  private static LocalIndex index(WireReader in) throws IOException {
    String name = in.text();
    int number = in.int8();
    if (number < 1 || number > Limits.LOCAL_INDEXES_MAX) {
      throw in.malformed("invalid local index number " + number);
    }
    KeySchema keys = keys(in);
    if (!keys.hasSort()) {
      throw in.malformed("a local index without a sort key");
    }
    return new LocalIndex(name, number, keys, in.oneOf(PROJECTIONS), names(in));
  }

  private static void write(KeyAttribute attribute, WireWriter out) {
    out.text(attribute.name()).int8(KEY_TYPES.indexOf(attribute.type()));
  }

  private static KeyAttribute attribute(WireReader in) throws IOException {
    return new KeyAttribute(in.text(), in.oneOf(KEY_TYPES));
  }
}
