/// Tests the use of Evenkeel in other projects' tests: the `testing` module, and the examples in
/// `docs/develop/testing-with-evenkeel.md`, run as a reader would run them.
///
/// The examples are `example.PlacesTest` and those in `src/test/applications/examples`. They start
/// the `evenkeel` command in `src/test/applications/bin`, which runs the freshly compiled classes.
@NullMarked
package dev.evenkeel.conformance.examples;

import org.jspecify.annotations.NullMarked;
