package dev.evenkeel.cluster.memds;

import dev.evenkeel.cluster.message.Route;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.simulation.Axis;
import dev.evenkeel.simulation.Chart;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/// Benchmarks the partition map with 1,000 to 1,000,000 partitions. Measures the memory per
/// partition and the random-key lookups per second on one thread. `MapSize DIRECTORY` prints the
/// results and writes a chart to that directory.
///
/// The targets are at most 100 bytes per partition and at least a million lookups per second.
final class MapSize {
  private static final List<Integer> PARTITIONS = List.of(1_000, 10_000, 100_000, 1_000_000);
  private static final int NODES = 1_000;
  private static final int ZONES = 3;
  private static final int PREFIX_BYTES = Long.BYTES + 1;
  private static final int HASH_BYTES = 16;
  private static final int LOOKUPS = 5_000_000;
  private static final int ROUNDS = 5;

  private final SplittableRandom random = new SplittableRandom(1);
  private final long[] nodes = new long[NODES];

  /// The table ID of each partition.
  private final long[] tables;

  private MapSize(int partitions) {
    this.tables = new long[partitions];
    for (int i = 0; i < NODES; i++) {
      nodes[i] = NodeIdentity.of(i + 1, random.nextLong(1L << 48));
    }
  }

  /// @param whole bytes per partition, including the group index
  /// @param tree bytes per partition in the tree alone
  /// @param lookups lookups per second
  private record Size(double whole, double tree, double lookups) {}

  static void main(String[] arguments) throws IOException {
    // The heap of a new JVM still shrinks, by more than the smallest map takes. Discard one run.
    new MapSize(PARTITIONS.getFirst()).measure();
    List<Size> sizes = new ArrayList<>();
    for (int partitions : PARTITIONS) {
      Size size = new MapSize(partitions).measure();
      sizes.add(size);
      System.out.println(
          text(
              "%,d partitions: %.0f bytes each, %.0f with the index of the groups; "
                  + "%.2f million look-ups a second",
              partitions, size.tree, size.whole, size.lookups / 1e6));
    }
    Axis axis = Axis.of(PARTITIONS.stream().map(each -> text("%,d partitions", each)).toList());
    new Chart("Partition map size and lookup rate")
        .panel("bytes per partition", axis)
        .line("tree only", sizes.stream().mapToDouble(Size::tree).toArray())
        .line("tree and index by group ID", sizes.stream().mapToDouble(Size::whole).toArray())
        .panel("millions of random-key lookups per second on one core", axis)
        .line("floor lookup", sizes.stream().mapToDouble(size -> size.lookups / 1e6).toArray())
        .write(Path.of(arguments[0]).resolve("map-of-partitions.svg"));
  }

  @SuppressWarnings("AnnotateFormatMethod")
  private static String text(String format, Object... values) {
    return String.format(Locale.ROOT, format, values);
  }

  private Size measure() {
    long empty = heap();
    PartitionMap map = fill();
    double whole = (double) (heap() - empty) / map.size();
    PerkleTree tree = map.tree();
    map = null;
    double alone = (double) (heap() - empty) / tree.size();
    double[] rounds = new double[ROUNDS];
    Arrays.setAll(rounds, _ -> lookups(tree));
    Arrays.sort(rounds);
    return new Size(whole, alone, rounds[ROUNDS / 2]);
  }

  /// Builds a map in which most tables are small and a few have most of the partitions. Each table
  /// starts with four partitions, and the split points are random hashes.
  private PartitionMap fill() {
    PartitionMap map = new PartitionMap();
    long number = 2;
    int created = 0;
    while (created < tables.length) {
      int count = (int) Math.min(tables.length - created, 4 / Math.pow(random.nextDouble(), 0.8));
      long table = number;
      List<Bytes> bounds = new ArrayList<>(List.of(new Bytes(new byte[0])));
      for (int i = 1; i < count; i++) {
        byte[] bound = new byte[HASH_BYTES];
        random.nextBytes(bound);
        bounds.add(new Bytes(bound));
      }
      bounds.sort(null);
      bounds.add(new Bytes(new byte[0]));
      for (int i = 0; i < count; i++) {
        map.learn(route(new Partition(++number, table, bounds.get(i), bounds.get(i + 1))));
        tables[created++] = table;
      }
      number++;
    }
    return map;
  }

  /// Returns a route with one member in each zone.
  private Route route(Partition partition) {
    List<Member> members = new ArrayList<>();
    for (int zone = 0; zone < ZONES; zone++) {
      int node = random.nextInt(NODES / ZONES) * ZONES + zone;
      members.add(new Member(nodes[node], Member.Kind.STORAGE));
    }
    long leader = members.get(random.nextInt(ZONES)).node();
    return new Route(partition, leader, 1 + random.nextInt(300), Configuration.first(members));
  }

  private double lookups(PerkleTree tree) {
    byte[] key = new byte[PREFIX_BYTES + HASH_BYTES + 12];
    key[Long.BYTES] = 1;
    ByteBuffer view = ByteBuffer.wrap(key);
    // Pick the tables in advance and read them sequentially, so that picking adds no cache misses.
    long[] requested = random.ints(LOOKUPS, 0, tables.length).mapToLong(at -> tables[at]).toArray();
    int found = 0;
    long startNanos = System.nanoTime();
    for (int i = 0; i < LOOKUPS; i++) {
      view.putLong(0, requested[i]);
      view.putLong(PREFIX_BYTES, random.nextLong());
      byte[] entry = tree.floor(key);
      found += entry != null && Arrays.equals(entry, 2, 10, key, 0, 8) ? 1 : 0;
    }
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    if (found != LOOKUPS) {
      throw new AssertionError(found + " of " + LOOKUPS + " keys are in a partition");
    }
    return LOOKUPS / seconds;
  }

  private static long heap() {
    System.gc();
    System.gc();
    Runtime runtime = Runtime.getRuntime();
    return runtime.totalMemory() - runtime.freeMemory();
  }
}
