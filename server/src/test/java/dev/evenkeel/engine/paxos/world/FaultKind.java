package dev.evenkeel.engine.paxos.world;

/// The faults and changes that the simulation can inject. A failing seed is rerun with each kind
/// removed in turn, to find out which ones it needs.
enum FaultKind {
  LOSS,
  DELAYS,
  DUPLICATES,
  ONE_WAY_CUTS,
  PARTITIONS,
  CRASHES,
  REBOOTS,
  DISK_LOSSES,
  PAUSES,
  DRIFT,
  SLOW_NODES,
  SLOW_DISKS,
  RECONFIGURATIONS,
  TRANSFERS,
  RESIGNATIONS,
  TRUNCATIONS,
  WIPES,
  DISTANCE,
  AMBUSHES
}
