/// Decodes text files written by users. They are UTF-8, with or without a byte order mark. Only
/// item files can have another encoding, which the user names.
///
/// A guessed encoding could change a stored value or open the wrong directory. [StrictText]
/// therefore detects nothing, and reports the first line with invalid bytes.
///
/// Interpreting the text is left to the callers, which get their JSON parsers from [JsonParsers].
@NullMarked
package dev.evenkeel.platform.text;

import org.jspecify.annotations.NullMarked;
