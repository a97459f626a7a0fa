/// Assembles the features into a [Database]. Production and the simulation use the same wiring, and
/// differ only in the environment. Feature logic belongs in a lower layer.
///
/// [Foundation] opens what every feature needs. [Wiring] then starts the features in the order of
/// their dependencies, and lists their operations. A feature with several parts has a class of its
/// own:
///
/// | Feature | Class |
/// |---|---|
/// | Operations and their wrappers | [ApiWiring] |
/// | Access control and encryption keys | [AccessWiring], [NodeEncryption] |
/// | Throttling | [AdmissionWiring] |
/// | The archive's tasks | [ArchiveWiring] |
/// | Backups, restores, exports and imports | [BackupWiring], [TransferWiring] |
/// | Global tables | [GlobalWiring] |
/// | Metrics, alarms and the canary | [MonitoringWiring] |
/// | TTL and stream retention | [RetentionWiring] |
/// | Scrub | [ScrubWiring] |
/// | Cluster settings | [SettingsWiring] |
/// | Faults and `--like-aws` | [TestWiring] |
/// | Triggers and Kinesis destinations | [TriggerWiring] |
@NullMarked
package dev.evenkeel.node.wiring;

import org.jspecify.annotations.NullMarked;
