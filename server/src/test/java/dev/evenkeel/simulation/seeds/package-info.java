/// The seed runner behind `make simulate`. [SeedSchedule] decides which seed of which [Simulation]
/// runs next, and [SeedRunner] runs the seeds in one [Worker] process per core.
@NullMarked
package dev.evenkeel.simulation.seeds;

import org.jspecify.annotations.NullMarked;
