package dev.evenkeel.frontend.api.schema;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.TableSettings;
import dev.evenkeel.frontend.api.Arns;
import dev.evenkeel.frontend.api.schema.TableShapes.Encryption;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.ValidationMessages;
import org.jspecify.annotations.Nullable;

/// Validates an SSESpecification. Only the default AWS owned key and the AWS managed KMS key are
/// accepted.
public final class EncryptionRules {
  private static final String INVALID = "One or more parameter values were invalid: ";

  private static final System.Logger LOGGER = System.getLogger(EncryptionRules.class.getName());

  private EncryptionRules() {}

  /// Whether the request specifies the AWS managed KMS key. If so, logs a warning, because the
  /// table will report encryption that Evenkeel does not perform.
  public static boolean requestsKmsKey(Members request, Member<Members> parameter, Arns arns) {
    if (!request.has(parameter)) {
      return false;
    }
    Members encryption = request.need(parameter);
    @Nullable String type = encryption.get(Encryption.TYPE);
    @Nullable String key = encryption.get(Encryption.KEY);
    if (key != null && key.isEmpty()) {
      throw ValidationMessages.ofConstraint(
          key,
          parameter.name() + "." + Encryption.KEY.name(),
          "Member must have length greater than or equal to 1");
    }
    boolean enabled = encryption.get(Encryption.ENABLED, type != null || key != null);
    if (!enabled && (type != null || key != null)) {
      throw ApiException.validation(
          INVALID
              + (type == null ? "KMSMasterKeyId" : "SSEType")
              + " can not be specified if Enabled is false");
    }
    if (type != null && !type.equals("KMS")) {
      throw ApiException.validation(INVALID + "SSEType " + type + " is not supported");
    }
    if (key != null && !arns.isTableKey(key)) {
      throw ApiException.notSupported("KMSMasterKeyId in SSESpecification");
    }
    if (enabled) {
      LOGGER.log(
          System.Logger.Level.WARNING,
          "a request enables "
              + parameter.name()
              + ", but Evenkeel does not encrypt data at rest: the table reports ENABLED while its"
              + " items, logs and backups are stored unencrypted; use an encrypted volume");
    }
    return enabled;
  }

  /// @throws ApiException a ValidationException if the default key is requested and already in use
  public static TableSettings updated(TableSettings settings, boolean usesKmsKey) {
    if (!usesKmsKey && !settings.keyed()) {
      throw ApiException.validation(INVALID + "Table is already encrypted by default");
    }
    return settings.withKeyed(usesKmsKey);
  }
}
