/// Scripted simulations of elections, leases, healing and failing disks.
@NullMarked
package dev.evenkeel.simulation.replication;

import org.jspecify.annotations.NullMarked;
