package dev.evenkeel.frontend.api.wire;

import dev.evenkeel.data.model.Limits;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;

/// A table name or ARN. The service model only limits it to 1–1024 characters. AWS applies the
/// naming rules at a later stage, to any value that is not an ARN.
final class TableNameShape extends Shape<String> {
  static final TableNameShape OF_TABLES = new TableNameShape(false);
  static final TableNameShape OF_ITEMS = new TableNameShape(true);

  private final boolean ofItems;

  private TableNameShape(boolean ofItems) {
    this.ofItems = ofItems;
  }

  @Override
  String read(JsonParser parser, boolean element) {
    return StringShape.text(parser);
  }

  @Override
  List<String> constraints() {
    List<String> constraints =
        Violations.lengthBetween(Limits.TABLE_NAME_CHARS_MIN, Limits.TABLE_NAME_CHARS_MAX);
    constraints.add(StringShape.patternConstraint());
    return constraints;
  }

  /// Table operations leave an empty name to the naming rules.
  @Override
  List<String> violated(String value) {
    return Violations.ofLength(value.length(), ofItems ? 1 : 0, Limits.TABLE_ARN_CHARS_MAX);
  }

  @Override
  void checkWithin(String value, Violations violations) {
    if (isName(value) || !violated(value).isEmpty()) {
      return;
    }
    if (!value.startsWith(TableArn.PREFIX)) {
      violations.add(value, List.of(Violation.NAMING_RULES));
      return;
    }
    @Nullable String constraint = ofItems ? TableArn.violated(value, violations.region()) : null;
    if (constraint != null) {
      violations.add(value, List.of(constraint));
    }
  }

  /// A batch does not report which segment of an ARN is invalid.
  @Override
  boolean checkKey(String key, Violations violations) {
    if (!violated(key).isEmpty()) {
      violations.addOfKey(key, violated(key));
      return false;
    }
    if (isName(key)) {
      return true;
    }
    boolean isArn = key.startsWith(TableArn.PREFIX);
    if (isArn && TableArn.violated(key, violations.region()) == null) {
      return true;
    }
    violations.addOfKeys(
        isArn
            ? List.of(
                "Valid resource name or resource arn must be given. Valid resource arn"
                    + TableArn.FORMAT)
            : constraints());
    return false;
  }

  /// Returns the naming rules that a name violates: first its length, then the pattern.
  ///
  /// @param length in the unit of the stage that checks it
  static List<String> violatedRules(String name, int length) {
    return StringShape.withPattern(
        Violations.ofLength(length, Limits.TABLE_NAME_CHARS_MIN, Limits.TABLE_NAME_CHARS_MAX),
        name);
  }

  static boolean isName(String value) {
    return StringShape.isName(value)
        && value.length() >= Limits.TABLE_NAME_CHARS_MIN
        && value.length() <= Limits.TABLE_NAME_CHARS_MAX;
  }
}
