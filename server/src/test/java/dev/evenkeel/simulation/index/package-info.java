/// Scripted simulations of global indexes and other derived data.
@NullMarked
package dev.evenkeel.simulation.index;

import org.jspecify.annotations.NullMarked;
