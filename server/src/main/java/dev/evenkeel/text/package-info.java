/// Text files that people write for the server, in whatever encoding their editor saved them.
///
/// ```
/// mark        EF BB BF ─▶ UTF-8     FF FE, FE FF ─▶ UTF-16     with 00 00 ─▶ UTF-32
/// no mark     zeros at every other byte ─▶ UTF-16     else UTF-8 ─▶ else Windows-1252, a guess
/// ```
///
/// A guess is right for ASCII. What else it holds may be another letter than the one that was
/// typed, so whoever acts on such text asks [SavedText#isGuess] first, and has the file saved anew
/// rather than open a folder of another name.
///
/// [SavedFile] does the same for files that are too long to be held in memory. [Decoding] finds the
/// lines of such a file that contradict an encoding.
///
/// Not here: what the text means (`cli` for settings, `runtime` for keys and certificates,
/// `transfer` for items).
@NullMarked
package dev.evenkeel.text;

import org.jspecify.annotations.NullMarked;
