/// The commands for global tables: `peers`, `replicas`, `link` and `isolate`.
@NullMarked
package dev.evenkeel.tools.cli.replica;

import org.jspecify.annotations.NullMarked;
