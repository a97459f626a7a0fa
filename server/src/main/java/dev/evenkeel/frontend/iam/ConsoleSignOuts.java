package dev.evenkeel.frontend.iam;

import dev.evenkeel.cluster.catalogue.SignOuts;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.auth.Sessions;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/// Revokes console sessions in every process, through the catalogue. A session that cannot be
/// recorded there is still rejected by this process.
final class ConsoleSignOuts implements Sessions.Revocations {
  private final Entities entities;

  /// By access key ID.
  private final Map<String, SignOuts> unrecorded = new ConcurrentHashMap<>();

  ConsoleSignOuts(Entities entities) {
    this.entities = entities;
  }

  @Override
  public boolean contains(String keyId, long expiry) {
    return entities.view().signOuts(keyId).contains(expiry)
        || unrecorded.getOrDefault(keyId, SignOuts.NONE).contains(expiry);
  }

  @Override
  public void add(String keyId, long expiry) {
    try {
      entities.store().signOut(keyId, expiry, entities.nowMillis() / 1_000);
    } catch (ApiException e) {
      unrecorded.compute(
          keyId, (_, all) -> Objects.requireNonNullElse(all, SignOuts.NONE).plus(expiry));
      throw e;
    }
  }
}
