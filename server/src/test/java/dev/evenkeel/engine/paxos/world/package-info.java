/// A deterministic simulation of the Paxos core. It models machines with disks and drifting clocks,
/// clients, and an operator that changes membership. Its network drops, duplicates, delays and
/// reorders messages and can be partitioned. Each run uses one thread, virtual time and one seed.
///
/// ```
/// World              assembles the simulation; runs a fault phase, then a calm phase
///   Timeline         events in virtual time, and a hash of the whole run
///   Machine          a disk, a clock and at most one NodeProcess
///     NodeProcess    one incarnation of a node: Support, ticks, heartbeats
///       Host         one real Participant with its log, store and client proposals
///     NodeDisk       the shared log; a crash keeps synced records and a prefix of the rest
///   Wire             carries messages, encoded with MessageFormat
///   Nemesis          injects faults, with a different mix for each seed
///   Clients · Operator
/// Invariants         safety checks after every step; GroupInvariants: per group
///   GroupTrace       maps each group's steps to actions that the specification must allow
/// LivenessCheck      what must be achieved once the faults stop
/// ```
@NullMarked
package dev.evenkeel.engine.paxos.world;

import org.jspecify.annotations.NullMarked;
