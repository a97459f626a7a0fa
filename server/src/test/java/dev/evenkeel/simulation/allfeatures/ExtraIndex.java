package dev.evenkeel.simulation.allfeatures;

import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.simulation.global.Site;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An index that the operator adds to the global table, or removes. All replicas share it.
final class ExtraIndex {
  private static final String DELETION =
      "{'TableName':'global','GlobalSecondaryIndexUpdates':[{'Delete':{'IndexName':'extra'}}]}";
  private static final String CREATION =
      """
      {'TableName':'global','AttributeDefinitions':[{'AttributeName':'g','AttributeType':'S'}],
       'GlobalSecondaryIndexUpdates':[{'Create':{'IndexName':'extra','Projection':{'ProjectionType':'ALL'},
       'KeySchema':[{'AttributeName':'g','KeyType':'HASH'}]}}]}
      """;

  private final Deployment all;

  /// What the last change has asked for, or null unless it was accepted.
  private @Nullable Boolean isWanted;

  private long changedAt;
  private boolean mayBeLost;

  ExtraIndex(Deployment all) {
    this.all = all;
  }

  void change(Cluster cluster) {
    boolean exists = existsIn(cluster);
    changedAt = all.now();
    mayBeLost = false;
    isWanted =
        cluster.change(Site.TABLE, "UpdateTable", exists ? DELETION : CREATION) ? !exists : null;
  }

  /// Notes that the operator has accepted the loss of a region's recent changes.
  void noteLoss() {
    mayBeLost = true;
  }

  void check() {
    boolean isKnown =
        isWanted != null
            && !all.exemptIf(
                mayBeLost, Exemption.LOST_INDEX_CHANGE, Site.TABLE, all.since(changedAt));
    all.eventually(() -> {
      List<Boolean> shown = all.clusters.stream().map(ExtraIndex::existsIn).distinct().toList();
      Guarantee.CONVERGENT.require(shown.size() == 1, "only some replicas have the extra index");
      Guarantee.DURABLE.require(
          !isKnown || shown.contains(isWanted), "a change of an index is lost");
    });
  }

  private static boolean existsIn(Cluster cluster) {
    return cluster.calls.ok("DescribeTable", Site.NAMED).body().contains("\"extra\"");
  }
}
