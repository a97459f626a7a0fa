package dev.evenkeel.data.model;

import dev.evenkeel.data.model.KeySchema.KeyAttribute;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The properties that make a [GlobalIndex] a vector index.
///
/// @param attribute the name of the attribute that holds an item's vector
/// @param schema the attributes that a search condition may use, in the order given by the client
public record VectorSpec(
    String attribute, int dimensions, DistanceFunction function, List<Element> schema) {
  /// @param isHash whether the attribute partitions the index; otherwise it is an inline filter
  public record Element(KeyAttribute attribute, boolean isHash) {}

  public VectorSpec {
    schema = List.copyOf(schema);
  }

  public @Nullable KeyAttribute hash() {
    return schema.stream().filter(Element::isHash).map(Element::attribute).findAny().orElse(null);
  }

  public List<KeyAttribute> filters() {
    return schema.stream().filter(each -> !each.isHash).map(Element::attribute).toList();
  }

  /// Returns the keys of the index's entries. Without a HASH attribute, the entries are spread like
  /// the table's items.
  public GlobalIndex.Keys keys(KeySchema table) {
    return new GlobalIndex.Keys(
        List.of(Objects.requireNonNullElse(hash(), table.partition())), List.of(), table);
  }
}
