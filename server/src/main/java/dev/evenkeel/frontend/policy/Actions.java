package dev.evenkeel.frontend.policy;

import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The actions of DynamoDB and of the operator API, as listed in `actions.txt`.
public final class Actions {
  private static final Pattern LISTED_SERVICE = Pattern.compile("(?:dynamodb|evenkeel):[^*?]*");
  private static final Set<String> LISTED =
      PolicyResources.read("actions.txt")
          .toLowerCase(Locale.ROOT)
          .lines()
          .collect(Collectors.toCollection(TreeSet::new));

  private Actions() {}

  /// Whether no request can have this action. Patterns and other services' actions are not checked.
  public static boolean isUnknown(String action) {
    String lower = action.toLowerCase(Locale.ROOT);
    return LISTED_SERVICE.matcher(lower).matches() && !LISTED.contains(lower);
  }

  /// Explains an unknown action.
  public static String advice(String action) {
    return action
        + " is not an action"
        + (action.matches("(?i).*(Transact|Execute).*")
            ? "; name the action of each item or statement, such as PutItem or PartiQLSelect"
            : "");
  }
}
