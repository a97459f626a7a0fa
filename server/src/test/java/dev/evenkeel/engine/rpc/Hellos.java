package dev.evenkeel.engine.rpc;

import dev.evenkeel.data.model.Feature;

/// Creates the hellos and messengers of test nodes.
final class Hellos {
  private Hellos() {}

  /// Returns the hello of a storage node with an empty directory.
  static Hello of(String region, long identity, long startCount, long process) {
    return new Hello(
        new Hello.Sender(region, identity, startCount, process, false),
        ClusterIdentity.NEW,
        Feature.NEWEST,
        0);
  }

  /// Returns the hello of a release that has no cluster IDs.
  static Hello ofRelease(long identity, long startCount, long process, int min, int max) {
    return new Hello(
        new Hello.Sender("here", identity, startCount, process, false),
        new ClusterIdentity(ClusterIdentity.Stage.UNIDENTIFIED, "", min),
        max,
        0);
  }

  static Affiliation affiliation(Hello hello) {
    return new Affiliation(hello.cluster(), hello.versionMax(), _ -> {});
  }
}
