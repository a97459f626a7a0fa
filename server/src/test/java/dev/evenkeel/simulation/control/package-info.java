/// The control-plane scenario, in which tables, backups, tags and nodes change while routers lag.
///
/// - [ContestedTables]: concurrent clients create, update and delete the same few table names.
///   Their outcomes are checked against a model.
/// - [Operator]: breaks, replaces and drains nodes. Whenever a process reports the region healthy,
///   it takes down a zone, and the [Witness] tables must still be complete and writable.
/// - [SizeLimits]: transactions and a catalogue that exceed the size of one message between nodes.
///
/// No request may crash a process. The simulator fails the run on any fatal exception, and [Calls]
/// fails it on any exception that a request handler did not expect.
@NullMarked
package dev.evenkeel.simulation.control;

import org.jspecify.annotations.NullMarked;
