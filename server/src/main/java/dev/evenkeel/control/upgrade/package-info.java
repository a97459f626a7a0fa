/// Reports the versions of the cluster's processes, and finalizes upgrades.
///
/// Finalization takes three steps. It stores the target version; every node then marks its data
/// directory and rejects older peers; only then does the cluster version rise. No older release can
/// therefore read a new format, even if an operator rolls a node back at the wrong moment.
@NullMarked
package dev.evenkeel.control.upgrade;

import org.jspecify.annotations.NullMarked;
