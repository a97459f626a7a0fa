package dev.evenkeel.frontend.policy;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// One statement of a policy.
///
/// @param label the `Sid`, or else the statement's position
/// @param principals null in a policy that is attached to a principal
/// @param actions lowercase patterns
record Statement(
    String label,
    boolean isDeny,
    @Nullable PrincipalSet principals,
    Selection<Glob> actions,
    Selection<Template> resources,
    List<Condition> conditions) {

  /// The patterns of an element such as `Action`, or of its negation `NotAction`.
  record Selection<T>(List<T> patterns, boolean isNegated) {}

  boolean coversAction(String action) {
    String lower = action.toLowerCase(Locale.ROOT);
    return actions.patterns.stream().anyMatch(each -> each.matches(lower)) != actions.isNegated;
  }

  boolean coversResource(Access access) {
    for (Template template : resources.patterns) {
      @Nullable Glob glob = template.glob(access.context());
      // A variable without a value must not widen an Allow.
      if (glob == null ? resources.isNegated && !isDeny : matches(glob, access)) {
        return !resources.isNegated;
      }
    }
    return resources.isNegated;
  }

  /// An import reads whatever its prefix has by then. A pattern that permits must therefore cover
  /// every possible object, and one that restricts need cover only one.
  private boolean matches(Glob glob, Access access) {
    String resource = access.resource();
    if (!access.isOfPrefix()) {
      return glob.matchesArn(resource);
    }
    String prefix = resource.substring(0, resource.length() - 1);
    return isDeny == resources.isNegated ? glob.matchesAllArns(prefix) : glob.matchesAnyArn(prefix);
  }

  /// Returns the first condition that does not hold, or null if all do.
  @Nullable Condition failedCondition(Context context) {
    for (Condition condition : conditions) {
      if (!condition.holds(context)) {
        return condition;
      }
    }
    return null;
  }
}
