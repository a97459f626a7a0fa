/// Decodes text files written by users, in whichever encoding their editor chose.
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
/// [FileEncoding] detects the encoding of files that are too large to hold in memory. [Decoding]
/// finds the lines of such a file that are invalid in a given encoding.
///
/// Interpreting the text is left to the callers, which get their JSON parsers from [JsonParsers].
@NullMarked
package dev.evenkeel.platform.text;

import org.jspecify.annotations.NullMarked;
