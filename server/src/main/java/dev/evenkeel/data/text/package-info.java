/// Readers for text files of items, shared by the CLI, the console and `ImportTable`.
@NullMarked
package dev.evenkeel.data.text;

import org.jspecify.annotations.NullMarked;
