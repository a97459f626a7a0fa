/// Scripted simulations of scrub and its repairs.
@NullMarked
package dev.evenkeel.simulation.scrub;

import org.jspecify.annotations.NullMarked;
