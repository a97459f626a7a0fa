package dev.evenkeel.engine.rpc;

import dev.evenkeel.engine.rpc.ClusterIdentity.Stage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// The first message that two nodes exchange. Fields are only ever added, and unknown fields are
/// ignored.
///
/// @param cluster the sender's cluster when the connection was made
/// @param versionMax the highest cluster version that the sender supports
/// @param target the number of the node that the sender means to reach, or 0 if it does not know
public record Hello(Sender sender, ClusterIdentity cluster, int versionMax, int target) {
  /// The part of a hello that stays the same while a process runs.
  ///
  /// @param region the region name
  /// @param identity see [NodeIdentity]
  /// @param startCount the number of times this data directory has been started
  /// @param process a random number chosen at each start, which distinguishes processes running on
  ///   copies of one directory
  /// @param isRouter whether the process stores nothing
  /// @param earlier the values of `process` at the directory's previous starts, the latest first
  public record Sender(
      String region,
      long identity,
      long startCount,
      long process,
      boolean isRouter,
      List<Long> earlier) {
    public Sender(String region, long identity, long startCount, long process, boolean isRouter) {
      this(region, identity, startCount, process, isRouter, List.of());
    }

    /// Whether this directory is known not to have had an earlier start of its node. An old copy
    /// reaches any start count if it is started often enough.
    boolean hasMissed(Sender start) {
      long back = startCount - start.startCount;
      return back >= 1 && back <= earlier.size() && earlier.get((int) back - 1) != start.process;
    }

    int node() {
      return NodeIdentity.node(identity);
    }
  }

  public Hello {
    if (cluster.versionMin() < 1 || versionMax < cluster.versionMin()) {
      throw new IllegalArgumentException(
          "invalid version range: " + cluster.versionMin() + " to " + versionMax);
    }
  }

  int node() {
    return sender.node();
  }

  long identity() {
    return sender.identity;
  }

  void encode(MessageOutput out) {
    out.text(1, sender.region);
    out.fixed64(2, sender.identity);
    out.varint(3, sender.startCount);
    out.fixed64(4, sender.process);
    out.varint(5, cluster.versionMin());
    out.varint(6, versionMax);
    out.flag(8, sender.isRouter);
    out.varint(9, cluster.stage().number());
    out.text(10, cluster.id());
    out.varint(11, target);
    sender.earlier.forEach(process -> out.fixed64(12, process));
  }

  static Hello decode(MessageInput in) throws IOException {
    String region = "";
    long identity = 0;
    long startCount = 0;
    long process = 0;
    int versionMin = 0;
    int versionMax = 0;
    boolean isRouter = false;
    Stage stage = Stage.UNIDENTIFIED;
    String id = "";
    int target = 0;
    List<Long> earlier = new ArrayList<>();
    while (in.next()) {
      switch (in.field()) {
        case 1 -> region = in.text();
        case 2 -> identity = in.fixed64();
        case 3 -> startCount = in.varint();
        case 4 -> process = in.fixed64();
        case 5 -> versionMin = in.count();
        case 6 -> versionMax = in.count();
        case 8 -> isRouter = in.flag();
        case 9 -> stage = Stage.of(in.count());
        case 10 -> id = in.text();
        case 11 -> target = in.count();
        case 12 -> earlier.add(in.fixed64());
        default -> {}
      }
    }
    if (versionMin < 1 || versionMax < versionMin) {
      throw new IOException("invalid version range in hello: " + versionMin + " to " + versionMax);
    }
    return new Hello(
        new Sender(region, identity, startCount, process, isRouter, List.copyOf(earlier)),
        new ClusterIdentity(stage, id, versionMin),
        versionMax,
        target);
  }
}
