package dev.evenkeel.engine.vector;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.DistanceFunction;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class VectorGraphTest {
  private static final int DIMENSIONS = 48;
  private final Random random = new Random(1);

  @Test
  void zeroVectorsDoNotHideTheNearestOnes() throws IOException {
    DistanceFunction function = DistanceFunction.EUCLIDEAN;
    List<float[]> all =
        IntStream.range(0, 1_500)
            .mapToObj(i -> i % 10 == 0 ? new float[DIMENSIONS] : clustered())
            .toList();
    Quantizer quantizer = new Quantizer(function, all);
    VectorGraph graph =
        new VectorGraph(quantizer, all.stream().map(quantizer::encode).toList()::get);
    while (graph.size() < all.size()) {
      graph.addNext();
    }

    for (int search = 0; search < 20; search++) {
      float[] query = search == 0 ? new float[DIMENSIONS] : clustered();
      List<Integer> nearest =
          IntStream.range(0, all.size())
              .boxed()
              .sorted(Comparator.comparingDouble(i -> -function.similarity(query, all.get(i))))
              .limit(5)
              .toList();
      assertThat(
              Objects.requireNonNull(
                      graph.search(quantizer.encode(query), 100, _ -> true, 2 * all.size()))
                  .nodes())
          .containsAll(nearest);
    }
  }

  private float[] clustered() {
    Random centre = new Random(random.nextInt(40));
    float[] vector = new float[DIMENSIONS];
    for (int i = 0; i < DIMENSIONS; i++) {
      vector[i] = (float) (centre.nextGaussian() + random.nextGaussian());
    }
    return vector;
  }
}
