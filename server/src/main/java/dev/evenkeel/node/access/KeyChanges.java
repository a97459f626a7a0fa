package dev.evenkeel.node.access;

import dev.evenkeel.frontend.api.AuditLog;
import dev.evenkeel.frontend.api.Origin;
import dev.evenkeel.frontend.auth.AccessKey;
import dev.evenkeel.frontend.auth.AccessKeys;
import dev.evenkeel.frontend.auth.Issuer;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Records in the audit log which access keys have appeared or disappeared. Not thread-safe.
final class KeyChanges {
  private final AccessKeys keys;
  private final AuditLog audit;
  private List<AccessKey> known;

  KeyChanges(AccessKeys keys, AuditLog audit) {
    this.keys = keys;
    this.audit = audit;
    this.known = current();
  }

  void poll() {
    List<AccessKey> current = current();
    if (!current.equals(known)) {
      Map<String, List<String>> change = new TreeMap<>();
      change.put("Added", onlyIn(current, known));
      change.put("Removed", onlyIn(known, current));
      audit.change(Origin.LOCAL, "evenkeel:ReloadKeys", change, "", () -> {});
      known = current;
    }
  }

  private List<AccessKey> current() {
    return Stream.concat(keys.list().stream(), keys.clusterSecrets().stream())
        .sorted(Comparator.comparing(AccessKey::id))
        .toList();
  }

  private static List<String> onlyIn(List<AccessKey> these, List<AccessKey> others) {
    Set<AccessKey> excluded = new HashSet<>(others);
    return these.stream()
        .filter(key -> !excluded.contains(key))
        .map(key ->
            key.id()
                + " ("
                + (Issuer.isClusterSecret(key.id())
                    ? "secret for IAM keys"
                    : Objects.toString(key.grant(), "root"))
                + ")")
        .toList();
  }
}
