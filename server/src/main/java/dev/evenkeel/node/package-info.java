/// The composition root: turns settings into a wired, running node.
///
/// ```
/// Main ─▶ RootCommand ─▶ NodeLauncher ─▶ DataDirectory   checks marker, lock and format
///                                     └▶ Node            opens the components bottom up:
///                                          environment ─▶ store ─▶ log ─▶ replicas ─▶ catalogue
///                                          ─▶ operations ─▶ HTTP endpoint
/// ```
///
/// [Node] opens each component after its dependencies and closes them in reverse order. It is the
/// only code that knows every component; components never look each other up. Before closing, it
/// transfers leadership away. A stop request during startup interrupts the startup and closes
/// whatever is open. If a component fails to open, the earlier ones are closed and the operator
/// gets a one-line reason.
///
/// **Data directory.** A directory is accepted if it does not exist, is empty or contains the
/// format marker:
///
/// ```
/// evenkeel.format       text: "evenkeel data directory, format 1"; written last, synced, immutable
/// lock                  locked while the process runs; contains its process ID
/// keys/  log/  store/   access keys, write-ahead log and item store
/// damaged  damaged-1/   see Quarantine
/// node                  the node's identity, and whether log and store are initialized; see NodeFile
/// ```
///
/// Any other directory is rejected and left untouched. So is a directory that has lost `log/`,
/// `store/` or `node` ([StoreFolder]), because a node that has forgotten its promises must not vote
/// under the same identity. On first start, a node writes `node`, initializes the store and log,
/// and records that in `node`, each step durably, before contacting its peers. If it crashes before
/// then, it starts over. A directory with three zones must still contain at least two
/// ([MissingZones]). A node that its peers reject because it runs on a copy of its directory stops
/// itself ([Unwanted]). The lock is an operating system lock, so it is released however the process
/// exits.
///
/// **Stopped stores.** RocksDB rejects all writes after a flush fails for lack of file descriptors
/// or quota. The storage node is then closed and reopened in place ([Reopening]). In a
/// single-process region the other nodes keep running, so all users of the process's storage nodes
/// hold a live view of them. After a disk failure, the process exits.
///
/// **Topologies.** [LocalRegion] runs all nodes in one process. [RegionNode] runs one node of a
/// multi-node cluster and discovers its peers with [Neighbours]. [RegionFleet] implements operator
/// views and actions across all nodes, and [RegionHealth] reports problems.
///
/// **Network exposure.** A node without access keys accepts any credentials, so it listens on
/// loopback only. A cluster member that binds beyond loopback opens its endpoint only after it has
/// a key, from its directory or from its peers.
@NullMarked
package dev.evenkeel.node;

import org.jspecify.annotations.NullMarked;
