package dev.evenkeel.frontend.api.schema;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.TableSettings;
import dev.evenkeel.frontend.api.Arns;
import dev.evenkeel.frontend.api.schema.TableShapes.Encryption;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.ValidationMessages;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Validates an SSESpecification. There is no KMS, so only a server without access keys accepts a
/// key of the customer, for the sake of tests.
///
/// @param requiresAccessKey false for a development server, which accepts any specification
/// @param gaps describes where items are stored in plain form; empty if they are not
public record EncryptionRules(BooleanSupplier requiresAccessKey, Supplier<String> gaps) {
  private static final String INVALID = "One or more parameter values were invalid: ";

  private static final int KEY_CHARS_MAX = 2_048;

  /// A table with a key reports that it is encrypted, so a request may add a key only if that is
  /// true. A table that has one keeps it through restores and replication.
  ///
  /// @param before the settings of the table or its source; null for a new table
  public void checkChange(@Nullable TableSettings before, TableSettings after) {
    boolean addsKey = after.keyed() && (before == null || !before.keyed());
    String plain = addsKey && requiresAccessKey.getAsBoolean() ? gaps.get() : "";
    if (!plain.isEmpty()) {
      throw ApiException.validation(
          "SSESpecification cannot be enabled, because "
              + plain
              + ". Set up encryption at rest on all nodes and routers, or omit SSESpecification");
    }
  }

  /// Returns the key for [TableSettings#withKey].
  public static @Nullable String requestedKey(
      Members request, Member<Members> parameter, Arns arns) {
    if (!request.has(parameter)) {
      return null;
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
    if (key == null || arns.isTableKey(key)) {
      return enabled ? "" : null;
    }
    if (!arns.acceptsAnyKey().getAsBoolean() || key.length() > KEY_CHARS_MAX) {
      throw ApiException.notSupported("KMSMasterKeyId in SSESpecification");
    }
    return arns.kmsKey(key);
  }

  /// @throws ApiException a ValidationException if the default key is requested and already in use
  public static TableSettings updated(TableSettings settings, @Nullable String key) {
    if (key == null && !settings.keyed()) {
      throw ApiException.validation(INVALID + "Table is already encrypted by default");
    }
    return settings.withKey(key);
  }
}
