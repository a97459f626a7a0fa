package dev.evenkeel.control.jobs;

import dev.evenkeel.cluster.catalogue.JobPaceStore;
import dev.evenkeel.control.membership.ClientTraffic;
import dev.evenkeel.platform.task.BackgroundScheduler;
import dev.evenkeel.platform.task.JobPace;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.replication.storagenode.StorageNode;

/// Describes this process and the operator's choice to the scheduler.
public record JobConditions(ClientTraffic traffic, LocalNodes nodes, JobPaceStore paces)
    implements BackgroundScheduler.Conditions {
  @Override
  public boolean isBusy() {
    return traffic.isBusy();
  }

  @Override
  public boolean isCongested() {
    return nodes.stream().anyMatch(StorageNode::isCongested);
  }

  @Override
  public JobPace pace() {
    return paces.cached();
  }
}
