/// Opens the storage nodes of a process. [SingleProcessTopology] runs all nodes of a region in one
/// process. [MultiProcessTopology] runs one node of a multi-node cluster and finds its peers with
/// [PeerDiscovery].
///
/// **Stopped stores.** RocksDB rejects all writes after a flush fails for lack of file descriptors
/// or quota. The storage node is then closed and reopened in place (`StoreReopener`). In a
/// single-process region the other nodes keep running, so all users of the process's storage nodes
/// hold a live view of them. After a disk failure, the process exits.
@NullMarked
package dev.evenkeel.node.topology;

import org.jspecify.annotations.NullMarked;
