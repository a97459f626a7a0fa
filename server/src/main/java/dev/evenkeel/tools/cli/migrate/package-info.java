/// `evenkeel migrate` and its subcommands `verify` and `cutover`.
@NullMarked
package dev.evenkeel.tools.cli.migrate;

import org.jspecify.annotations.NullMarked;
