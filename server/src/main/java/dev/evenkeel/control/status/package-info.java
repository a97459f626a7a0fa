/// What a process reports about the region: `/status`, `/health`, readiness, gauges, and log
/// messages when the health verdict changes.
@NullMarked
package dev.evenkeel.control.status;

import org.jspecify.annotations.NullMarked;
