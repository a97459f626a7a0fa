/// The faults that simulations inject, one class per kind. A scenario selects some of them, and
/// each is injected at random times until the region heals.
@NullMarked
package dev.evenkeel.simulation.fault;

import org.jspecify.annotations.NullMarked;
