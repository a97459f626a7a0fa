/**
 * Reports to an Evenkeel cluster what the AWS SDK for Java 2 observes. See {@link EvenkeelMetrics}.
 */
@NullMarked
package dev.evenkeel.metrics;

import org.jspecify.annotations.NullMarked;
