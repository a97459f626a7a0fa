package dev.evenkeel.data.model;

import dev.evenkeel.platform.memory.MemoryShortage;
import dev.evenkeel.platform.telemetry.ExpectedException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// An error returned to an API client: either a client error or a rejection by the service.
///
/// This is the only class that defines AWS's error names and status codes. Messages match AWS's
/// exactly wherever AWS has an equivalent. The exception has no stack trace, because it is a normal
/// response rather than a fault.
///
/// Source: [Error
/// handling](https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/Programming.Errors.html)
public final class ApiException extends ExpectedException {
  private static final long serialVersionUID = 1L;
  private static final String SERVICE = "com.amazonaws.dynamodb.v20120810#";
  private static final String CORAL_SERVICE = "com.amazon.coral.service#";
  private static final String CORAL_VALIDATE = "com.amazon.coral.validate#";

  private final Kind kind;
  private final transient Map<String, Object> members;

  /// Whether the message is final and must not be given a prefix.
  private final boolean complete;

  /// The errors that this server returns, each with its `__type` prefix and HTTP status.
  public enum Kind {
    VALIDATION("ValidationException", CORAL_VALIDATE, 400),
    SERIALIZATION("SerializationException", CORAL_SERVICE, 400),
    UNKNOWN_OPERATION("UnknownOperationException", CORAL_SERVICE, 400),
    ACCESS_DENIED("AccessDeniedException", CORAL_SERVICE, 400),
    MISSING_AUTHENTICATION_TOKEN("MissingAuthenticationTokenException", CORAL_SERVICE, 400),
    INCOMPLETE_SIGNATURE("IncompleteSignatureException", CORAL_SERVICE, 400),
    INVALID_SIGNATURE("InvalidSignatureException", CORAL_SERVICE, 400),
    UNRECOGNIZED_CLIENT("UnrecognizedClientException", CORAL_SERVICE, 400),
    EXPIRED_TOKEN("ExpiredTokenException", CORAL_SERVICE, 400),
    SERVICE_UNAVAILABLE("ServiceUnavailable", CORAL_SERVICE, 503),
    REQUEST_TOO_LARGE("RequestEntityTooLarge", CORAL_SERVICE, 413),
    INTERNAL("InternalServerError", SERVICE, 500),
    CONDITIONAL_CHECK_FAILED("ConditionalCheckFailedException", SERVICE, 400),
    DUPLICATE_ITEM("DuplicateItemException", SERVICE, 400),
    RESOURCE_NOT_FOUND("ResourceNotFoundException", SERVICE, 400),
    RESOURCE_IN_USE("ResourceInUseException", SERVICE, 400),
    CONTINUOUS_BACKUPS_UNAVAILABLE("ContinuousBackupsUnavailableException", SERVICE, 400),
    TABLE_NOT_FOUND("TableNotFoundException", SERVICE, 400),
    GLOBAL_TABLE_NOT_FOUND("GlobalTableNotFoundException", SERVICE, 400),
    TABLE_IN_USE("TableInUseException", SERVICE, 400),
    TABLE_ALREADY_EXISTS("TableAlreadyExistsException", SERVICE, 400),
    BACKUP_NOT_FOUND("BackupNotFoundException", SERVICE, 400),
    POINT_IN_TIME_RECOVERY_UNAVAILABLE("PointInTimeRecoveryUnavailableException", SERVICE, 400),
    INVALID_RESTORE_TIME("InvalidRestoreTimeException", SERVICE, 400),
    BACKUP_IN_USE("BackupInUseException", SERVICE, 400),
    INVALID_EXPORT_TIME("InvalidExportTimeException", SERVICE, 400),
    EXPORT_CONFLICT("ExportConflictException", SERVICE, 400),
    IMPORT_CONFLICT("ImportConflictException", SERVICE, 400),
    EXPORT_NOT_FOUND("ExportNotFoundException", SERVICE, 400),
    IMPORT_NOT_FOUND("ImportNotFoundException", SERVICE, 400),
    POLICY_NOT_FOUND("PolicyNotFoundException", SERVICE, 400),
    LIMIT_EXCEEDED("LimitExceededException", SERVICE, 400),
    EXPIRED_ITERATOR("ExpiredIteratorException", SERVICE, 400),
    TRIMMED_DATA_ACCESS("TrimmedDataAccessException", SERVICE, 400),
    ITEM_COLLECTION_SIZE_LIMIT_EXCEEDED("ItemCollectionSizeLimitExceededException", SERVICE, 400),
    TRANSACTION_CANCELED("TransactionCanceledException", SERVICE, 400),
    TRANSACTION_CONFLICT("TransactionConflictException", SERVICE, 400),
    TRANSACTION_IN_PROGRESS("TransactionInProgressException", SERVICE, 400),
    IDEMPOTENT_PARAMETER_MISMATCH("IdempotentParameterMismatchException", SERVICE, 400),
    PROVISIONED_THROUGHPUT_EXCEEDED("ProvisionedThroughputExceededException", SERVICE, 400),
    REQUEST_LIMIT_EXCEEDED("RequestLimitExceeded", SERVICE, 400),
    THROTTLING("ThrottlingException", CORAL_SERVICE, 400),

    // Application Auto Scaling errors, whose names have no prefix.
    OBJECT_NOT_FOUND("ObjectNotFoundException", "", 400),
    INVALID_NEXT_TOKEN("InvalidNextTokenException", "", 400),
    TOO_MANY_TAGS("TooManyTagsException", "", 400),
    /// The table or index to be scaled does not exist.
    SCALED_NOT_FOUND("ValidationException", "", 400),
    // IAM and STS errors.
    NO_SUCH_ENTITY("NoSuchEntity", "", 404),
    ENTITY_ALREADY_EXISTS("EntityAlreadyExists", "", 409),
    DELETE_CONFLICT("DeleteConflict", "", 409),
    IAM_LIMIT_EXCEEDED("LimitExceeded", "", 409),
    MALFORMED_POLICY_DOCUMENT("MalformedPolicyDocument", "", 400),
    INVALID_IDENTITY_TOKEN("InvalidIdentityToken", "", 400),
    IDP_COMMUNICATION_ERROR("IDPCommunicationError", "", 400),
    PACKED_POLICY_TOO_LARGE("PackedPolicyTooLarge", "", 400),
    // A KMS error.
    KEY_NOT_FOUND("NotFoundException", "", 400),
    // Lambda errors.
    INVALID_PARAMETER_VALUE("InvalidParameterValueException", "", 400),
    MAPPING_NOT_FOUND("ResourceNotFoundException", "", 404),
    RESOURCE_CONFLICT("ResourceConflictException", "", 409);

    private final String shape;
    private final String prefix;
    private final int status;

    Kind(String shape, String prefix, int status) {
      this.shape = shape;
      this.prefix = prefix;
      this.status = status;
    }

    /// Returns the error name without its prefix, as used in metrics and logs.
    public String shape() {
      return shape;
    }

    /// Returns the value of `__type`.
    public String type() {
      return prefix + shape;
    }

    /// Returns the HTTP status code.
    public int status() {
      return status;
    }
  }

  private ApiException(
      Kind kind, @Nullable String message, Map<String, Object> members, boolean complete) {
    super(message);
    this.kind = kind;
    this.members = members;
    this.complete = complete;
  }

  public static ApiException of(Kind kind, @Nullable String message) {
    return new ApiException(kind, message, Map.of(), false);
  }

  /// Creates an error with additional body members, keyed by their wire names. Each value is a
  /// `BinaryItem`, `List`, `Map` or `String`.
  public static ApiException with(
      Kind kind, @Nullable String message, Map<String, Object> members) {
    return new ApiException(kind, message, members, false);
  }

  public static ApiException validation(String message) {
    return of(Kind.VALIDATION, message);
  }

  /// Creates a ValidationException whose message every operation returns verbatim.
  public static ApiException complete(String message) {
    return new ApiException(Kind.VALIDATION, message, Map.of(), true);
  }

  /// Creates a ValidationException that counts and lists errors: `2 validation errors detected: …;
  /// …`.
  public static ApiException counted(List<String> problems) {
    String errors = problems.size() == 1 ? " validation error" : " validation errors";
    return complete(problems.size() + errors + " detected: " + String.join("; ", problems));
  }

  /// Prefixes a validation error with `1 validation error detected:`, unless its message is final.
  public ApiException counted() {
    return complete || kind != Kind.VALIDATION
        ? this
        : counted(List.of(Objects.requireNonNullElse(getMessage(), "")));
  }

  /// Creates the error for an API feature that is not implemented yet. Such features are rejected,
  /// never ignored.
  public static ApiException notSupported(String feature) {
    return validation(feature + " is not supported by this version of Evenkeel");
  }

  public static ApiException serialization(String message) {
    return of(Kind.SERIALIZATION, message);
  }

  /// Creates the error for a table of another account.
  public static ApiException otherAccount() {
    return of(Kind.ACCESS_DENIED, "Access is denied");
  }

  public static ApiException resourceNotFound() {
    return of(Kind.RESOURCE_NOT_FOUND, "Requested resource not found");
  }

  /// Creates the error for a value that is nested deeper than an item allows.
  public static ApiException nestedTooDeeply() {
    return validation(
        "Nesting Levels have exceeded supported limits: Attributes in the item have nested levels"
            + " beyond supported limit");
  }

  /// Creates the error for a name that exceeds [Limits#ATTRIBUTE_NAME_BYTES_MAX].
  public static ApiException attributeNameTooLarge() {
    return validation(
        "Attribute name is too large, must be less than "
            + (Limits.ATTRIBUTE_NAME_BYTES_MAX + 1)
            + " bytes");
  }

  public static ApiException emptyAttributeName() {
    return validation("Empty attribute name");
  }

  /// Creates the error for an update that would exceed the item size limit.
  public static ApiException updateTooLarge() {
    return validation("Item size to update has exceeded the maximum allowed size");
  }

  /// Creates the error for an item that exceeds only [Limits#STORED_BYTES_PER_BYTE].
  public static ApiException storedItemTooLarge() {
    return validation(
        "Item size has exceeded the maximum allowed size: with its numbers written out in full,"
            + " an item can have at most 1,200 KB");
  }

  /// Creates the error for a change whose old and new item do not fit into one log record.
  public static ApiException imagesTooLarge() {
    return validation(
        "Item size has exceeded the maximum allowed size: with their numbers written out in full,"
            + " the old and the new item exceed 4 MB; delete the item first");
  }

  /// Creates the error for a transaction whose items exceed [Limits#TRANSACTION_BYTES_MAX] in
  /// total.
  public static ApiException transactionTooLarge(long bytes) {
    return validation("Transaction payload size cannot exceed 4MB. Payload Size: " + bytes);
  }

  /// Creates the error for a transaction that would return more than
  /// [Limits#TRANSACTION_BYTES_MAX].
  public static ApiException responseTooLarge() {
    return validation("Payload in response is too large.");
  }

  /// Creates the error for a partition that is throttling requests. A caller that knows the table
  /// supplies the client-facing message.
  public static ApiException busyPartition() {
    return of(Kind.THROTTLING, null);
  }

  /// Whether this error was created by [#busyPartition].
  public boolean isBusyPartition() {
    return kind == Kind.THROTTLING && getMessage() == null;
  }

  public static ApiException of(MemoryShortage shortage) {
    return of(Kind.SERVICE_UNAVAILABLE, shortage.getMessage());
  }

  public static ApiException internal(String message) {
    return of(Kind.INTERNAL, message);
  }

  /// Whether a valid request was throttled.
  public boolean isThrottle() {
    return switch (kind) {
      case PROVISIONED_THROUGHPUT_EXCEEDED, THROTTLING, REQUEST_LIMIT_EXCEEDED -> true;
      default -> false;
    };
  }

  /// Whether the message is final, so that [#counted] leaves it unchanged.
  public boolean isComplete() {
    return complete;
  }

  public Kind kind() {
    return kind;
  }

  /// Returns the members of the error body other than `__type` and `message`.
  public Map<String, Object> members() {
    return members;
  }

  /// Returns the constraint message for an enum, listing its values in declaration order.
  public static String enumConstraint(List<String> values) {
    return "Member must satisfy enum value set: [" + String.join(", ", values) + "]";
  }
}
