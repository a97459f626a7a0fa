/// The golden files, which pin every stored and transmitted format of every cluster version.
///
/// [Golden] reads the samples, [Sample] decodes one with the production code, and [Terms] derives a
/// version's vocabulary from its samples. `CONTRIBUTING.md` explains how to change a format.
@NullMarked
package dev.evenkeel.formats;

import org.jspecify.annotations.NullMarked;
