/// Background tasks and their scheduler, component lifecycle and retry delays.
@NullMarked
package dev.evenkeel.platform.task;

import org.jspecify.annotations.NullMarked;
