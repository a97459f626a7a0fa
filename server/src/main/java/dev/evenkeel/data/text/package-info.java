/// Readers for text files of items, shared by the CLI, the console and `ImportTable`. Small JSON
/// documents become a [JsonTree] or [JsonRecords].
@NullMarked
package dev.evenkeel.data.text;

import org.jspecify.annotations.NullMarked;
