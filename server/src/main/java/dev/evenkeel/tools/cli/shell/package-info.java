/// What all commands share: the terminal, output formatting, and connecting to a server.
@NullMarked
package dev.evenkeel.tools.cli.shell;

import org.jspecify.annotations.NullMarked;
