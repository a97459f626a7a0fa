package dev.evenkeel.frontend.api.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.cluster.catalogue.Transfer;
import dev.evenkeel.cluster.catalogue.TransferState;
import dev.evenkeel.cluster.catalogue.TransferStore;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.backup.BackupOperations;
import dev.evenkeel.frontend.api.table.ResourceIds;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.ValidationMessages;
import dev.evenkeel.platform.environment.Bucket;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Validation and bookkeeping shared by the requests that start a transfer. Methods block.
///
/// @param archive null if the region has no archive
public record TransferRequests(
    TransferStore transfers,
    Bucket.Resolver buckets,
    BackupOperations.@Nullable Archive archive,
    ResourceIds ids) {
  static final Shape<String> BUCKET = Shape.string(0, 255);
  static final Shape<String> PREFIX = Shape.string(0, 1024);

  /// The pattern of a transfer's ID.
  static final String ID = "[0-9]{14}-[0-9a-f]{8}";

  private static final String BUCKET_PATTERN = "^[a-z0-9A-Z]+[\\.\\-\\w]*[a-z0-9A-Z]+$";

  /// Equivalent to the model's pattern, but without its backtracking.
  private static final Pattern BUCKET_NAME = Pattern.compile("[a-z0-9A-Z][.\\-\\w]*[a-z0-9A-Z]");

  /// The request is stored twice in one system item.
  private static final int REQUEST_BYTES_MAX = 100_000;

  private static final int EXPORTS_MAX = 300;
  private static final int IMPORTS_MAX = 50;

  /// Returns the bucket that a request names.
  ///
  /// @param path the member's path in validation errors
  Bucket bucket(String name, String path) {
    checkBucketName(name, path);
    @Nullable Bucket bucket = buckets.find(name);
    if (bucket == null) {
      throw ApiException.validation(
          "The bucket "
              + name
              + " is not allowed for exports and imports; start all nodes and routers with --buckets "
              + name);
    }
    return bucket;
  }

  /// @param path the member's path in validation errors
  static void checkBucketName(String name, String path) {
    if (!BUCKET_NAME.matcher(name).matches()) {
      throw mismatch(name, path, BUCKET_PATTERN);
    }
  }

  static void checkToken(@Nullable String token) {
    if (token != null && (token.isEmpty() || token.contains("$"))) {
      throw mismatch(token, "ClientToken", "^[^\\$]+$");
    }
  }

  private static ApiException mismatch(String value, String path, String pattern) {
    return ValidationMessages.ofConstraint(
        value, path, "Member must satisfy regular expression pattern: " + pattern);
  }

  static ApiException invalidNextToken(String token) {
    return ApiException.validation("Invalid Request: Provided nextToken is invalid: " + token);
  }

  static void rejectKms(@Nullable String algorithm, @Nullable String key) {
    if (key != null || "KMS".equals(algorithm)) {
      throw ApiException.validation(
          "S3SseAlgorithm KMS and S3SseKmsKeyId are not supported; set the bucket's default encryption instead");
    }
  }

  BackupOperations.Archive requireArchive() {
    if (archive == null) {
      throw ApiException.validation(
          "Exports and imports need an archive: start the region's nodes with --archive");
    }
    return archive;
  }

  /// Starts a transfer, unless an equal request with the same token already has.
  ///
  /// @param kind see [Transfer#kind]
  /// @param request everything that the client has specified
  /// @param start validates and adds the transfer
  Transfer startOnce(
      String kind, @Nullable String clientToken, String request, Function<Ticket, Transfer> start) {
    if (request.getBytes(UTF_8).length > REQUEST_BYTES_MAX) {
      throw ApiException.validation(
          "The request exceeds the limit of " + REQUEST_BYTES_MAX + " bytes");
    }
    long now = requireArchive().time().wallMillis();
    @Nullable String token = clientToken == null ? null : kind + "/" + digest(clientToken);
    @Nullable Transfer earlier = token == null ? null : transfers.startedBy(token, now);
    boolean isExport = kind.equals("export");
    if (earlier != null && earlier.fingerprint().equals(digest(request))) {
      return earlier;
    }
    if (earlier != null && kind.equals("bulk-put")) {
      throw ApiException.of(
          ApiException.Kind.IDEMPOTENT_PARAMETER_MISMATCH,
          "Specified idempotent token was already used with different request parameters within the idempotency window");
    }
    if (earlier != null) {
      throw ApiException.of(
          isExport ? ApiException.Kind.EXPORT_CONFLICT : ApiException.Kind.IMPORT_CONFLICT,
          (isExport ? "Export" : "Import")
              + " conflict: Duplicate request detected with conflicting parameters");
    }
    int max = isExport ? EXPORTS_MAX : IMPORTS_MAX;
    if (transfers.all().stream()
            .filter(each -> each.isRunning() && each.kind().equals(kind))
            .count()
        >= max) {
      throw ApiException.of(
          ApiException.Kind.LIMIT_EXCEEDED,
          "Subscriber limit exceeded: At most " + max + " " + kind + "s can run at a time");
    }
    return start.apply(new Ticket(ids.backup(now), token, digest(request), now));
  }

  /// The identity of a new transfer.
  record Ticket(String id, @Nullable String token, String fingerprint, long millis) {}

  /// Adds a transfer after the temporary backups that it needs.
  Transfer add(
      Ticket ticket, Table table, String request, Transfer.Spec spec, List<Backup> backups) {
    if (ticket.token != null && !transfers.reserve(ticket.token, ticket.id, ticket.millis)) {
      throw ApiException.internal("another request with this client token is in progress");
    }
    backups.forEach(requireArchive().backups()::add);
    TransferState.Stage first =
        spec instanceof Transfer.Export ? TransferState.Stage.START : TransferState.Stage.LIST;
    Transfer transfer =
        new Transfer(
            ticket.id,
            table.id(),
            table.arn(),
            table.identity().uuid(),
            request,
            ticket.fingerprint,
            spec,
            ticket.millis,
            TransferState.first(first));
    transfers.add(transfer);
    return transfer;
  }

  private static String digest(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString();
  }
}
