package dev.evenkeel.simulation;

import dev.evenkeel.data.admin.ForkNotice;
import dev.evenkeel.engine.rpc.ClusterIdentity;
import dev.evenkeel.simulation.control.Calls;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A copy of the data directories of all processes of a stopped region.
public final class RegionCopy {

  private final SortedMap<Integer, Directory> directories = new TreeMap<>();
  private final Map<Integer, String> fingerprints = new TreeMap<>();

  /// One process's directory and configuration.
  record Directory(
      SimulatedDisk disk,
      List<Map.Entry<byte[], byte[]>> store,
      ClusterIdentity cluster,
      @Nullable Membership membership) {}

  public RegionCopy(ZonedRegion region) {
    for (ZonedNode node : region.nodes()) {
      directories.put(node.number(), node.copyDirectory());
      fingerprints.put(node.number(), node.fingerprint);
    }
  }

  /// Replaces the directories of a stopped region, and starts it. Processes that have joined since
  /// the copy was made are removed. To start a clone, pass a [ZonedRegion#namesake].
  public void startIn(ZonedRegion region) {
    List.copyOf(region.nodes()).stream()
        .filter(node -> !directories.containsKey(node.number()))
        .forEach(region::remove);
    directories.forEach((number, directory) -> region.machineFor(number).putBack(directory));
    region.nodes().forEach(node -> node.resume(false));
  }

  /// Like [#startIn], for a snapshot of whole disks. Their files do not show that they are copies.
  public void startAsSnapshotIn(ZonedRegion region) {
    startIn(region);
    region.nodes().forEach(node -> node.fingerprint = fingerprints.getOrDefault(node.number(), ""));
  }

  /// Starts the copy, and lets it continue as the operator would.
  public void forkIn(Calls calls, ForkNotice.Way way) {
    startIn(calls.region);
    SimulatedFork.run(calls, way);
  }
}
