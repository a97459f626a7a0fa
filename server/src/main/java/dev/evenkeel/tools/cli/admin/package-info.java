/// Commands for operators: status, nodes, jobs and partitions.
@NullMarked
package dev.evenkeel.tools.cli.admin;

import org.jspecify.annotations.NullMarked;
