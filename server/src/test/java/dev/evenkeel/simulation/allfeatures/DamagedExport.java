package dev.evenkeel.simulation.allfeatures;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.platform.environment.Bucket;
import dev.evenkeel.platform.runtime.MemoryBucket;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.control.ExportedTables;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.zip.GZIPOutputStream;

/// Changes a key in an export, whose checksum is then wrong. An import must report the damage, and
/// store no item that the export did not have.
record DamagedExport(Cluster cluster, String prefix) {
  private static final int GZIP_TRAILER_BYTES = 8;

  /// @param exported the items of the intact export, of which there must be some
  void checkImport(Map<String, String> exported) {
    try {
      damage(MemoryBucket.in(cluster.bucket.store().objects, ExportedTables.BUCKET));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
    String copy = cluster.deployment.unique("imported");
    String arn = new ExportedTables(cluster.calls).startImport(copy, prefix, "DYNAMODB_JSON");
    ClientResponse result =
        cluster.awaitJob("DescribeImport", "{'ImportArn':'%s'}".formatted(arn), "IN_PROGRESS");
    Guarantee.HONEST.require(
        !result.body().contains("\"COMPLETED\""), "an import ignored damage:", result);
    if (cluster.awaitCreated(copy)) {
      Map<String, String> imported = new Copies(cluster).take(copy);
      Guarantee.EXACT.require(
          exported.entrySet().containsAll(imported.entrySet()), "a damaged export gave", imported);
    }
  }

  private void damage(Bucket bucket) throws IOException {
    String key =
        Collections.max(
                bucket.list(prefix, Integer.MAX_VALUE),
                Comparator.comparingLong(Bucket.Entry::bytes))
            .key();
    String lines = String.join("\n", ExportedTables.lines(bucket, key)) + "\n";
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(compressed)) {
      // The empty lines let a buffered parser deliver the items before it reaches the checksum.
      out.write(
          (lines.replaceFirst("\"p\":\\{\"S\":\"", "$0?") + "\n".repeat(200_000)).getBytes(UTF_8));
    }
    byte[] damaged = compressed.toByteArray();
    damaged[damaged.length - GZIP_TRAILER_BYTES] ^= 1;
    bucket.put(key, damaged);
  }
}
