package dev.evenkeel.cluster.message;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.SchemaCodec;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.codec.Vectors;
import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.data.expression.Condition;
import dev.evenkeel.data.expression.SearchCondition;
import dev.evenkeel.data.model.DistanceFunction;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.Partition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// A search for the nearest entries of a vector index. It is plain data, so it can be sent to
/// another node.
///
/// @param range the stored keys to search: those of one HASH value, or of the whole index
/// @param filter the condition on inline filters, or null
/// @param returned the attributes to return, or null for all
@SuppressWarnings("ArrayRecordComponent")
public record VectorSearch(
    Layout layout,
    StoredKeys.Range range,
    float[] vector,
    int count,
    @Nullable Condition filter,
    @Nullable Set<String> returned) {
  /// What a replica must know about the index, because index partitions store no schema.
  ///
  /// @param attribute the attribute that holds the vector
  /// @param filters the inline filter attributes
  public record Layout(String attribute, DistanceFunction function, List<String> filters) {
    public float[] vector(BinaryItem entry) {
      return Vectors.ofEntry(entry, attribute);
    }

    public BinaryItem filterValues(BinaryItem entry) {
      return SearchCondition.filterValues(entry, filters);
    }
  }

  public VectorSearch within(Partition partition) {
    return new VectorSearch(
        layout, PartitionKeys.within(partition, range), vector, count, filter, returned);
  }

  /// Whether the entry passes the filter.
  public boolean passes(BinaryItem entry) {
    return filter == null || filter.test(layout.filterValues(entry));
  }

  public double similarity(BinaryItem entry) {
    return layout.function.similarity(vector, layout.vector(entry));
  }

  public SearchOutcome.Match match(BinaryItem entry) {
    return new SearchOutcome.Match(
        similarity(entry), returned == null ? entry : entry.only(returned));
  }

  void write(WireWriter out) {
    out.text(layout.attribute)
        .oneOf(SchemaCodec.FUNCTIONS, layout.function)
        .list(layout.filters, out::text);
    out.bytes(range.from()).bytes(range.to()).bytes(Vectors.pack(vector)).varint(count);
    RequestCodec.write(filter, out);
    out.bool(returned != null);
    if (returned != null) {
      out.list(new TreeSet<>(returned), out::text);
    }
  }

  static VectorSearch read(WireReader in) throws IOException {
    return new VectorSearch(
        new Layout(
            in.text(),
            in.oneOf(SchemaCodec.FUNCTIONS),
            in.list(Limits.INLINE_FILTERS_MAX, in::text)),
        new StoredKeys.Range(in.bytes(), in.bytes()),
        Vectors.unpack(ByteBuffer.wrap(in.bytes())),
        in.varint(),
        RequestCodec.condition(in),
        in.bool() ? new TreeSet<>(in.list(Limits.EXPRESSION_BYTES_MAX, in::text)) : null);
  }
}
