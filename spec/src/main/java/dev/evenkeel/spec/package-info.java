/// Runs the TLA+ model checker on the specifications `GroupLog.tla`, `Transactions.tla` and
/// `Split.tla`. Each unmodified specification must pass, and each of its mutants must fail.
///
/// `runs.txt` lists the runs. Each line has one of these forms:
///
/// ```
/// scenario NAME MODULE KEY=VALUE…        a specification and its constants
/// check    PROFILE SCENARIO SEARCH       the unmodified specification
/// mutant   PROFILE NAME SCENARIO SEARCH  the specification with one injected bug
/// ```
///
/// PROFILE is `ci` or `long`. SEARCH is `exhaustive`, `through DEPTH` (exhaustive up to that depth)
/// or `random TRACES DEPTH [SEED]`.
///
/// A mutant counts as caught only if it violates an invariant and, in the same invocation, the
/// unmodified scenario passed over at least as many states. A scenario that fails without the
/// mutation proves nothing.
@NullMarked
package dev.evenkeel.spec;

import org.jspecify.annotations.NullMarked;
