package dev.evenkeel.frontend.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.cluster.catalogue.IamEntity;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.TableArn;
import dev.evenkeel.frontend.api.wire.ValidationMessages;
import dev.evenkeel.frontend.policy.Principal;
import java.util.List;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Builds and validates the Amazon Resource Names (ARNs) of this region's tables. There is only one
/// account.
///
/// @param region the configured region name, such as `local`
/// @param acceptsAnyKey whether a table may name a KMS key that does not exist
public record Arns(String region, BooleanSupplier acceptsAnyKey) {
  public static final String TABLE_KEY_ALIAS = "alias/aws/dynamodb";

  static final String ACCOUNT = Principal.ACCOUNT;
  private static final String INVALID = "One or more parameter values were invalid: ";
  private static final String ARN = "arn:";
  private static final String TABLE = "table/";
  private static final Pattern DYNAMODB =
      Pattern.compile("arn:(aws[a-z-]*):dynamodb:([a-z0-9-]+):([0-9]{12}):(.*)");

  public Arns(String region) {
    this(region, () -> false);
  }

  /// Returns the ARN of the KMS key with this ID, alias or ARN. There is no KMS to resolve an
  /// alias, so its key's ID is derived from it.
  public String kmsKey(String key) {
    String arn =
        key.startsWith(ARN) ? key : of("kms", key.startsWith("alias/") ? key : "key/" + key);
    int alias = arn.indexOf(":alias/");
    return alias < 0
        ? arn
        : arn.substring(0, alias) + ":key/" + UUID.nameUUIDFromBytes(arn.getBytes(UTF_8));
  }

  public String table(String name) {
    return "arn:aws:dynamodb:" + region + ":" + ACCOUNT + ":" + TABLE + name;
  }

  /// Returns the ARN of the region's AWS managed KMS key for tables.
  public String tableKey() {
    return of("kms", "key/" + tableKeyId());
  }

  public String tableKeyId() {
    return UUID.nameUUIDFromBytes(("aws/dynamodb in " + region).getBytes(UTF_8)).toString();
  }

  /// Whether the value is the ID or the alias of [#tableKey], or the ARN of either.
  public boolean isTableKey(String key) {
    return List.of(tableKeyId(), tableKey(), TABLE_KEY_ALIAS, of("kms", TABLE_KEY_ALIAS))
        .contains(key);
  }

  /// Whether the value is the ARN of a DynamoDB resource in another region.
  public boolean isInOtherRegion(String nameOrArn) {
    Matcher arn = DYNAMODB.matcher(nameOrArn);
    return arn.matches() && !arn.group(2).equals(region);
  }

  /// Returns the ARN of a resource in a related service.
  public String of(String service, String resource) {
    return "arn:aws:" + service + ":" + region + ":" + ACCOUNT + ":" + resource;
  }

  public static String of(IamEntity entity) {
    return Principal.IAM + entity.kind().resourceType() + entity.path() + entity.name();
  }

  static boolean isArn(String nameOrArn) {
    return nameOrArn.startsWith(ARN);
  }

  /// Resolves a table name, or a table ARN in this region, to the table name.
  ///
  /// @throws ApiException an AccessDeniedException if the ARN belongs to another account, or a
  ///   ValidationException if it is otherwise invalid
  public String tableName(String nameOrArn) {
    if (!isArn(nameOrArn)) {
      return nameOrArn;
    }
    Matcher arn = DYNAMODB.matcher(nameOrArn);
    String name = arn.matches() ? nameIn(arn.group(4)) : "";
    if (name.isEmpty()) {
      throw notATable(nameOrArn);
    }
    if (!arn.group(2).equals(region)) {
      throw invalidSegment("AWS region", nameOrArn);
    }
    if (!arn.group(3).equals(ACCOUNT)) {
      throw ApiException.otherAccount();
    }
    return name;
  }

  private static ApiException notATable(String given) {
    @Nullable TableArn arn = TableArn.parse(given);
    if (arn != null && !arn.type().equals("table")) {
      return invalidSegment("resource type", given);
    }
    if (arn != null && arn.name().length() > Limits.TABLE_NAME_CHARS_MAX) {
      return ApiException.validation("Invalid TableArn: Invalid Table ARN");
    }
    return arn == null && DYNAMODB.matcher(given).matches() && given.contains(":" + TABLE)
        ? ValidationMessages.ofConstraint(given, "TableName", TableArn.MALFORMED)
        : ApiException.validation(
            "Invalid TableArn: Invalid ResourceArn provided as input " + given);
  }

  private static ApiException invalidSegment(String segment, String arn) {
    return ApiException.counted(List.of("Invalid " + segment + " in '" + arn + "'"));
  }

  /// A table, or one of its streams.
  ///
  /// @param table the table's name or ARN
  /// @param stream the stream's label, or null for the table itself
  public record TableOrStream(String table, @Nullable String stream) {
    private static final Pattern STREAM = Pattern.compile("(.*?)/stream/([^/]+)");

    /// Splits an ARN without validating it.
    static TableOrStream of(String arn) {
      Matcher parts = STREAM.matcher(arn);
      return parts.matches()
          ? new TableOrStream(parts.group(1), parts.group(2))
          : new TableOrStream(arn, null);
    }
  }

  /// Returns the target of a tag or policy request. These requests accept only an ARN.
  ///
  /// @throws ApiException a ValidationException if the value is not the ARN of a table or stream in
  ///   this region
  public TableOrStream resource(String given) {
    if (!isArn(given)) {
      throw ApiException.validation(ValidationMessages.NOT_AN_ARN + given);
    }
    Matcher arn = DYNAMODB.matcher(given);
    if (!arn.matches() || !arn.group(1).equals("aws") || !arn.group(2).equals(region)) {
      throw ApiException.validation(INVALID + "Invalid resource Arn: " + given);
    }
    if (!arn.group(3).equals(ACCOUNT)) {
      throw ApiException.validation(
          "This action is only supported by accounts that match the resource owner’s account.");
    }
    String resource = arn.group(4);
    TableOrStream parts = TableOrStream.of(resource);
    String name = nameIn(parts.table());
    if (name.isEmpty()) {
      throw ApiException.validation(
          (resource.contains("/index/")
                  ? INVALID
                      + "Invalid resource arn provided, only table or stream is accepted. Provided"
                      + " resource arn: "
                  : ValidationMessages.NOT_A_RESOURCE)
              + given);
    }
    return new TableOrStream(name, parts.stream());
  }

  /// Extracts the name from `table/<name>`. Returns an empty string for any other resource.
  private static String nameIn(String resource) {
    String name = resource.startsWith(TABLE) ? resource.substring(TABLE.length()) : "";
    return Shape.isTableName(name) ? name : "";
  }
}
