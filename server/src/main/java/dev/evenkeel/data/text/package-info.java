/// Readers for text files of items, shared by the command-line importer and by `ImportTable`.
@NullMarked
package dev.evenkeel.data.text;

import org.jspecify.annotations.NullMarked;
