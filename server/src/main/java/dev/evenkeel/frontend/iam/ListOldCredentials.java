package dev.evenkeel.frontend.iam;

import dev.evenkeel.cluster.catalogue.IamEntity;
import dev.evenkeel.cluster.catalogue.IamEntity.Kind;
import dev.evenkeel.frontend.api.admin.JsonOperation;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.frontend.auth.AccessKey;
import dev.evenkeel.frontend.auth.Issuer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// The admin operation that lists the credentials that depend on an old cluster secret.
///
/// @param pairings reads the ID of each pairing's cluster secret, by region
record ListOldCredentials(
    Entities entities, Issuer issuer, Supplier<Map<String, String>> pairings) {
  private static final Structure INPUT = Structure.of("ListOldCredentialsInput").build();

  JsonOperation operation() {
    return new JsonOperation("ListOldCredentials", INPUT, _ -> list());
  }

  private JsonOut list() {
    entities.store().refresh();
    List<String> old = issuer.old().stream().map(AccessKey::id).toList();
    JsonOut out = JsonOut.start().bool("rotating", !old.isEmpty()).array("accessKeys");
    for (IamEntity user : entities.view().all(Kind.USER)) {
      for (IamEntity.Key key : user.user().keys()) {
        if (key.isActive() && old.contains(key.issuer())) {
          out.object().string("user", user.name()).string("id", key.id()).end();
        }
      }
    }
    List<String> peers =
        pairings.get().entrySet().stream()
            .filter(each -> old.contains(each.getValue()))
            .map(Map.Entry::getKey)
            .sorted()
            .toList();
    return out.endArray()
        .strings("peers", peers)
        .string("sessionsUntil", old.isEmpty() ? "" : sessionsUntil());
  }

  /// Sessions are not stored, and a role's limit may have been lowered, so this assumes the longest
  /// duration.
  private String sessionsUntil() {
    Instant end = issuer.sessionsSwitchAt().plusSeconds(RoleOperations.SESSION_SECONDS_MAX);
    return entities.view().all(Kind.ROLE).isEmpty() || end.toEpochMilli() <= entities.nowMillis()
        ? ""
        : end.toString();
  }
}
