package dev.evenkeel.data.model;

/// How a vector index compares vectors. `name()` is the value used in the API.
public enum DistanceFunction {
  COSINE,
  DOT_PRODUCT,
  EUCLIDEAN;

  /// Returns the exact similarity of two vectors. For every function, a greater value is nearer.
  public double similarity(float[] a, float[] b) {
    double sum = 0;
    double squaresOfA = 0;
    double squaresOfB = 0;
    for (int i = 0; i < a.length; i++) {
      double x = a[i];
      double y = b[i];
      sum += this == EUCLIDEAN ? (x - y) * (x - y) : x * y;
      squaresOfA += x * x;
      squaresOfB += y * y;
    }
    return switch (this) {
      case EUCLIDEAN -> -Math.sqrt(sum);
      case DOT_PRODUCT -> sum;
      case COSINE -> sum == 0 ? 0 : Math.clamp(sum / Math.sqrt(squaresOfA * squaresOfB), -1, 1);
    };
  }

  /// Converts a similarity to the score that clients see.
  public double score(double similarity) {
    double score =
        switch (this) {
          case EUCLIDEAN -> Math.abs(similarity);
          case DOT_PRODUCT -> similarity;
          case COSINE -> 1 - similarity;
        };
    return Math.clamp(score, -Float.MAX_VALUE, Float.MAX_VALUE);
  }
}
