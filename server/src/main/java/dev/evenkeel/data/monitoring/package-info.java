/// The values that describe availability and alarms, and their binary format.
///
/// Each process counts requests in [WindowSegment]s and sends them in a [ProcessReport]. An
/// [AlarmState] holds all alarms and silences. Both merge idempotently, so they can be sent any
/// number of times and in any order.
@NullMarked
package dev.evenkeel.data.monitoring;

import org.jspecify.annotations.NullMarked;
