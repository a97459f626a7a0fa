/// Abstracts the outside world as five interfaces: [Clock], [Tasks], [Disk], [Network] and
/// [Entropy].
///
/// Core code accesses time, threads, files, other nodes and randomness only through an injected
/// [Environment], one per node, and never through static methods. `ArchitectureTest` forbids the
/// direct calls. Production uses the real implementation. The simulation provides one that runs a
/// whole cluster on a single thread in virtual time, so every run is reproducible from its seed.
///
/// [ObjectStore] abstracts the archive's storage.
@NullMarked
package dev.evenkeel.platform.environment;

import org.jspecify.annotations.NullMarked;
