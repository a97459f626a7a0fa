/// `evenkeel support-bundle`. [Discovery] finds the processes, each process lists and redacts its
/// own parts, and [Bundle] writes them to a ZIP file.
@NullMarked
package dev.evenkeel.tools.cli.support;

import org.jspecify.annotations.NullMarked;
