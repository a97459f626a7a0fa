package dev.evenkeel.control.fleet;

import dev.evenkeel.cluster.catalogue.IamEntity;
import dev.evenkeel.cluster.catalogue.IamStore;
import dev.evenkeel.cluster.catalogue.RegionId;
import dev.evenkeel.cluster.catalogue.RemovedKeys;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.cluster.catalogue.SystemTableSnapshot;
import dev.evenkeel.cluster.message.Roster;
import dev.evenkeel.control.membership.NodeRegistry;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.engine.rpc.ClusterId;
import dev.evenkeel.frontend.auth.Issuer;
import dev.evenkeel.frontend.auth.KeyEscrow;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Restores the access keys of a lost cluster, and names those that will not work. Methods block.
///
/// @param isRouter whether this process is a router, whose keys the nodes do not accept
public record RestoredKeys(KeyEscrow escrow, Issuer issuer, boolean isRouter) {
  private static final int NAMED_MAX = 100;

  /// Returns the clauses for the summary of the restore.
  ///
  /// @param lost the latest state of the lost cluster
  /// @param masterKey the content of a lost node's `master.key`, or empty
  String restore(SystemTableSnapshot lost, byte[] masterKey, boolean isDryRun) throws IOException {
    Map<String, Long> removals = new TreeMap<>(new RemovedKeys(lost).all());
    boolean hadKeys = removals.remove(RemovedKeys.ANY_KEY) != null;
    if (isRouter && masterKey.length > 0) {
      throw ApiException.validation(
          "A router cannot use --master-key; pass a storage node's --endpoint");
    }
    KeyEscrow.Found found =
        escrow.find(
            region(lost),
            NodeRegistry.in(lost).getOrElse(Roster.NONE).removed(),
            removals,
            masterKey);
    List<String> added = found.added();
    if (isRouter && !added.isEmpty()) {
      return "; warning: a router cannot restore the access keys, so repeat the command with a storage node's --endpoint";
    }
    if (!isDryRun && !added.isEmpty()) {
      found.restore();
      issuer.announce();
    }
    if (!isDryRun && !isRouter && found.keepClosed(hadKeys)) {
      issuer.announce();
    }
    long count = added.stream().filter(id -> !Issuer.isClusterSecret(id)).count();
    return (count == 0 ? "" : "; access keys: " + count)
        + warning(lostKeys(lost, found))
        + (hadKeys && !found.hasIds() && count == 0 && masterKey.length == 0
            ? "; the archive does not list the keys from 'evenkeel keys add', which only a lost node's --master-key restores"
            : "");
  }

  /// Returns a cluster's region ID, which all its timelines share.
  public static String region(SystemTable system) {
    return ClusterId.parse(RegionId.in(system).getOrElse("")).region();
  }

  private static List<String> lostKeys(SystemTableSnapshot lost, KeyEscrow.Found found) {
    List<String> names = new ArrayList<>(found.lost());
    for (IamEntity entity : IamStore.entities(lost)) {
      if (entity.details() instanceof IamEntity.User(var keys)) {
        keys.stream()
            .filter(key -> key.isActive() && found.isLost(key.issuer()))
            .forEach(key -> names.add(key.id() + " (user " + entity.name() + ")"));
      }
    }
    return names;
  }

  private static String warning(List<String> lost) {
    return lost.isEmpty()
        ? ""
        : "; warning: these access keys will not work: "
            + lost.stream().limit(NAMED_MAX).collect(Collectors.joining(", "))
            + (lost.size() > NAMED_MAX ? " and " + (lost.size() - NAMED_MAX) + " more" : "")
            + ". Replace them, or run 'evenkeel restore tables --master-key FILE' with a lost node's keys/master.key";
  }
}
