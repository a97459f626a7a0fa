package dev.evenkeel.engine.rpc;

import java.io.IOException;

/// The first message that two nodes exchange. Fields are only ever added, and unknown fields are
/// ignored.
///
/// @param region the region ID; nodes from other regions are rejected
/// @param identity see [NodeIdentity]
/// @param startCount the number of times this data directory has been started
/// @param process a random number chosen at each start, which distinguishes processes running on
///   copies of one directory
/// @param versionMin the oldest supported protocol version
/// @param versionMax the newest supported protocol version
/// @param relays whether the node understands [RelayFrame]s
public record Hello(
    String region,
    long identity,
    long startCount,
    long process,
    int versionMin,
    int versionMax,
    boolean relays) {
  /// The protocol version of this release. Since version 2, a group may hold only part of a table;
  /// a version 1 node would mistake such a group for an orphan.
  static final int VERSION = 2;

  public Hello {
    if (versionMin < 1 || versionMax < versionMin) {
      throw new IllegalArgumentException(
          "invalid version range: " + versionMin + " to " + versionMax);
    }
  }

  /// Returns the hello of a node running this release.
  ///
  /// @param process a random number chosen at this start
  public static Hello of(String region, long identity, long startCount, long process) {
    return new Hello(region, identity, startCount, process, VERSION, VERSION, true);
  }

  int node() {
    return NodeIdentity.node(identity);
  }

  void encode(MessageOutput out) {
    out.text(1, region);
    out.fixed64(2, identity);
    out.varint(3, startCount);
    out.fixed64(4, process);
    out.varint(5, versionMin);
    out.varint(6, versionMax);
    if (relays) {
      out.flag(7, true);
    }
  }

  static Hello decode(MessageInput in) throws IOException {
    String region = "";
    long identity = 0;
    long startCount = 0;
    long process = 0;
    int versionMin = 0;
    int versionMax = 0;
    boolean relays = false;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> region = in.text();
        case 2 -> identity = in.fixed64();
        case 3 -> startCount = in.varint();
        case 4 -> process = in.fixed64();
        case 5 -> versionMin = in.count();
        case 6 -> versionMax = in.count();
        case 7 -> relays = in.flag();
        default -> {}
      }
    }
    if (versionMin < 1 || versionMax < versionMin) {
      throw new IOException("invalid version range in hello: " + versionMin + " to " + versionMax);
    }
    return new Hello(region, identity, startCount, process, versionMin, versionMax, relays);
  }
}
