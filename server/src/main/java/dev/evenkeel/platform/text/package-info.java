/// Decodes text files written by users. [DecodedText] detects the encoding of settings and keys:
///
/// ```
/// BOM      EF BB BF ─▶ UTF-8     FF FE, FE FF ─▶ UTF-16     with 00 00 ─▶ UTF-32
/// no BOM   alternating zero bytes ─▶ UTF-16     else valid UTF-8 ─▶ UTF-8     else Windows-1252
/// ```
///
/// Windows-1252 is a guess. It is correct for ASCII, but may decode other characters wrongly.
/// Callers should check [DecodedText#isGuess] and ask the user to save the file as UTF-8 rather
/// than, for example, open the wrong directory.
///
/// A wrong guess would change stored values, so [StrictText] reads items only in a given encoding.
///
/// Interpreting the text is left to the callers, which get their JSON parsers from [JsonParsers].
@NullMarked
package dev.evenkeel.platform.text;

import org.jspecify.annotations.NullMarked;
