/// Compares vectors in memory.
///
/// A [Quantizer] turns each vector into a [Code] of one byte per dimension, with a bound on the
/// error. A search can therefore rule most vectors out without reading their exact values. A
/// [VectorGraph] finds near codes without comparing all of them.
@NullMarked
package dev.evenkeel.engine.vector;

import org.jspecify.annotations.NullMarked;
