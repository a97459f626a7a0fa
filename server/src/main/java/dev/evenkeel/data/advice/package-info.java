/// What the requests of a test run show: mistakes, consumed capacity and needed permissions.
///
/// ```
/// server ─▶ TestRecord ─▶ a line in the run's file ─▶ Advice ─▶ report, or LeastPolicy
/// ```
///
/// A test run has a server for each worker, and none outlives it. The plugins therefore collect the
/// records in a file, which `evenkeel advice` reads. A server also keeps its own [Advice] for the
/// clients of the HTTP API. The mistakes are detected in `control.testing`.
@NullMarked
package dev.evenkeel.data.advice;

import org.jspecify.annotations.NullMarked;
