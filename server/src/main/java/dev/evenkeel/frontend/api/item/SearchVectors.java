package dev.evenkeel.frontend.api.item;

import dev.evenkeel.cluster.message.SearchOutcome;
import dev.evenkeel.cluster.message.VectorSearch;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.codec.Vectors;
import dev.evenkeel.data.expression.Condition;
import dev.evenkeel.data.expression.ExpressionScope;
import dev.evenkeel.data.expression.Expressions;
import dev.evenkeel.data.expression.Projection;
import dev.evenkeel.data.expression.SearchCondition;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.LocalIndex;
import dev.evenkeel.data.model.Numbers;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.data.model.VectorSpec;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Reply;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.ItemJsonReader;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.ResponseBudget;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.platform.environment.Tasks;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Returns the entries of a vector index that are nearest to a vector.
///
/// Source:
/// [SearchVectors](https://docs.aws.amazon.com/amazondynamodb/latest/APIReference/API_SearchVectors.html)
final class SearchVectors implements Operation {
  private static final long CHARGED_BYTES_MIN = 1_024;

  /// What AWS charges for each result in addition to its entry.
  private static final int RESULT_BYTES = 66;

  private static final int OVERHEAD_BYTES = 1_024;

  private static final Structure.Builder INPUT = Structure.of("SearchVectorsInput");
  private static final Member<String> TABLE_NAME =
      INPUT.required("TableName", Shape.itemsTableName());
  private static final Member<String> INDEX_NAME =
      INPUT.required("IndexName", ItemShapes.INDEX_NAME);
  private static final Member<String> RETURN_CONSUMED_CAPACITY =
      INPUT.optional("ReturnConsumedCapacity", ItemShapes.RETURN_CONSUMED_CAPACITY);
  private static final Member<SequencedMap<String, String>> NAMES =
      INPUT.optional("ExpressionAttributeNames", ItemShapes.NAMES);
  private static final Member<BinaryItem> VALUES =
      INPUT.optional("ExpressionAttributeValues", ItemShapes.VALUES);
  private static final Member<String> PROJECTION =
      INPUT.optional("ProjectionExpression", Shape.string());
  private static final Member<List<Float>> VECTOR =
      INPUT.required(
          "SearchVector",
          Shape.list(
              Shape.delegated("AttributeValue", ItemJsonReader::readFloat),
              1,
              Limits.VECTOR_DIMENSIONS_MAX));
  private static final Member<String> CONDITION =
      INPUT.optional("SearchConditionExpression", Shape.string());
  private static final Member<Integer> TOP_K =
      INPUT.required("TopK", Shape.integer(1, Integer.MAX_VALUE));
  private static final Structure SHAPE = INPUT.build();

  private final ItemService service;
  private final Tasks tasks;

  SearchVectors(ItemService service, Tasks tasks) {
    this.service = service;
    this.tasks = tasks;
  }

  private record Parsed(@Nullable Condition condition, @Nullable Projection projection) {}

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members in, Needs needs) {
    new ItemAccess("dynamodb:SearchVectors", in.need(TABLE_NAME))
        .index(in.need(INDEX_NAME))
        .read(null, in.has(PROJECTION) ? () -> parse(in).projection : null)
        .condition(() -> parse(in).condition)
        // The scores reveal the vectors.
        .attributes(table -> List.of(spec(index(table, in)).attribute()))
        .partitionKeys(table ->
            Stream.ofNullable(
                    SearchCondition.of(parse(in).condition, spec(index(table, in))).hash())
                .map(List::of)
                .toList())
        .consumedCapacity(in.get(RETURN_CONSUMED_CAPACITY))
        .declare(needs);
  }

  @Override
  public void run(Members in, Reply reply) {
    service.count(reply.caller(), in.need(TABLE_NAME), false);
    reply.completeBlocking(tasks, () -> respond(in, reply.budget()));
  }

  private Parsed parse(Members in) {
    ExpressionScope scope = Scopes.of(in, NAMES, VALUES);
    Expressions expressions = service.expressions();
    Parsed parsed =
        new Parsed(
            in.has(CONDITION) ? expressions.searchCondition(in.need(CONDITION), scope) : null,
            in.has(PROJECTION) ? expressions.projection(in.need(PROJECTION), scope) : null);
    if (parsed.condition != null) {
      SearchCondition.checkForm(parsed.condition);
    }
    scope.checkAllUsed();
    return parsed;
  }

  private Response respond(Members in, ResponseBudget budget) {
    int count = in.need(TOP_K);
    if (count > Limits.SEARCH_RESULTS_MAX) {
      throw ApiException.validation(
          "Provided TopK value '"
              + count
              + "' is out of valid range. The value must be between 1 and 100 inclusive");
    }
    Parsed parsed = parse(in);
    float[] vector = vector(in.need(VECTOR));
    Table table = service.tableEntry(in.need(TABLE_NAME));
    GlobalIndex index = index(table, in);
    VectorSpec spec = spec(index);
    if (vector.length != spec.dimensions()) {
      throw ApiException.validation(
          "Input search vector dimension "
              + vector.length
              + " does not match vector index dimension "
              + spec.dimensions());
    }
    SearchCondition condition = SearchCondition.of(parsed.condition, spec);
    boolean isCharged = ConsumedCapacity.isRequested(in.get(RETURN_CONSUMED_CAPACITY));
    VectorSearch search =
        new VectorSearch(
            new VectorSearch.Layout(
                spec.attribute(),
                spec.function(),
                spec.filters().stream().map(KeySchema.KeyAttribute::name).toList()),
            condition.hash() == null
                ? StoredKeys.segment(index.id(), 0, 1)
                : StoredKeys.collection(index.id(), List.of(condition.hash())),
            vector,
            count,
            condition.filter(),
            isCharged ? charged(index, parsed.projection) : returned(index, parsed.projection));
    GlobalRange range = new GlobalRange(index);
    service.awaitCaughtUp(table.schema(), range);
    SearchOutcome.Found found =
        service.router().admit(table.schema(), range, null, false).search(search, budget);
    JsonOut out = results(found, spec, parsed.projection, budget);
    if (isCharged) {
      long bytes = chargedBytes(found, spec, parsed.projection);
      out.object("ConsumedCapacity").decimal("VectorSearchRequestBytes", (double) bytes).end();
    }
    return Response.ok(out);
  }

  private static JsonOut results(
      SearchOutcome.Found found,
      VectorSpec spec,
      @Nullable Projection projection,
      ResponseBudget budget) {
    int bytes = found.matches().stream().mapToInt(match -> match.entry().size()).sum();

    JsonOut out = JsonOut.start(bytes + OVERHEAD_BYTES, budget).array("SearchResults");
    for (SearchOutcome.Match match : found.matches()) {
      // The vector is returned only if the request names it.
      if (projection == null) {
        out.object().name("Item").item(withoutVector(match, spec));
      } else {
        write(
            projection.apply(Vectors.withList(match.entry(), spec.attribute())),
            spec,
            out.object());
      }
      out.decimal("Score", spec.function().score(match.similarity())).end();
    }
    return out.endArray();
  }

  /// Writes an item whose vector has a decimal point in every element, as on AWS.
  private static void write(BinaryItem item, VectorSpec spec, JsonOut out) {
    out.object("Item");
    item.toMap()
        .forEach((name, value) -> {
          if (name.equals(spec.attribute()) && value instanceof AttributeValue.L elements) {
            out.object(name).array("L");
            for (AttributeValue element : elements.values()) {
              String text = Numbers.text(((AttributeValue.N) element).value());
              out.object().string("N", text.contains(".") ? text : text + ".0").end();
            }
            out.endArray().end();
          } else {
            out.name(name).value(value);
          }
        });
    out.end();
  }

  private static float[] vector(List<Float> values) {
    float[] vector = new float[values.size()];
    for (int i = 0; i < vector.length; i++) {
      vector[i] = values.get(i);
      if (!Float.isFinite(vector[i])) {
        throw ApiException.validation(
            "Search vector contains invalid values. All values in the search vector must be a 32-bit floating-point number attribute");
      }
    }
    return vector;
  }

  private static GlobalIndex index(Table table, Members in) {
    String name = in.need(INDEX_NAME);
    @Nullable TableIndex index = table.derivedState().index(name);
    if (index == null
        || !index.isVector()
        || index.isAllocating()
        || index.status() == TableIndex.Status.DELETING) {
      throw ApiException.validation("The table does not have the specified index: " + name);
    }
    if (!index.serves()) {
      throw ApiException.validation("Cannot search backfilling vector index: " + name);
    }
    return index.definition();
  }

  private static VectorSpec spec(GlobalIndex index) {
    return Objects.requireNonNull(index.vector());
  }

  /// Returns the attributes to read, or null for all.
  private static @Nullable Set<String> returned(
      GlobalIndex index, @Nullable Projection projection) {
    if (projection != null) {
      return projection.topLevelNames();
    }
    return index.projection() == LocalIndex.Projection.ALL ? null : index.projectedNames();
  }

  /// Returns the attributes to read for a search that reports its size, or null for all.
  private static @Nullable Set<String> charged(GlobalIndex index, @Nullable Projection projection) {
    if (index.projection() == LocalIndex.Projection.ALL) {
      return null;
    }
    Set<String> names = new HashSet<>(index.projectedNames());
    if (projection != null) {
      names.addAll(projection.topLevelNames());
    }
    return names;
  }

  /// Returns the billed size of a search: the vectors that it compared, and each result's entry,
  /// whatever the request projects. A result's vector counts again if it is returned.
  private static long chargedBytes(
      SearchOutcome.Found found, VectorSpec spec, @Nullable Projection projection) {
    long vectorBytes = (long) Float.BYTES * spec.dimensions();
    boolean returnsVector =
        projection != null && projection.topLevelNames().contains(spec.attribute());
    long bytes = found.compared() * vectorBytes;
    for (SearchOutcome.Match match : found.matches()) {
      bytes += RESULT_BYTES + withoutVector(match, spec).size() + (returnsVector ? vectorBytes : 0);
    }
    return Math.max(CHARGED_BYTES_MIN, bytes);
  }

  private static BinaryItem withoutVector(SearchOutcome.Match match, VectorSpec spec) {
    return match.entry().with(Collections.singletonMap(spec.attribute(), null));
  }
}
