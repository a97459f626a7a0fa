package dev.evenkeel.suite;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;

/// The images of Fashion-MNIST (Zalando Research, MIT licence) as vectors, from the Debian package
/// `dataset-fashion-mnist`.
final class FashionMnist {
  static final Path DIRECTORY = Path.of("/usr/share/datasets/fashion-mnist");
  static final int DIMENSIONS = 784;

  private static final int HEADER_BYTES = 16;

  private FashionMnist() {}

  /// @param set `train` or `t10k`
  static List<byte[]> read(String set) throws IOException {
    List<byte[]> images = new ArrayList<>();
    try (InputStream in =
        new GZIPInputStream(
            Files.newInputStream(DIRECTORY.resolve(set + "-images-idx3-ubyte.gz")))) {
      in.skipNBytes(HEADER_BYTES);
      for (byte[] image = in.readNBytes(DIMENSIONS);
          image.length > 0;
          image = in.readNBytes(DIMENSIONS)) {
        images.add(image);
      }
    }
    return images;
  }

  /// Returns a new image that is as typical as the given one.
  static byte[] mirrored(byte[] image) {
    int side = (int) Math.sqrt(DIMENSIONS);
    byte[] mirrored = new byte[DIMENSIONS];
    for (int i = 0; i < DIMENSIONS; i++) {
      mirrored[i] = image[i - i % side + side - 1 - i % side];
    }
    return mirrored;
  }

  static int squaredDistance(byte[] a, byte[] b) {
    int sum = 0;
    for (int i = 0; i < DIMENSIONS; i++) {
      int difference = Byte.toUnsignedInt(a[i]) - Byte.toUnsignedInt(b[i]);
      sum += difference * difference;
    }
    return sum;
  }

  /// Returns an image as a JSON array of attribute values.
  static String json(byte[] image) {
    return IntStream.range(0, DIMENSIONS)
        .mapToObj(i -> "{\"N\":\"" + Byte.toUnsignedInt(image[i]) + "\"}")
        .collect(Collectors.joining(",", "[", "]"));
  }
}
