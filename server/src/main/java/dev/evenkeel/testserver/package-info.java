/// The server that applications use in their tests and during development. It wraps ordinary nodes,
/// and receives a function that opens them.
///
/// | Option or command | Class |
/// |---|---|
/// | `--test-controls`, `evenkeel reset` | [ResettableServer] replaces the nodes behind an endpoint |
/// | `--isolated-databases` | [IsolatedDatabases] opens a database for each access key |
/// | `--init`, saved states | [InitDirectory] loads tables before clients are served |
/// | `--regions` | [LocalRegions] runs and pairs several regions |
///
/// Faults and the request log are in `control.testing`. `--like-aws` is in `control.imitation`.
@NullMarked
package dev.evenkeel.testserver;

import org.jspecify.annotations.NullMarked;
