/// Commands that run a server or change its data directory: `start`, `keys` and `restore`.
///
/// **Shutdown.** SIGINT and SIGTERM run `ShutdownHook`, which lets in-flight requests finish. The
/// process exits within 20 seconds.
///
/// **Running as a child process.** Tests and other programs find the endpoint in the `endpoint`
/// line of the output or in a `ReadyFile`. With `--exit-with-parent`, the node stops when its
/// `ParentProcess` exits.
///
/// This package does not construct nodes. It defines the `Launcher` interface, which the
/// composition root implements. That keeps dependencies pointing downward and lets commands be
/// tested without a server.
@NullMarked
package dev.evenkeel.tools.cli.server;

import org.jspecify.annotations.NullMarked;
