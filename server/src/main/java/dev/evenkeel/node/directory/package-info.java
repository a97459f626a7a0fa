/// The data directory: its format marker, lock and recovery from damage.
///
/// A directory is accepted if it does not exist, is empty or contains the format marker:
///
/// ```
/// evenkeel.format       text: "evenkeel data directory, format 1"; written last, synced, immutable
/// lock                  locked while the process runs; contains its process ID
/// keys/  log/  store/   access keys, write-ahead log and item store
/// damaged  damaged-1/   see Quarantine
/// evidence/             damaged store files, and the data of wrong replicas
/// node                  the node's identity, and whether log and store are initialized; see NodeFile
/// ```
///
/// Any other directory is rejected and left untouched. So is a directory that has lost `log/`,
/// `store/` or `node` (`StoreDirectory`), because a node that has forgotten its promises must not
/// vote under the same identity. On first start, a node writes `node`, initializes the store and
/// log, and records that in `node`, each step durably, before contacting its peers. If it crashes
/// before then, it starts over. A directory with three zones must still contain at least two
/// (`MissingZones`). A node that its peers reject because it runs on a copy of its directory stops
/// itself (`SelfFencing`). The lock is an operating system lock, so it is released however the
/// process exits.
@NullMarked
package dev.evenkeel.node.directory;

import org.jspecify.annotations.NullMarked;
