package dev.evenkeel.engine.vector;

import dev.evenkeel.data.model.DistanceFunction;
import java.util.List;

/// Encodes vectors relative to their centre, and estimates similarities from the codes. Under
/// COSINE it first scales each vector to length 1, so that the distance determines the angle.
/// Immutable.
public final class Quantizer {
  private static final int STEPS = Byte.MAX_VALUE;

  /// Covers the rounding of doubles, relative to the lengths of the vectors.
  private static final double ROUNDING = 1e-7;

  private final DistanceFunction function;
  private final double[] centre;

  /// @param sample at least one typical vector
  public Quantizer(DistanceFunction function, List<float[]> sample) {
    this.function = function;
    this.centre = new double[sample.getFirst().length];
    for (float[] vector : sample) {
      double factor = factor(vector) / sample.size();
      for (int i = 0; i < centre.length; i++) {
        centre[i] += vector[i] * factor;
      }
    }
  }

  private double factor(float[] vector) {
    if (function != DistanceFunction.COSINE) {
      return 1;
    }
    double squares = DistanceFunction.DOT_PRODUCT.similarity(vector, vector);
    return squares == 0 ? 0 : 1 / Math.sqrt(squares);
  }

  public int dimensions() {
    return centre.length;
  }

  public Code encode(float[] vector) {
    double factor = factor(vector);
    double largest = 0;
    boolean isZero = true;
    double offset = 0;
    for (int i = 0; i < centre.length; i++) {
      double value = vector[i] * factor - centre[i];
      largest = Math.max(largest, Math.abs(value));
      isZero &= vector[i] == 0;
      offset += centre[i] * (value + centre[i] / 2);
    }
    double scale = largest == 0 ? 1 : largest / STEPS;
    int[] words = new int[Math.ceilDiv(centre.length, Integer.BYTES)];
    double squares = 0;
    double errors = 0;
    for (int i = 0; i < centre.length; i++) {
      double value = vector[i] * factor - centre[i];
      double steps = Math.rint(value / scale);
      words[i / Integer.BYTES] |= ((int) steps & 0xff) << (Byte.SIZE * (i % Integer.BYTES));
      squares += steps * steps;
      errors += (value - steps * scale) * (value - steps * scale);
    }
    double length = Math.sqrt(squares) * scale;
    return new Code(words, scale, length, Math.sqrt(errors) + ROUNDING * length, offset, isZero);
  }

  /// Estimates [DistanceFunction#similarity].
  ///
  /// @param margin 0 for the best estimate, up to 1 for a value that the exact similarity cannot
  ///   exceed
  public double similarity(Code a, Code b, double margin) {
    double dot = a.dot(b);
    if (function == DistanceFunction.DOT_PRODUCT) {
      double error = a.length() * b.error() + a.error() * (b.length() + b.error());
      double rounding = ROUNDING * ROUNDING * (Math.abs(a.offset()) + Math.abs(b.offset()));
      return dot + a.offset() + b.offset() + margin * (error + rounding);
    }
    double squares = a.length() * a.length() + b.length() * b.length() - 2 * dot;
    double distance =
        Math.max(0, Math.sqrt(Math.max(0, squares)) - margin * (a.error() + b.error()));
    if (function == DistanceFunction.EUCLIDEAN) {
      return -distance;
    }
    return a.isZero() || b.isZero() ? 0 : 1 - distance * distance / 2;
  }
}
