/// The control-plane scenario: tables, backups, tags and nodes change while routers lag.
///
/// - [ContestedTables]: concurrent clients create, change and delete the same few table names.
///   Their outcomes are checked against a model.
/// - [Operator]: breaks, replaces and drains nodes. Whenever a process reports the region healthy,
///   it takes a zone away, and the [Witness] tables must still be complete and writable.
/// - [SizeLimits]: transactions and a catalogue that are larger than one message between nodes.
///
/// No request may end a process: the simulator fails the run on every exception that would, and
/// [Calls] fails it on every exception that a request handler did not expect.
@NullMarked
package dev.evenkeel.simulation.control;

import org.jspecify.annotations.NullMarked;
