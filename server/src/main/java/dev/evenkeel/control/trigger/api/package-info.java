/// Lambda's operations on event source mappings, and the admin operation that reports their lag.
///
/// They are JSON operations of the service [dev.evenkeel.frontend.api.Operation#LAMBDA]. The CLI
/// calls them as such, and the HTTP endpoint translates Lambda's REST requests into them.
@NullMarked
package dev.evenkeel.control.trigger.api;

import org.jspecify.annotations.NullMarked;
