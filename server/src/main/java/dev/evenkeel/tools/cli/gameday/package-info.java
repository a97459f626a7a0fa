/// `evenkeel gameday`: the command line. The procedure itself is in `tools.gameday`.
@NullMarked
package dev.evenkeel.tools.cli.gameday;

import org.jspecify.annotations.NullMarked;
