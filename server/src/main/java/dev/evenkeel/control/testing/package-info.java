/// Faults on request, with which users test the code paths that only production reaches.
///
/// ```
/// TestOperations ─▶ Faults ◀── autoadmin and TTL ask whether to hold back their work
///                     ▲
/// request ─▶ FaultyOperation ─▶ RequestFaults ─▶ an operation that is built for this request
///            delays and errors  throttling, conflicts and reads of a TableCopy
/// ```
///
/// Faults exist only in the memory of one process. Without test controls, no operation is wrapped.
@NullMarked
package dev.evenkeel.control.testing;

import org.jspecify.annotations.NullMarked;
