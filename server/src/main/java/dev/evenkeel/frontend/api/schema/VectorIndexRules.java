package dev.evenkeel.frontend.api.schema;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.DistanceFunction;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.KeySchema.KeyAttribute;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.LocalIndex;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableCapacity;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.data.model.VectorSpec;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Declares and validates the definitions of vector indexes.
///
/// @param keys the attribute definitions
/// @param table the table's key schema
public record VectorIndexRules(KeyRules keys, KeySchema table) {
  private static final String INVALID = "One or more parameter values were invalid: ";

  private static final Structure.Builder ATTRIBUTE = Structure.of("VectorAttributeDefinition");
  private static final Member<String> ATTRIBUTE_NAME =
      ATTRIBUTE.required("AttributeName", TableShapes.KEY_NAME);
  private static final Structure ATTRIBUTE_SHAPE = ATTRIBUTE.build();

  private static final Structure.Builder ELEMENT = Structure.of("SearchSchemaElement");
  private static final Member<String> ELEMENT_NAME =
      ELEMENT.required("AttributeName", Shape.string(0, Limits.ATTRIBUTE_NAME_BYTES_MAX));
  private static final Member<String> ELEMENT_TYPE =
      ELEMENT.required("SearchSchemaElementType", Shape.enumeration("HASH", "INLINE_FILTER"));
  private static final Structure ELEMENT_SHAPE = ELEMENT.build();

  /// The members of a new or restored table's index.
  static final IndexShape INDEX = new IndexShape("VectorIndex");

  public static final Shape<List<Members>> LIST = Shape.list(INDEX.structure);

  /// The service model has two structures with these members.
  static final class IndexShape {
    final Member<String> name;
    final Structure structure;
    private final Member<Members> attribute;
    private final Member<List<Members>> schema;
    private final Member<Members> projection;
    private final Member<Long> dimensions;
    private final Member<String> function;

    IndexShape(String model) {
      Structure.Builder input = Structure.of(model);
      name = input.required("IndexName", TableShapes.INDEX_NAME);
      attribute = input.required("VectorAttribute", ATTRIBUTE_SHAPE);
      schema = input.optional("SearchSchema", Shape.list(ELEMENT_SHAPE, 1, TableShapes.UNBOUNDED));
      projection = input.required("Projection", TableShapes.Projection.SHAPE);
      dimensions = input.required("Dimensions", Shape.number(1));
      function =
          input.required(
              "DistanceFunction", Shape.enumeration("DOT_PRODUCT", "COSINE", "EUCLIDEAN"));
      structure = input.build();
    }
  }

  /// Returns the vector indexes of a new table. See also [#check].
  ///
  /// @param requested null if the request specifies none
  public List<TableIndex> ofNewTable(@Nullable List<Members> requested) {
    if (requested != null && requested.isEmpty()) {
      throw ApiException.validation(INVALID + "List of VectorIndexes is empty");
    }
    return Objects.requireNonNullElse(requested, List.<Members>of()).stream()
        .map(given -> index(INDEX, given))
        .toList();
  }

  /// Returns an index that has no ID yet.
  TableIndex index(IndexShape shape, Members given) {
    long dimensions = given.need(shape.dimensions);
    if (dimensions > Limits.VECTOR_DIMENSIONS_MAX) {
      throw ApiException.validation(
          INVALID + "Number of dimensions must be between 1 and 4096 inclusive.");
    }
    VectorSpec spec =
        new VectorSpec(
            given.need(shape.attribute).need(ATTRIBUTE_NAME),
            (int) dimensions,
            DistanceFunction.valueOf(given.need(shape.function)),
            schema(given.get(shape.schema, List.of())));
    Members projection = given.need(shape.projection);
    return TableIndex.creating(
        new GlobalIndex(
            given.need(shape.name),
            0,
            spec.keys(table),
            ProjectionRules.type(projection),
            ProjectionRules.attributes(projection),
            new Partitioning(0, 1),
            spec),
        TableCapacity.onDemand(TableCapacity.OnDemandMaximum.NONE, TableCapacity.Warm.ON_DEMAND));
  }

  private List<VectorSpec.Element> schema(List<Members> elements) {
    List<String> names = elements.stream().map(each -> each.need(ELEMENT_NAME)).toList();
    KeyRules.firstDuplicate(names)
        .ifPresent(name -> {
          throw ApiException.validation(INVALID + "Duplicate attribute in SearchSchema: " + name);
        });
    long hashes = elements.stream().filter(VectorIndexRules::isHash).count();
    if (hashes > 1) {
      throw ApiException.validation(
          INVALID
              + "Value '"
              + hashes
              + "' at 'SearchSchema' failed to satisfy constraint: Member must have HASH count less than or equal to 1");
    }
    if (elements.size() - hashes > Limits.INLINE_FILTERS_MAX) {
      throw ApiException.validation(
          INVALID
              + "A SearchSchema can have at most "
              + Limits.INLINE_FILTERS_MAX
              + " INLINE_FILTER elements");
    }
    return elements.stream()
        .map(each -> new VectorSpec.Element(defined(each.need(ELEMENT_NAME)), isHash(each)))
        .toList();
  }

  private static boolean isHash(Members element) {
    return element.need(ELEMENT_TYPE).equals("HASH");
  }

  private KeyAttribute defined(String name) {
    return keys.definitions().stream()
        .filter(each -> each.name().equals(name))
        .findAny()
        .orElseThrow(() ->
            ApiException.validation(
                INVALID + "One element in SearchSchema is not defined in attribute definitions"));
  }

  /// Checks the rules that involve a vector index and the rest of its table.
  ///
  /// @param indexes the table's global and vector indexes
  public static void check(
      List<KeyAttribute> definitions,
      List<LocalIndex> local,
      List<TableIndex> indexes,
      TableCapacity capacity) {
    List<VectorSpec> specs =
        indexes.stream().flatMap(index -> Stream.ofNullable(index.definition().vector())).toList();
    if (specs.isEmpty()) {
      return;
    }
    if (!capacity.onDemand()) {
      throw ApiException.validation(
          INVALID + "Vector indexes are only supported for PAY_PER_REQUEST tables");
    }
    if (specs.size() > Limits.VECTOR_INDEXES_MAX) {
      throw ApiException.validation(
          INVALID
              + "VectorIndex count exceeds the per-table limit of "
              + Limits.VECTOR_INDEXES_MAX);
    }
    KeyRules.firstDuplicate(
            Stream.concat(
                    local.stream().map(LocalIndex::name), indexes.stream().map(TableIndex::name))
                .toList())
        .ifPresent(name -> {
          throw ApiException.validation(INVALID + "Duplicate index name: " + name);
        });
    for (VectorSpec spec : specs) {
      if (definitions.stream().anyMatch(each -> each.name().equals(spec.attribute()))) {
        throw ApiException.validation(
            INVALID
                + "A vector attribute must not be in AttributeDefinitions: "
                + spec.attribute());
      }
      if (specs.stream()
          .anyMatch(other ->
              other.attribute().equals(spec.attribute())
                  && other.dimensions() != spec.dimensions())) {
        throw ApiException.validation(
            INVALID
                + "Conflicting attribute definition for '"
                + spec.attribute()
                + "'. All VectorIndexes on the same vector attribute must use the same dimensions.");
      }
    }
    ProjectionRules.checkProjected(local, indexes);
  }

  /// See [#check(List, List, List, TableCapacity)]. Considers a pending change of capacity.
  public static Table checked(Table table) {
    check(
        table.definitions(),
        table.schema().localIndexes(),
        table.derivedState().globalIndexes(),
        Objects.requireNonNullElse(table.settings().pending(), table.settings().capacity()));
    return table;
  }
}
