/// `evenkeel rollout`: the command line, the state file and the restart command. The procedure
/// itself is in `tools.rollout`.
@NullMarked
package dev.evenkeel.tools.cli.rollout;

import org.jspecify.annotations.NullMarked;
