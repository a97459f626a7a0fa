/// Operator actions on the region: drain and decommission nodes, move replicas, transfer
/// leadership, and restore a lost region from its archive.
@NullMarked
package dev.evenkeel.control.fleet;

import org.jspecify.annotations.NullMarked;
