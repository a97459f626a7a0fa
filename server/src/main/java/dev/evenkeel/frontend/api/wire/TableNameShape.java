package dev.evenkeel.frontend.api.wire;

import dev.evenkeel.data.model.Limits;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JsonParser;

/// A table name or ARN. The service model only limits it to 1–1024 characters. AWS additionally
/// applies the naming rules to any value that is not an ARN.
///
/// Table operations measure the length in UTF-16 units. Item operations measure it in code points,
/// and check for an empty name first.
final class TableNameShape extends Shape<String> {
  static final TableNameShape OF_TABLES = new TableNameShape(false);
  static final TableNameShape OF_ITEMS = new TableNameShape(true);
  private static final String ARN_PREFIX = "arn:";
  private static final Pattern ARN = Pattern.compile("arn:[^:]+:[^:]+:([^:]+):[^:]+:([^/]+)/(.*)");
  private static final String ARN_FORM =
      "Valid ARN format is 'arn:<awsPartition>:<vendor>:<region>:<subscriber>:resourceType/resourceName', where Resource name must have length less than or equal to 255, Resource name must have length greater than or equal to 3, Resource name must satisfy regular expression pattern: "
          + StringShape.NAME_PATTERN;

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

  @Override
  List<String> violated(String value) {
    if (value.startsWith(ARN_PREFIX) || (ofItems && value.isEmpty())) {
      return Violations.ofLength(value.length(), 1, Limits.TABLE_ARN_CHARS_MAX);
    }
    int length = ofItems ? value.codePointCount(0, value.length()) : value.length();
    return StringShape.withPattern(
        Violations.ofLength(length, Limits.TABLE_NAME_CHARS_MIN, Limits.TABLE_NAME_CHARS_MAX),
        value);
  }

  @Override
  void checkWithin(String value, Violations violations) {
    if (!ofItems || !value.startsWith(ARN_PREFIX) || value.length() > Limits.TABLE_ARN_CHARS_MAX) {
      return;
    }
    Matcher arn = ARN.matcher(value);
    if (!arn.matches() || !isName(arn.group(3))) {
      violations.add(value, List.of(ARN_FORM));
    } else if (!arn.group(2).equals("table")) {
      violations.add(value, List.of("Invalid resource type"));
    } else if (violations.isOtherRegion(arn.group(1))) {
      violations.add(value, List.of("Invalid AWS region"));
    }
  }

  static boolean isName(String value) {
    return StringShape.isName(value)
        && value.length() >= Limits.TABLE_NAME_CHARS_MIN
        && value.length() <= Limits.TABLE_NAME_CHARS_MAX;
  }
}
