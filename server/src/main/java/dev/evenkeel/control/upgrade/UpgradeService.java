package dev.evenkeel.control.upgrade;

import dev.evenkeel.cluster.catalogue.ClusterVersion;
import dev.evenkeel.cluster.catalogue.ClusterVersion.State;
import dev.evenkeel.cluster.message.MessageHandler;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.cluster.message.UpgradeMessage;
import dev.evenkeel.control.membership.NodeRegistry;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.engine.rpc.Affiliation;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.frontend.api.admin.Upgrades;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.task.BackgroundTask;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.rocksdb.Status;

/// Follows the cluster version in this process, and carries out finalizations.
public final class UpgradeService implements Upgrades, MessageHandler<UpgradeMessage> {
  private static final System.Logger LOGGER = System.getLogger(UpgradeService.class.getName());
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final String FINALIZE = "run 'evenkeel upgrade finalize'";

  private final Tasks tasks;
  private final RegionView region;
  private final NodeRegistry nodeRegistry;
  private final ClusterVersion version;
  private final Affiliation affiliation;
  private final BackgroundTask task = BackgroundTask.onDemand("version-watch", this::runOnce);

  public UpgradeService(
      Tasks tasks,
      RegionView region,
      NodeRegistry nodeRegistry,
      ClusterVersion version,
      Affiliation affiliation) {
    this.tasks = tasks;
    this.region = region;
    this.nodeRegistry = nodeRegistry;
    this.version = version;
    this.affiliation = affiliation;
  }

  /// Returns the task that polls the version for as long as it can still rise.
  public BackgroundTask task() {
    return task;
  }

  private void runOnce() throws IOException {
    State state = prepare();
    if (state.current() < state.target() && region.isSystemLeader()) {
      state = complete(state, survey());
    }
    if (state.current() < affiliation.versionMax()) {
      task.wakeAfter(POLL_INTERVAL);
    }
  }

  /// Reads the version, and durably excludes the releases that do not support its target.
  private State prepare() throws IOException {
    State state = version.refresh();
    affiliation.require(Math.min(state.target(), affiliation.versionMax()));
    affiliation.save();
    return state;
  }

  /// Raises the version to its target if every storage node has prepared for it.
  private State complete(State state, VersionSurvey survey) {
    if (survey.required() < state.target()) {
      return state;
    }
    State raised = version.raise(State.at(state.target()));
    LOGGER.log(System.Logger.Level.INFO, "the cluster version is now " + raised.current());
    return raised;
  }

  @Override
  public void onRequest(long from, UpgradeMessage request, Consumer<NodeMessage> respond) {
    tasks.fork(
        "versions",
        () -> {
          try {
            respond.accept(versions());
          } catch (ApiException e) {
            respond.accept(new PlacementMessage.Declined(String.valueOf(e.getMessage())));
          }
        });
  }

  private UpgradeMessage.Versions versions() {
    int required;
    try {
      required = Math.min(prepare().target(), affiliation.versionMax());
    } catch (IOException e) {
      throw ApiException.internal("the data directory cannot be marked: " + e.getMessage());
    }
    List<UpgradeMessage.Peer> peers = new ArrayList<>();
    for (long peer : new TreeSet<>(region.connected())) {
      peers.add(
          new UpgradeMessage.Peer(
              NodeIdentity.node(peer),
              region.peers().status(peer).report().zone(),
              region.localNodes().messenger().versionMax(peer)));
    }
    return new UpgradeMessage.Versions(required, peers);
  }

  private VersionSurvey survey() {
    nodeRegistry.refresh();
    return VersionSurvey.take(region, versions());
  }

  @Override
  public Status status() {
    VersionSurvey survey = survey();
    State state = version.refresh();
    int newest = Math.max(survey.newestVersion(), affiliation.versionMax());
    boolean mayRollBack = state.target() == state.current() && state.current() < newest;
    String obstacles = survey.obstacles(newest);
    String message;
    if (mayRollBack) {
      message =
          "A rollback to the previous release is possible. To raise the cluster version to "
              + newest
              + (obstacles.isEmpty()
                  ? ", " + FINALIZE + "."
                  : ", all processes must run the new release: " + obstacles + ".");
    } else if (state.current() < state.target()) {
      message = "A rollback is no longer possible. " + unfinished(state, survey) + ".";
    } else {
      message = "No upgrade is in progress. Earlier releases can no longer run in this cluster.";
    }
    return new Status(
        affiliation.identity().id(), state.current(), newest, mayRollBack, survey.nodes(), message);
  }

  @Override
  public String finalizeUpgrade(boolean isDryRun) {
    int target = affiliation.versionMax();
    int current = version.refresh().current();
    if (current >= target) {
      return "the cluster version is already " + current;
    }
    String obstacles = survey().obstacles(target);
    if (!obstacles.isEmpty()) {
      throw ApiException.validation(
          "The cluster version cannot be raised to " + target + ": " + obstacles);
    }
    if (!isDryRun) {
      State started = version.raise(new State(current, target));
      VersionSurvey survey = survey();
      if (complete(started, survey).current() < target) {
        throw ApiException.validation(unfinished(started, survey));
      }
    }
    return "the cluster version "
        + (isDryRun ? "rises" : "was raised")
        + " from "
        + current
        + " to "
        + target
        + "; earlier releases can no longer run in this cluster";
  }

  private static String unfinished(State state, VersionSurvey survey) {
    String obstacles = survey.obstacles(state.target());
    return "Finalization has started, and completes automatically once all nodes are up and support version "
        + state.target()
        + (obstacles.isEmpty() ? "" : ": " + obstacles);
  }
}
