// The first step of each alarm's runbook in docs/operate/alarms.md.

/** @type {Record<string, string>} */
export const REMEDIES = {
  RegionUnavailable: 'Restart the unreachable nodes with their data directories, and free space on full disks.',
  ErrorBudgetBurn: "If the charts show errors, check the cluster's health. If only clients see them, run 'evenkeel canary status'.",
  ErrorBudgetSlowBurn: "Run 'evenkeel availability --since 3d', and compare the worst windows with restarts and faults.",
  HighLatency: "Look for a slow disk on the Cluster page, and for hot keys on the table's Traffic tab.",
  CanaryFailing: "Run 'evenkeel canary status' to find the process or the zone that fails.",
  CanarySilent: "Check the nodes of the canary's zone, or restart the canary.",
  RecoveredTwice: "Stop one side and rescue its tables with 'evenkeel dump'. Then run 'evenkeel recover' on the other.",
  ScrubFinding: "Read the finding on the Verification page. If it stays open, choose a source with 'evenkeel scrub repair'.",
  ArchiveProblem: 'Free space in the archive or restore access to it. Until then, recovery may be impossible.',
  BackupMissed: "Run 'evenkeel backup schedules', and fix the problem that it shows.",
  UnderReplicated: 'Do not stop another node. Restart the unreachable node, or add a node to its zone.',
  DiskFull: "Free space on the node's disk, or enlarge it. The node resumes automatically.",
  DiskSpaceLow: 'Enlarge the disk, or add a node to the zone.',
  HeapNearlyFull: 'Restart the process with a larger --memory.',
  ClockSkew: 'Repair the time synchronization.',
  ClockJumped: "Correct the clocks within a day, or run 'evenkeel clock accept' if they are right.",
  CertificateExpiring: 'Replace the certificate files. The process reloads them.',
  TaskFailing: "Resolve the task's last error, which the process has also logged.",
  JobPaused: "Find the cause of the crashes in the node's log. Then run 'evenkeel jobs --pace normal'.",
  TestPage: 'An operator has tested the delivery of alarms. No action is needed.',
  ReplicationStalled: "Run 'evenkeel peers' in both regions. If the other region will not return, remove it.",
  ReplicaDamage: "Run 'evenkeel replicas repair' with the correct region, and scrub each region.",
  ReplicaUnverified: 'Raise --scrub-max.',
  TriggerStalled: "Open the table's Triggers tab, and repair the function within 24 hours.",
};
