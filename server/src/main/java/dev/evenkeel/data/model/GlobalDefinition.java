package dev.evenkeel.data.model;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The replicas and shared settings of a global table. The coordinator issues each generation, and
/// every region adopts the highest one that it receives.
///
/// @param id random; distinguishes the table from others that have had the same name
/// @param generation increases with each change
/// @param membership the generation that last changed the set of replicas
/// @param capacityGeneration the generation that last set any capacity
/// @param nextNumber the number of the next replica; numbers are never reused
/// @param replicas in ascending order of number
public record GlobalDefinition(
    long id,
    long generation,
    long membership,
    long capacityGeneration,
    int nextNumber,
    List<Replica> replicas,
    SharedSettings settings) {
  public static final int REPLICAS_MAX = 10;

  /// A lost coordinator may have issued generations and numbers that no survivor has received yet.
  /// Its removal skips this many of each.
  private static final int SKIPPED_AFTER_LOSS = 100;

  /// What happens to a replica's table once the other replicas have all its writes.
  public enum Departure {
    NONE,
    DELETE,
    DISASSOCIATE
  }

  /// One region's replica.
  ///
  /// @param regionId the ID of the region's cluster, which changes if the region is restored
  /// @param table the ID of the table in its region, or 0 until the region has created it
  /// @param added the generation that added the replica
  public record Replica(
      int number,
      String region,
      String regionId,
      long table,
      long added,
      Departure departure,
      SharedSettings.Overrides overrides) {
    public boolean isCreated() {
      return table != 0;
    }

    public boolean isLeaving() {
      return departure != Departure.NONE;
    }

    public Replica withTable(long id) {
      return new Replica(number, region, regionId, id, added, departure, overrides);
    }

    Replica with(Departure next) {
      return new Replica(number, region, regionId, table, added, next, overrides);
    }

    Replica with(SharedSettings.Overrides next) {
      return new Replica(number, region, regionId, table, added, departure, next);
    }
  }

  public GlobalDefinition {
    replicas = List.copyOf(replicas);
  }

  /// Returns the definition of a table that has only its own region so far.
  public static GlobalDefinition of(long id, String region, String regionId, Table table) {
    Replica first =
        new Replica(
            1, region, regionId, table.id(), 0, Departure.NONE, SharedSettings.Overrides.NONE);
    return new GlobalDefinition(id, 0, 0, 0, 2, List.of(first), SharedSettings.of(table));
  }

  /// Returns the replica whose region issues the next generation.
  public Replica coordinator() {
    return replicas.getFirst();
  }

  public @Nullable Replica find(int number) {
    return replicas.stream().filter(each -> each.number == number).findFirst().orElse(null);
  }

  public @Nullable Replica find(String region) {
    return replicas.stream().filter(each -> each.region.equals(region)).findFirst().orElse(null);
  }

  public GlobalDefinition plus(String region, String regionId, SharedSettings.Overrides overrides) {
    long next = generation + 1;
    Replica added = new Replica(nextNumber, region, regionId, 0, next, Departure.NONE, overrides);
    return new GlobalDefinition(
        id,
        next,
        next,
        capacityGeneration,
        nextNumber + 1,
        Stream.concat(replicas.stream(), Stream.of(added)).toList(),
        settings);
  }

  /// Records the table that a new replica's region has created. No other table can become that
  /// replica afterwards.
  public GlobalDefinition created(Replica replica, long table) {
    return withMembers(replacing(replica.withTable(table)));
  }

  public GlobalDefinition leaving(Replica replica, Departure departure) {
    return new GlobalDefinition(
        id,
        generation + 1,
        membership,
        capacityGeneration,
        nextNumber,
        replacing(replica.with(departure)),
        settings);
  }

  public GlobalDefinition without(Replica replica) {
    return withMembers(replicas.stream().filter(each -> each.number != replica.number).toList());
  }

  /// Returns the same table with other replicas, under another generation.
  GlobalDefinition at(long otherGeneration, List<Replica> next) {
    return new GlobalDefinition(
        id, otherGeneration, membership, capacityGeneration, nextNumber, next, settings);
  }

  /// Removes the replicas of lost regions, and cancels planned removals.
  public GlobalDefinition withoutLost(Collection<String> regions) {
    long next = generation + SKIPPED_AFTER_LOSS;
    List<Replica> left =
        replicas.stream()
            .filter(each -> !regions.contains(each.region))
            .map(each -> each.with(Departure.NONE))
            .toList();
    return new GlobalDefinition(
        id, next, next, capacityGeneration, nextNumber + SKIPPED_AFTER_LOSS, left, settings);
  }

  public GlobalDefinition overriding(Replica replica, SharedSettings.Overrides overrides) {
    return new GlobalDefinition(
        id,
        generation + 1,
        membership,
        generation + 1,
        nextNumber,
        replacing(replica.with(overrides)),
        settings);
  }

  /// @param setsCapacity whether every region must replace the capacity that its auto scaling has
  ///   chosen
  public GlobalDefinition with(SharedSettings next, boolean setsCapacity) {
    return new GlobalDefinition(
        id,
        generation + 1,
        membership,
        setsCapacity ? generation + 1 : capacityGeneration,
        nextNumber,
        replicas.stream().map(each -> each.with(each.overrides.within(next))).toList(),
        next);
  }

  private GlobalDefinition withMembers(List<Replica> next) {
    return new GlobalDefinition(
        id, generation + 1, generation + 1, capacityGeneration, nextNumber, next, settings);
  }

  private List<Replica> replacing(Replica next) {
    return replicas.stream().map(each -> each.number == next.number ? next : each).toList();
  }
}
