/// The composition root: turns settings into a wired, running node.
///
/// ```
/// Main ─▶ RootCommand ─▶ NodeLauncher ─▶ DataDirectory   checks marker, lock and format
///                                     └▶ Node            opens the components bottom up:
///                                          environment ─▶ store ─▶ log ─▶ replicas ─▶ catalogue
///                                          ─▶ operations ─▶ HTTP endpoint
/// ```
///
/// [Node] opens each component after its dependencies and closes them in reverse order. It is the
/// only code that knows every component; components never look each other up. Before closing, it
/// transfers leadership away. A stop request during startup interrupts the startup and closes
/// whatever is open. If a component fails to open, the earlier ones are closed and the operator
/// gets a one-line reason.
///
/// **Network exposure.** A node without access keys accepts any credentials, so it listens on
/// loopback only. A cluster member that binds beyond loopback opens its endpoint only after it has
/// a key, from its directory or from its peers.
@NullMarked
package dev.evenkeel.node;

import org.jspecify.annotations.NullMarked;
