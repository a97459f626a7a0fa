package dev.evenkeel.frontend.api.wire;

import dev.evenkeel.data.model.ServiceArn;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The segments of an ARN that a request gives in place of a table name.
public record TableArn(
    String partition, String vendor, String region, String account, String type, String name) {
  static final String PREFIX = "arn:";

  /// The end of the messages that describe a table's ARN.
  static final String FORMAT =
      " format is 'arn:<awsPartition>:<vendor>:<region>:<subscriber>:resourceType/resourceName', where Resource name must have length less than or equal to 255, Resource name must have length greater than or equal to 3, Resource name must satisfy regular expression pattern: "
          + StringShape.NAME_PATTERN;

  /// The constraint that an ARN violates if it has too few or too many segments.
  public static final String MALFORMED = "Valid ARN" + FORMAT;

  private static final Pattern SEGMENTS =
      Pattern.compile("arn:([^:]+):([^:]+):([^:]+):([^:]*):([^/]+)/([^/]+)");
  private static final Pattern ACCOUNT = Pattern.compile("[0-9]{12}");

  /// Returns null for a table name, and for an ARN with too few or too many segments.
  public static @Nullable TableArn parse(String value) {
    if (!value.startsWith(PREFIX)) {
      return null;
    }
    Matcher arn = SEGMENTS.matcher(value);
    return arn.matches()
        ? new TableArn(
            arn.group(1), arn.group(2), arn.group(3), arn.group(4), arn.group(5), arn.group(6))
        : null;
  }

  /// Returns the account that owns the table with this name or ARN.
  public static String account(String nameOrArn) {
    @Nullable TableArn arn = parse(nameOrArn);
    return arn == null ? ServiceArn.ACCOUNT : arn.account;
  }

  /// Returns the constraint that the first invalid segment violates, or null if all are valid.
  ///
  /// @param ownRegion the region that the ARN must name, or an empty string for any
  static @Nullable String violated(String value, String ownRegion) {
    @Nullable TableArn arn = parse(value);
    return arn == null ? MALFORMED : arn.violated(ownRegion);
  }

  private @Nullable String violated(String ownRegion) {
    if (!partition.equals("aws")) {
      return "Invalid AWS partition";
    }
    if (!vendor.equals("dynamodb")) {
      return "Invalid vendor code";
    }
    if (!ownRegion.isEmpty() && !region.equals(ownRegion)) {
      return "Invalid AWS region";
    }
    if (!ACCOUNT.matcher(account).matches()) {
      return "Invalid subscriber ID";
    }
    if (!type.equals("table")) {
      return "Invalid resource type";
    }
    List<String> ofName = TableNameShape.violatedRules(name, name.length());
    return ofName.isEmpty() ? null : ofName.getFirst().replaceFirst("Member", "Table name of ARN");
  }
}
