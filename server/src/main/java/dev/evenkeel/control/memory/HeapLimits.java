package dev.evenkeel.control.memory;

import dev.evenkeel.cluster.catalogue.Room;
import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.cluster.message.HealthVerdict.Problem;
import dev.evenkeel.cluster.message.NodeReport;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.platform.memory.Heap;
import dev.evenkeel.platform.task.Lifecycle;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Compares the catalogue with the heap of each reachable process. Thread-safe, and never blocks.
public final class HeapLimits implements Room {
  private static final int COPIES = 3;
  private static final double NEAR = 0.8;
  private static final String SINGLE_PROCESS = "the server";

  /// Every process may hold the route and the key range of every partition.
  private static final int ROUTE_BYTES = 256;

  /// A table's counts, statistics and token buckets, in every process that serves it.
  private static final int TABLE_BYTES = 4 << 10;

  private final RegionView region;
  private final SystemPartition system;
  private final Heap heap;

  /// What a process needs of one share of its heap.
  ///
  /// @param process such as `node 2`
  /// @param divisor the heap is this many times the share
  private record Usage(String process, long bytes, long heapBytes, int divisor) {
    double fill() {
      return (double) bytes * divisor / heapBytes;
    }

    String amounts() {
      return Math.ceilDiv(bytes, 1 << 20)
          + " MB on "
          + process
          + ", whose limit is "
          + ((heapBytes / divisor) >> 20)
          + " MB";
    }

    String remedy() {
      String setting = Heap.settingFor(bytes * divisor);
      // Other nodes may be nearly as full.
      return process.equals(SINGLE_PROCESS)
          ? "restart the server with " + setting
          : "give every node at least " + setting;
    }
  }

  private HeapLimits(RegionView region, SystemPartition system, Heap heap) {
    this.region = region;
    this.system = system;
    this.heap = heap;
  }

  /// Counts the region towards the heap's shares, and limits its catalogue.
  public static HeapLimits start(
      RegionView region, SystemPartition system, Heap heap, Lifecycle lifecycle) {
    HeapLimits limits = new HeapLimits(region, system, heap);
    lifecycle.add(heap.tables().track(limits::localReplicaBytes));
    lifecycle.add(heap.catalogue().track(limits::catalogueBytes));
    region.catalogue().limit(limits);
    return limits;
  }

  /// Fails a start that would run out of memory while it reads the catalogue. Blocks.
  public static void requireLoadable(SystemPartition system, Heap heap) throws IOException {
    long bytes = system.heapBytesToLoad();
    if (bytes > heap.bytes() / 2) {
      throw new IOException(
          "the catalogue needs "
              + (bytes >> 20)
              + " MB, and the heap has only "
              + (heap.bytes() >> 20)
              + " MB; start with "
              + Heap.settingFor(bytes * Heap.PER_CATALOGUE));
    }
  }

  @Override
  public void requireForPartitions(long added) {
    Usage usage = fullestByReplicas(added);
    String subject =
        "Not enough memory for " + added + (added == 1 ? " more partition" : " more partitions");
    if (usage.fill() > 1) {
      throw ApiException.of(
          ApiException.Kind.LIMIT_EXCEEDED,
          subject
              + ": replicas would take "
              + usage.amounts()
              + ". Delete tables or indexes and wait until they are gone, or "
              + usage.remedy());
    }
    if (heap.freeForItems() < added * region.localNodes().size() * Heap.REPLICA_BYTES
        && heap.items().reservedBytes() > 0) {
      throw ApiException.of(
          ApiException.Kind.LIMIT_EXCEEDED,
          subject + ": in-memory items fill the heap. Delete tables, or raise --memory");
    }
  }

  @Override
  public void requireForRecords(ApiException.Kind error) {
    Usage usage = fullestByCatalogue();
    if (usage.fill() > 1) {
      throw ApiException.of(
          error,
          "Not enough memory for a larger catalogue: it takes "
              + usage.amounts()
              + ". Delete tables, backups, tags or policies, or "
              + usage.remedy());
    }
  }

  /// Reports the shares that are near their limit.
  public List<Problem> problems() {
    List<Problem> problems = new ArrayList<>();
    Usage replicas = fullestByReplicas(0);
    if (replicas.fill() >= NEAR) {
      problems.add(
          new Problem(
              "memory for replicas",
              "near the limit",
              "replicas take "
                  + replicas.amounts()
                  + "; beyond it, new tables, indexes and splits are rejected: delete tables, or "
                  + replicas.remedy(),
              "the memory for replicas is no longer near its limit"));
    }
    Usage records = fullestByCatalogue();
    if (records.fill() >= NEAR) {
      problems.add(
          new Problem(
              "memory for the catalogue",
              "near the limit",
              "the catalogue takes "
                  + records.amounts()
                  + "; beyond it, new tables, backups, tags and policies are rejected: delete some, or "
                  + records.remedy(),
              "the memory for the catalogue is no longer near its limit"));
    }
    return problems;
  }

  private Usage fullestByReplicas(long added) {
    List<Usage> all = new ArrayList<>();
    long own = heap.tables().reservedBytes() + localReplicaBytes(added) - localReplicaBytes();
    all.add(new Usage(localName(), own, heap.bytes(), Heap.PER_TABLES));
    for (long node : remoteNodes()) {
      NodeReport report = region.peers().status(node).report();
      long bytes = replicaBytes(node, report.replicas(), added);
      all.add(new Usage(name(node), bytes, report.heapBytes(), Heap.PER_TABLES));
    }
    return Collections.max(all, Comparator.comparingDouble(Usage::fill));
  }

  private Usage fullestByCatalogue() {
    List<Usage> all = new ArrayList<>();
    all.add(
        new Usage(localName(), heap.catalogue().reservedBytes(), heap.bytes(), Heap.PER_CATALOGUE));
    long bytes = catalogueBytes();
    for (long node : remoteNodes()) {
      long heapBytes = region.peers().status(node).report().heapBytes();
      all.add(new Usage(name(node), bytes, heapBytes, Heap.PER_CATALOGUE));
    }
    return Collections.max(all, Comparator.comparingDouble(Usage::fill));
  }

  /// Returns the nodes of other processes that have reported their heap.
  private Set<Long> remoteNodes() {
    Set<Long> nodes = new TreeSet<>(region.connected());
    region.localNodes().forEach(node -> nodes.remove(node.self()));
    nodes.removeIf(node -> region.peers().status(node).report().heapBytes() == 0);
    return nodes;
  }

  private long catalogueBytes() {
    return system.heapBytes()
        + ROUTE_BYTES * region.catalogue().groups()
        + (long) TABLE_BYTES * region.catalogue().tableCount();
  }

  private long localReplicaBytes() {
    return localReplicaBytes(0);
  }

  private long localReplicaBytes(long added) {
    return region.localNodes().stream()
        .mapToLong(node -> replicaBytes(node.self(), node.replicaCount(), added))
        .sum();
  }

  /// The catalogue is ahead of a node while tables are being created. A node is ahead of its even
  /// part while it replaces another, or keeps the streams of deleted tables.
  private long replicaBytes(long node, int open, long added) {
    double part = partOf(node);
    double replicas = Math.max(open, part * region.catalogue().groups()) + part * added;
    return (long) (replicas * Heap.REPLICA_BYTES);
  }

  /// Returns the fraction of all groups that have a replica on the node, once they are balanced.
  private double partOf(long node) {
    Zones zones = region.zones();
    String zone = zones.of(node);
    if (zone.isEmpty() || zones.isLeaving(node)) {
      return 0;
    }
    List<String> staying = new ArrayList<>();
    zones
        .zones()
        .forEach((number, each) -> {
          if (!zones.published().leaving().contains(number)) {
            staying.add(each);
          }
        });
    long count = staying.stream().distinct().count();
    long sharers = count < COPIES ? staying.size() : count * Collections.frequency(staying, zone);
    return Math.min(1, (double) COPIES / sharers);
  }

  private String localName() {
    return region.zones().mayGrow() ? name(region.localNodes().self()) : SINGLE_PROCESS;
  }

  private String name(long node) {
    return region.zones().of(node).isEmpty() ? "a router" : "node " + NodeIdentity.node(node);
  }
}
