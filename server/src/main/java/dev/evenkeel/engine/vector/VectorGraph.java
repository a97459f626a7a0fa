package dev.evenkeel.engine.vector;

import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import org.apache.lucene.search.KnnCollector;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.hnsw.HnswGraphBuilder;
import org.apache.lucene.util.hnsw.HnswGraphSearcher;
import org.apache.lucene.util.hnsw.RandomVectorScorerSupplier;
import org.apache.lucene.util.hnsw.UpdateableRandomVectorScorer;
import org.jspecify.annotations.Nullable;

/// A hierarchical navigable small world (HNSW) graph of codes, which are numbered from 0. It cannot
/// remove one. Searches may run concurrently with each other, but not with [#addNext].
public final class VectorGraph {
  /// The heap memory for each code's links.
  public static final int NODE_BYTES = 464;

  private static final int LINKS = 16;
  private static final int BUILD_BEAM_WIDTH = 100;

  /// Fixed, so that a simulation repeats exactly.
  private static final long SEED = 1;

  private final Quantizer quantizer;
  private final IntFunction<Code> codes;
  private final HnswGraphBuilder builder;
  private int size;

  /// Zero vectors are not linked. In many dimensions they are nearer to every vector than most
  /// others are, so they would replace its links and fill every search.
  private final BitSet zeros = new BitSet();

  /// The comparisons of the current [#addNext].
  private int comparisons;

  /// @param nodes the nearest codes that were found
  /// @param compared the number of comparisons
  public record Nearest(List<Integer> nodes, long compared) {}

  public VectorGraph(Quantizer quantizer, IntFunction<Code> codes) throws IOException {
    this.quantizer = quantizer;
    this.codes = codes;
    this.builder = HnswGraphBuilder.create(new Scorer(null), LINKS, BUILD_BEAM_WIDTH, SEED);
  }

  public int size() {
    return size;
  }

  /// Links the code with the number [#size], and returns how many comparisons that took.
  public int addNext() throws IOException {
    comparisons = 0;
    if (codes.apply(size).isZero()) {
      zeros.set(size++);
    } else {
      builder.addGraphNode(size++);
    }
    return comparisons;
  }

  /// Returns up to `count` accepted codes near the query and as many zero vectors, or null if that
  /// takes more comparisons than `comparedMax`.
  public @Nullable Nearest search(Code query, int count, IntPredicate accepts, int comparedMax)
      throws IOException {
    Bits accepted =
        new Bits() {
          @Override
          public boolean get(int node) {
            return accepts.test(node);
          }

          @Override
          public int length() {
            return size;
          }
        };
    KnnCollector found =
        HnswGraphSearcher.search(
            new Scorer(query), count, builder.getGraph(), accepted, comparedMax);
    if (found.earlyTerminated()) {
      return null;
    }
    List<Integer> nodes = new ArrayList<>(count);
    for (ScoreDoc each : found.topDocs().scoreDocs) {
      nodes.add(each.doc);
    }
    zeros.stream().filter(accepts).limit(count).forEach(nodes::add);
    return new Nearest(nodes, found.visitedCount());
  }

  /// Compares one code with those of the graph.
  private final class Scorer implements UpdateableRandomVectorScorer, RandomVectorScorerSupplier {
    private final boolean isBuilding;
    private @Nullable Code own;

    /// @param query null while building
    Scorer(@Nullable Code query) {
      this.own = query;
      this.isBuilding = query == null;
    }

    /// The square root keeps the order, and brings almost any dot product into the range of a
    /// float.
    @Override
    public float score(int node) {
      if (isBuilding) {
        comparisons++;
      }
      double similarity = quantizer.similarity(Objects.requireNonNull(own), codes.apply(node), 0);
      double root = Math.copySign(Math.sqrt(Math.abs(similarity)), similarity);
      return (float) Math.clamp(root, -Float.MAX_VALUE, Float.MAX_VALUE);
    }

    @Override
    public void setScoringOrdinal(int node) {
      own = codes.apply(node);
    }

    @Override
    public int maxOrd() {
      return size;
    }

    @Override
    public Scorer scorer() {
      return new Scorer(null);
    }

    @Override
    public Scorer copy() {
      return new Scorer(null);
    }
  }
}
