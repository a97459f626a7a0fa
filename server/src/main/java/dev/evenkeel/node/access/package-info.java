/// Decides whether a node needs access keys and TLS, and keeps its keys up to date.
///
/// A node without access keys accepts any credentials, so it listens on loopback only. A cluster
/// member that binds beyond loopback opens its endpoint only after it has a key, from its directory
/// or from its peers. [AccessRules] and [PlaintextRule] enforce this at the start. [KeyTasks]
/// audits, reloads and archives the keys afterwards.
@NullMarked
package dev.evenkeel.node.access;

import org.jspecify.annotations.NullMarked;
