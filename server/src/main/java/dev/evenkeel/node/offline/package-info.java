/// The commands that change the data directory of a stopped node: `evenkeel recover`
/// ([NodeRecovery]) and `evenkeel unblock` ([Unblocking]). Both first check with [NodePorts] which
/// other nodes are running.
@NullMarked
package dev.evenkeel.node.offline;

import org.jspecify.annotations.NullMarked;
