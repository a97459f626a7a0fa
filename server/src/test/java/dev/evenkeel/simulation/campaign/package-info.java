/// Randomized scenarios and the tests that run them. Each seed selects clients, workloads and
/// faults, runs them until the region heals, and checks the invariants after every step and at the
/// end. Some seeds run twice and must produce the same trace. Injected bugs show that the suite can
/// detect failures.
@NullMarked
package dev.evenkeel.simulation.campaign;

import org.jspecify.annotations.NullMarked;
