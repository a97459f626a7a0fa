/// Scripted simulations of partition splits and growing tables.
@NullMarked
package dev.evenkeel.simulation.split;

import org.jspecify.annotations.NullMarked;
