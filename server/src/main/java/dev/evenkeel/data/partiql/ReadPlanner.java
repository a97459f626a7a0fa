package dev.evenkeel.data.partiql;

import dev.evenkeel.data.expression.Condition;
import dev.evenkeel.data.expression.KeyCondition;
import dev.evenkeel.data.expression.KeyExpression;
import dev.evenkeel.data.expression.SortRange;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.partiql.ReadPlan.KeyRange;
import dev.evenkeel.data.partiql.Statement.Ordering;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Derives key ranges from a WHERE clause. For each OR branch, it extracts the partition keys (from
/// equality or IN) and the sort key ranges (from any operator that key conditions allow). All other
/// terms become a filter, so the worst case is reading more than necessary.
final class ReadPlanner {
  /// AWS's limit on the number of partition keys in one IN list.
  static final int PARTITIONS_MAX = 50;

  private final KeySchema keys;

  private ReadPlanner(KeySchema keys) {
    this.keys = keys;
  }

  /// @param isTable whether `keys` is a table's key schema, so that a full key identifies one item
  /// @throws ApiException a ValidationException if a key has the wrong type or the ordering is not
  ///   supported
  static ReadPlan plan(
      @Nullable Condition where, List<Ordering> orderBy, KeySchema keys, boolean isTable) {
    ReadPlanner planner = new ReadPlanner(keys);
    planner.checkOrdering(where, orderBy);
    @Nullable List<Branch> branches = where == null ? null : planner.branches(where);
    if (where == null || branches == null) {
      if (!orderBy.isEmpty()) {
        throw ApiException.validation(
            "Must have at least one non-optional hash key condition in WHERE clause when using"
                + " ORDER BY clause.");
      }
      return new ReadPlan.Whole(where);
    }
    List<KeyRange> ranges = planner.ranges(branches);
    if (isTable && ranges.size() == 1 && orderBy.isEmpty()) {
      @Nullable ReadPlan item = planner.item(ranges.getFirst());
      if (item != null) {
        return item;
      }
    }
    boolean listed = branches.stream().anyMatch(Branch::listed);
    return planner.ordered(
        new ReadPlan.Ranges(ranges, planner.merged(branches, ranges, where), listed, false, false),
        orderBy);
  }

  private void checkOrdering(@Nullable Condition where, List<Ordering> orderBy) {
    if (!orderBy.isEmpty() && where == null) {
      throw ApiException.validation(
          "Must have WHERE clause in the statement when using ORDER BY clause.");
    }
    for (Ordering ordering : orderBy) {
      if (ordering.path().isNested() || !keys.contains(ordering.path().head())) {
        throw ApiException.validation(
            "Attribute "
                + ordering.path().head()
                + " in ORDER BY clause must be part of the primary key");
      }
    }
  }

  /// Returns the OR branches, or null if any of them needs a scan.
  private @Nullable List<Branch> branches(Condition where) {
    List<Condition> alternatives = KeyTerms.any(where);
    List<Branch> branches = new ArrayList<>(alternatives.size());
    for (Condition alternative : alternatives) {
      @Nullable Branch branch = branch(KeyTerms.all(alternative));
      @Nullable List<Branch> parts = branch == null ? null : branch.divided(keys);
      if (parts == null) {
        return null;
      }
      branches.addAll(parts);
    }
    return branches;
  }

  private @Nullable Branch branch(List<Condition> terms) {
    @Nullable List<SortRange> partitions = null;
    @Nullable List<SortRange> sorts = null;
    List<Condition> rest = new ArrayList<>();
    for (Condition term : terms) {
      @Nullable List<SortRange> ofPartition =
          partitions == null ? equalities(term, keys.partition().name()) : null;
      @Nullable List<SortRange> ofSort =
          sorts == null && keys.sort() != null ? KeyTerms.ranges(term, keys.sort().name()) : null;
      if (ofPartition != null) {
        partitions = ofPartition;
      } else if (ofSort != null) {
        sorts = ofSort;
      } else {
        rest.add(term);
      }
    }
    if (partitions == null) {
      return null;
    }
    boolean listed = partitions.size() > 1 || (sorts != null && sorts.size() > 1);
    return new Branch(partitions, sorts, rest, listed);
  }

  private static @Nullable List<SortRange> equalities(Condition term, String attribute) {
    @Nullable List<SortRange> ranges = KeyTerms.ranges(term, attribute);
    if (ranges == null || !KeyTerms.areEqualities(ranges)) {
      return null;
    }
    if (ranges.size() > PARTITIONS_MAX) {
      throw ConditionCompiler.tooManyCandidates(ranges.size());
    }
    return ranges;
  }

  private List<KeyRange> ranges(List<Branch> branches) {
    List<KeyRange> ranges = new ArrayList<>();
    for (Branch branch : branches) {
      @Nullable Condition filter = KeyTerms.and(branch.rest());
      @Nullable List<SortRange> sorts = branch.sorts();
      for (SortRange partition : branch.partitions()) {
        if (sorts == null) {
          ranges.add(new KeyRange(keyCondition(partition, null), filter));
        } else {
          for (SortRange sort : sorts) {
            ranges.add(new KeyRange(keyCondition(partition, sort), filter));
          }
        }
      }
    }
    return ranges;
  }

  private KeyCondition keyCondition(SortRange partition, @Nullable SortRange sort) {
    SequencedMap<String, SortRange> ranges = new LinkedHashMap<>();
    StatementErrors.checkKeyType(keys.partition(), partition.operand().type());
    ranges.put(keys.partition().name(), partition);
    if (sort != null && keys.sort() != null) {
      if (sort.operator() == SortRange.Operator.EQ) {
        StatementErrors.checkKeyType(keys.sort(), sort.operand().type());
      }
      ranges.put(keys.sort().name(), sort);
    }
    return new KeyExpression(ranges).on(keys);
  }

  /// Returns whole item collections if a branch filters sort keys, because AWS merges such a branch
  /// with the ranges it overlaps. Otherwise returns null.
  private @Nullable List<KeyRange> merged(
      List<Branch> branches, List<KeyRange> ranges, Condition where) {
    KeySchema.@Nullable KeyAttribute sort = keys.sort();
    boolean excludes =
        sort != null && branches.stream().anyMatch(branch -> branch.filtersSortKey(sort.name()));
    return excludes
        ? partitions(ranges).stream()
            .map(partition -> new KeyRange(new KeyCondition(partition, null), where))
            .toList()
        : null;
  }

  private static Set<AttributeValue> partitions(List<KeyRange> ranges) {
    Set<AttributeValue> partitions = new LinkedHashSet<>();
    ranges.forEach(range -> partitions.add(range.keys().partition()));
    return partitions;
  }

  private @Nullable ReadPlan item(KeyRange range) {
    if (range.filter() != null) {
      return null;
    }
    @Nullable SortRange sort = range.keys().sort();
    if (!keys.hasSort()) {
      return new ReadPlan.Item(range.keys().partition(), null);
    }
    return sort != null && sort.operator() == SortRange.Operator.EQ
        ? new ReadPlan.Item(range.keys().partition(), sort.operand())
        : null;
  }

  private ReadPlan ordered(ReadPlan.Ranges plan, List<Ordering> orderBy) {
    boolean byPartition = false;
    boolean partitionsDescending = false;
    // If only the partition key is named, AWS reads each item collection backwards.
    boolean descending = !orderBy.isEmpty();
    for (Ordering ordering : orderBy) {
      if (ordering.path().head().equals(keys.partition().name())) {
        byPartition = true;
        partitionsDescending = ordering.descending();
      } else {
        descending = ordering.descending();
      }
    }
    if (!orderBy.isEmpty() && !byPartition && partitions(plan.ranges()).size() > 1) {
      throw ApiException.validation(
          "Must have hash key in ORDER BY clause when more than one hash key condition specified in WHERE clause.");
    }
    return new ReadPlan.Ranges(
        plan.ranges(), plan.merged(), plan.listed(), partitionsDescending, descending);
  }
}
