/// Where a process starts: turns settings into a running node.
///
/// ```
/// Main ─▶ RootCommand ─▶ NodeLauncher ─▶ Node ─┬▶ directory   checks marker, lock and format
///                                              ├▶ access      requires keys and TLS
///                                              ├▶ topology    opens the storage nodes
///                                              ├▶ wiring      assembles every feature
///                                              └▶ endpoint    serves health, console and peers
/// ```
///
/// [Node] opens each component after its dependencies and closes them in reverse order. Components
/// never look each other up. Before closing, it transfers leadership away. A stop request during
/// startup interrupts the startup and closes whatever is open. If a component fails to open, the
/// earlier ones are closed and the operator gets a one-line reason.
///
/// `offline` and `dump` work on the directories of stopped nodes, and `diagnostics` collects
/// support bundles. For tests and development, [NodeLauncher] wraps the nodes in the layer
/// `testserver`.
@NullMarked
package dev.evenkeel.node;

import org.jspecify.annotations.NullMarked;
