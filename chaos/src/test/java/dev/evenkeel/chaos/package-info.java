/// Chaos tests with real processes. A server is started as a user would start it and put under
/// load. It is then killed, stopped, paused, partitioned from its peers, subjected to power loss,
/// misconfigured, starved of disk space, or restarted on corrupted files.
///
/// - [ServerProcess] is a running server, and [Connection] is a client's connection to it.
/// - [Load] runs many [Client]s concurrently. Each client is the only writer of its items and
///   tracks each item's possible values in a [Register]. An acknowledged write leaves one possible
///   value, and a write without a response leaves two. All clients also increment one shared
///   counter.
/// - [RegionProcesses] is a cluster, usually of three nodes, configured by a [RegionSetup].
///   [RegionFaults] injects faults into it. [RegionRun] starts the cluster, runs a [RegionLoad] and
///   verifies the result.
/// - [CheckedLoad] runs the workloads of `dev.evenkeel.tools.workload`, which game days use too.
/// - [StreamConsumer] reads a table's stream with the Kinesis Client Library, and [Versions] writes
///   the changes it must receive.
/// - A [ProcessNetwork] is the network that a process runs in: either the host's, or a
///   [NetworkNamespace] of a [SplitNetwork], which can drop packets in one direction.
/// - Killing a process leaves its unsynced writes in the page cache. The disks of [VolatileDisks]
///   discard them. [VolatileDiskTest] verifies this with a [DiskProgram], and [LyingDiskTest]
///   verifies that a missing sync is detected.
/// - [RolloutTest], [GameDayTest] and [RealGameDayTest] run those commands, also with a [BadBuild].
/// - [RegionTest] runs all workloads under a list of faults, and [SecureFeaturesTest] shares one
///   [SecureCluster] among scenarios. Extend these before you add a class.
/// - Cluster identity: [EmptyFounderTest], [ForeignVolumeTest] and [RouterIdentityTest] start the
///   processes of several clusters on [Machines].
/// - [UpgradeTest] switches each process between two [Executable]s with a [RollingRestart]. Its
///   [MixedLoad] includes an [ApplicationLoad], whose [RetryingClient]s must never fail.
///
/// Runs are not fully deterministic: a seed reproduces the requests and their timing, but not the
/// operating system's scheduling. A failure prints the seed and the command to rerun it.
@NullMarked
package dev.evenkeel.chaos;

import org.jspecify.annotations.NullMarked;
