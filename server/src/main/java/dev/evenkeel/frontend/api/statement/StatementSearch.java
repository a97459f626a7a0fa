package dev.evenkeel.frontend.api.statement;

import dev.evenkeel.cluster.message.Page;
import dev.evenkeel.cluster.message.PageRead;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.expression.Condition;
import dev.evenkeel.data.expression.IndexCondition;
import dev.evenkeel.data.expression.KeyCondition;
import dev.evenkeel.data.expression.Ordering;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.partiql.ReadPlan;
import dev.evenkeel.data.partiql.StatementErrors;
import dev.evenkeel.frontend.api.item.AdmittedRouter;
import dev.evenkeel.frontend.api.item.ConditionParameters;
import dev.evenkeel.frontend.api.item.ConsumedCapacity;
import dev.evenkeel.frontend.api.item.GlobalRange;
import dev.evenkeel.frontend.api.item.QueryRange;
import dev.evenkeel.frontend.api.item.Selection;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Reads one page of a SELECT, range by range, in the same way as Query and Scan.
///
/// @param consistent the request's ConsistentRead
/// @param abandoned whether the client has disconnected
record StatementSearch(
    AdmittedRouter router,
    PreparedStatement.Search search,
    boolean consistent,
    BooleanSupplier abandoned) {
  /// The most ranges that one request reads. A plan can have thousands of ranges, all of them
  /// empty.
  private static final int RANGES_MAX = 200;

  /// One range of the plan.
  private record Part(
      @Nullable AttributeValue partition, StoredKeys.Range range, @Nullable Condition filter) {
    /// Returns the attributes that the filter of a read by key needs. A scan needs none.
    Set<String> filtered() {
      return partition == null || filter == null ? Set.of() : filter.attributes();
    }
  }

  /// The result of one request.
  ///
  /// @param next where the next request resumes, or null if there are no more results
  record Found(List<BinaryItem> items, ConsumedCapacity consumed, @Nullable StatementToken next) {}

  /// Reads one page. Blocks, so call it from a virtual thread.
  ///
  /// @param limit the maximum number of items to evaluate
  /// @param bytesMax the page size limit
  /// @param from where to resume, or null to start at the beginning
  /// @throws ApiException a ValidationException if the token does not match the statement
  Found run(int limit, long bytesMax, @Nullable StatementToken from) {
    List<Part> parts = parts();
    boolean descending = false;
    int left = limit;
    if (search.plan() instanceof ReadPlan.Ranges ranges) {
      descending = ranges.descending();
      left = Math.min(limit, ranges.itemsMax());
    }
    PageRead.Fetch fetch =
        search.range().fetch(new Selection(false, search.columns().attributes(), false));
    List<BinaryItem> items = new ArrayList<>();
    ConsumedCapacity consumed = new ConsumedCapacity(search.tableName());
    long bytesLeft = bytesMax;
    int first = from == null ? 0 : from.range();
    if (from != null && first >= parts.size()) {
      throw StatementToken.mismatch();
    }
    @Nullable BinaryItem startKey = from == null ? null : from.last();
    if (startKey != null && search.range().endsAt(startKey, parts.get(first).range, descending)) {
      first++;
      startKey = null;
    }
    for (int i = first; i < parts.size(); i++) {
      boolean enough = left <= 0 || bytesLeft <= 0 || i - first >= RANGES_MAX;
      Part part = parts.get(i);
      if (enough || (i > first && (abandoned.getAsBoolean() || !isProjected(part)))) {
        return new Found(items, consumed, new StatementToken(i, null));
      }

      if (!isProjected(part)) {
        search.range().requireFilterProjected(part.filtered());
      }
      @Nullable BinaryItem last = i > first ? null : startKey;
      StoredKeys.Range range =
          last == null
              ? part.range
              : search.range().after(last, part.range, part.range, descending);
      PageRead read = new PageRead(range, descending, left, bytesLeft, part.filter, fetch);
      @Nullable Page page = page(part, read, last, i > first);
      if (page == null) {
        return new Found(items, consumed, new StatementToken(i, null));
      }
      page.items().forEach(item -> items.add(search.columns().apply(item)));
      // AWS charges nothing for finding that the previous page has exhausted a range.
      if (last == null || page.evaluated() > 0 || i == parts.size() - 1) {
        consumed.add(
            search
                .range()
                .consumed(
                    search.tableName(),
                    router.billedSize(search.tableName()).of(page, search.range()),
                    consistent));
      }
      if (page.last() != null) {
        BinaryItem key = search.range().keyOf(page.last());
        boolean isComplete =
            i == parts.size() - 1 && search.range().endsAt(key, part.range, descending);
        return new Found(items, consumed, isComplete ? null : new StatementToken(i, key));
      }
      left -= page.evaluated();
      bytesLeft -= page.bytes() + page.fetchedBytes();
    }
    return new Found(items, consumed, null);
  }

  /// @param mayEnd whether earlier ranges were already read and charged, in which case throttling
  ///   only ends the page
  /// @return null if throttling ended the page
  private @Nullable Page page(
      Part part, PageRead read, @Nullable BinaryItem startKey, boolean mayEnd) {
    @Nullable AttributeValue key = search.range() instanceof QueryRange ? part.partition : null;
    try {
      return router
          .admit(search.table(), search.range(), key, consistent)
          .read(read, startKey, abandoned);
    } catch (ApiException error) {
      if (mayEnd && error.isThrottle()) {
        return null;
      }
      throw error;
    }
  }

  private boolean isProjected(Part part) {
    return search.range().indexName() == null
        || part.filtered().stream().allMatch(search.range()::projects);
  }

  private List<Part> parts() {
    return switch (search.plan()) {
      case ReadPlan.Whole(@Nullable Condition filter) ->
          List.of(new Part(null, search.range().segment(0, 1), scalars(filter)));
      // AWS returns the items of the branches that the index can filter, and then rejects the rest.
      case ReadPlan.Ranges ranges ->
          parts(ranges).stream().sorted(Comparator.comparing(part -> !isProjected(part))).toList();
      case ReadPlan.Item _ -> throw new IllegalStateException("a single-item read has no pages");
    };
  }

  /// @throws ApiException a ValidationException if ranges overlap in a way that AWS rejects
  private List<Part> parts(ReadPlan.Ranges plan) {
    List<Part> parts = sorted(plan, plan.ranges());
    if (!overlap(parts)) {
      return parts;
    }
    if (plan.merged() == null) {
      throw StatementErrors.overlapping();
    }
    return sorted(plan, plan.merged());
  }

  private List<Part> sorted(ReadPlan.Ranges plan, List<ReadPlan.KeyRange> ranges) {
    List<Part> parts = new ArrayList<>(ranges.size());
    for (ReadPlan.KeyRange range : ranges) {
      StoredKeys.Range stored = stored(range.keys());
      if (Arrays.compareUnsigned(stored.from(), stored.to()) < 0) {
        parts.add(new Part(range.keys().partition(), stored, scalars(range.filter())));
      }
    }
    Comparator<Part> byPartition =
        (a, b) ->
            a.partition == null || b.partition == null
                ? 0
                : Ordering.compare(a.partition, b.partition);
    Comparator<Part> within = (a, b) -> Arrays.compareUnsigned(a.range.from(), b.range.from());
    parts.sort(
        (plan.partitionsDescending() ? byPartition.reversed() : byPartition)
            .thenComparing(plan.descending() ? within.reversed() : within));
    return parts;
  }

  private StoredKeys.Range stored(KeyCondition keys) {
    return switch (search.range()) {
      case QueryRange range -> range.of(keys);
      case GlobalRange range ->
          range.of(
              new IndexCondition(
                  List.of(keys.partition()),
                  keys.sort() == null ? List.of() : List.of(keys.sort())));
    };
  }

  /// Whether any ranges overlap. They are sorted, so comparing neighbours is enough.
  private static boolean overlap(List<Part> parts) {
    for (int i = 1; i < parts.size(); i++) {
      StoredKeys.Range a = parts.get(i - 1).range;
      StoredKeys.Range b = parts.get(i).range;
      if (Arrays.compareUnsigned(a.from(), b.to()) < 0
          && Arrays.compareUnsigned(b.from(), a.to()) < 0) {
        return true;
      }
    }
    return false;
  }

  private @Nullable Condition scalars(@Nullable Condition filter) {
    return ConditionParameters.on(filter, search.table());
  }

  /// @throws ApiException a ValidationException if the key ranges overlap
  void checkRanges() {
    var _ = parts();
  }
}
