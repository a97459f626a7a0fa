/// Tests the tests: injects a known bug, and requires one named check to fail in the expected way.
///
/// A [Mutant] consists of patches, a [Check] and the expected failure. Each `*BugsTest` class is a
/// [MutantSuite] that lists the mutants of one area. [MutantLoader] runs the patched code in a
/// private copy of the project's classes, so neither the sources nor other tests are affected.
@NullMarked
package dev.evenkeel.simulation.mutant;

import org.jspecify.annotations.NullMarked;
