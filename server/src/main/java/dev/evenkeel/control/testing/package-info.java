/// The test controls, with which users test the code paths that only production reaches.
///
/// ```
/// TestOperations ─▶ TestSession ─▶ Faults ◀── autoadmin and TTL ask whether to hold back work
///                     ├─▶ Sweep ─┬─▶ FaultSearch ─▶ FaultRun: one fault for one request
///                     │          └─▶ RaceSearch ─▶ RaceRun: one order of the actions' requests
///                     ├─▶ RequestLog, WriteHistory, Advisor ◀── each response
///                     └─▶ FunctionRoles
///
/// request ─▶ RecordingDispatcher ─▶ FaultyOperation ─▶ RequestFaults ─▶ an operation that is built
///            adds a RecordedCall    delays and errors  other faults     for this request
/// ```
///
/// A reset replaces the whole database. Whatever must outlast it belongs to the `TestSession`: kept
/// faults, the saved state, the requests, and a sweep, which resets between its runs unless an
/// [UndoLog] is enough. A race is a sweep over orders instead of faults. Clients only run the steps
/// that the `Sweep` names.
///
/// All this exists only in the memory of one process. Without test controls, no operation and no
/// dispatcher is wrapped.
@NullMarked
package dev.evenkeel.control.testing;

import org.jspecify.annotations.NullMarked;
