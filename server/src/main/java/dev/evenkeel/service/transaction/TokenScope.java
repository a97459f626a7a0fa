package dev.evenkeel.service.transaction;

import dev.evenkeel.cluster.message.TransactionAction;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/// What a repeated transaction must have in common with the first, beside its actions. As on AWS, a
/// token also covers the options that only affect the response.
///
/// The ledger of cluster version 6 has digests of the actions alone. During an upgrade, an SDK may
/// send its retry to a node of the other release, which must not report a mismatch for a
/// transaction that has committed. Such digests are therefore stored until the upgrade is
/// finalized, and match any options.
///
/// @param options the request's own options; `NONE` for an absent one
/// @param isStored whether new ledger entries include the scope
public record TokenScope(List<String> options, boolean isStored) {
  static final TokenScope NONE = new TokenScope(List.of(), false);

  /// Returns the digest for a new ledger entry.
  Bytes stored(Bytes digest, List<TransactionAction> actions) {
    return isStored ? mixedInto(digest, actions) : digest;
  }

  /// Whether a ledger entry belongs to a request with this scope and this digest of its actions.
  boolean matches(Bytes stored, Bytes digest, List<TransactionAction> actions) {
    return stored.equals(digest) || stored.equals(mixedInto(digest, actions));
  }

  private Bytes mixedInto(Bytes digest, List<TransactionAction> actions) {
    List<String> all = new ArrayList<>(options);
    actions.forEach(action -> all.add(action.returnsItem() ? "ALL_OLD" : "NONE"));
    long mix =
        UUID.nameUUIDFromBytes(all.toString().getBytes(StandardCharsets.UTF_8))
            .getMostSignificantBits();
    ByteBuffer bytes = ByteBuffer.wrap(digest.array().clone());
    return new Bytes(bytes.putLong(0, bytes.getLong(0) ^ mix).array());
  }
}
