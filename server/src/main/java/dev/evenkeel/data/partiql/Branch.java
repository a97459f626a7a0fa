package dev.evenkeel.data.partiql;

import dev.evenkeel.data.expression.Condition;
import dev.evenkeel.data.expression.SortRange;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.Limits;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One alternative of a WHERE clause that names its partition keys.
///
/// @param sorts null for all sort keys
/// @param rest the terms that become a filter
/// @param listed whether an IN list supplies several keys
record Branch(
    List<SortRange> partitions,
    @Nullable List<SortRange> sorts,
    List<Condition> rest,
    boolean listed) {

  /// Multiplies out an OR that names the sort key, as AWS does. In `pk = ? AND (sk < ? OR sk > ?)`,
  /// each alternative becomes a branch with its own range.
  ///
  /// AWS cannot use a key for an alternative with two conditions on the sort key. It then scans the
  /// table, and does not check the type of the partition key.
  ///
  /// @return null if the statement needs a scan
  /// @throws ApiException a ValidationException if an alternative covers the others
  @Nullable List<Branch> divided(KeySchema keys) {
    KeySchema.@Nullable KeyAttribute sort = keys.sort();
    if (sort == null) {
      return List.of(this);
    }
    String key = sort.name();
    if (repeatsCondition(key)) {
      boolean hasKeys =
          partitions.stream().allMatch(each -> each.operand().type() == keys.partition().type());
      return hasKeys ? List.of(this) : null;
    }
    List<Condition> choices = sorts == null ? choices(key) : List.of();
    for (Condition choice : choices) {
      if (KeyTerms.any(choice).stream().noneMatch(each -> conditions(each, key).isEmpty())) {
        return dividedBy(choice, key);
      }
    }
    if (choices.size() > 1
        && alternatives(choices).flatMap(each -> conditions(each, key).stream()).distinct().count()
            > 1) {
      return null;
    }
    if (alternatives(choices).anyMatch(each -> !each.attributes().contains(key))) {
      throw StatementErrors.overlapping();
    }
    return List.of(this);
  }

  /// Whether the filter excludes or further restricts sort keys, so that the branch reads more keys
  /// than it can return.
  boolean filtersSortKey(String key) {
    return rest.stream()
        .anyMatch(term -> KeyTerms.excludes(term, key) || KeyTerms.ranges(term, key) != null);
  }

  private boolean repeatsCondition(String key) {
    return rest.stream()
            .flatMap(term -> conditions(term, key).stream())
            .anyMatch(each -> !each.equals(sorts))
        || alternatives(choices(key)).anyMatch(each -> conditions(each, key).size() > 1);
  }

  /// Returns the OR terms that have a condition on the sort key, and do not negate one.
  private List<Condition> choices(String key) {
    return rest.stream()
        .filter(Condition.Or.class::isInstance)
        .filter(
            term -> KeyTerms.any(term).stream().anyMatch(each -> !conditions(each, key).isEmpty()))
        .filter(term ->
            KeyTerms.any(term).stream()
                .flatMap(each -> KeyTerms.all(each).stream())
                .noneMatch(each -> KeyTerms.excludes(each, key)))
        .toList();
  }

  /// The choice stays a filter if it has more ranges than one IN list can hold.
  private List<Branch> dividedBy(Condition choice, String key) {
    Set<Branch> branches = new LinkedHashSet<>();
    for (Condition alternative : KeyTerms.any(choice)) {
      List<Condition> filter = new ArrayList<>(rest);
      filter.remove(choice);
      KeyTerms.all(alternative).stream()
          .filter(term -> KeyTerms.ranges(term, key) == null)
          .forEach(filter::add);
      for (SortRange range : conditions(alternative, key).getFirst()) {
        branches.add(new Branch(partitions, List.of(range), filter, listed));
      }
    }
    return branches.size() > Limits.IN_OPERANDS_MAX ? List.of(this) : List.copyOf(branches);
  }

  private static Stream<Condition> alternatives(List<Condition> choices) {
    return choices.stream().flatMap(choice -> KeyTerms.any(choice).stream());
  }

  /// Returns the distinct conditions on the key among the terms of a conjunction.
  private static List<List<SortRange>> conditions(Condition conjunction, String key) {
    return KeyTerms.all(conjunction).stream()
        .flatMap(term -> Stream.ofNullable(KeyTerms.ranges(term, key)))
        .distinct()
        .toList();
  }
}
