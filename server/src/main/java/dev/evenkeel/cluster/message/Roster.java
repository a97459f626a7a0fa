package dev.evenkeel.cluster.message;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The list of a region's nodes. The same text format is used in messages, in the catalogue and in
/// a node's data directory:
///
/// ```
/// version=7
/// 1=a@10.0.0.1:9000
/// 4=a@[2001:db8::4]:9000
/// leaving=4
/// gone=2 3
/// ```
///
/// @param version increases with every change; 0 for the roster that a process was started with
/// @param nodes by node number
/// @param leaving the nodes whose replicas are being moved to other nodes
/// @param removed the nodes that were removed from the region; their numbers are never reused
public record Roster(
    long version,
    SortedMap<Integer, Location> nodes,
    SortedSet<Integer> leaving,
    SortedSet<Integer> removed) {
  public static final Roster NONE = new Roster(0, new TreeMap<>());

  private static final String VERSION = "version=";
  private static final String LEAVING = "leaving=";
  private static final String GONE = "gone=";
  private static final Pattern NODE =
      Pattern.compile("([0-9]{1,5})=([^@]+)@(?:\\[([^]]+)]|([^\\[:]+)):([0-9]{1,5})");

  /// A node's zone and address.
  ///
  /// @param host the host on which the node listens for peers
  public record Location(String zone, String host, int port) {
    /// Returns `host:port`, or an empty string if the node does not listen for peers.
    public String address() {
      return host.isEmpty() ? "" : (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }

    @Override
    public String toString() {
      return zone + "@" + address();
    }
  }

  public Roster {
    nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
    leaving = Collections.unmodifiableSortedSet(new TreeSet<>(leaving));
    removed = Collections.unmodifiableSortedSet(new TreeSet<>(removed));
  }

  /// Creates a roster without leaving or removed nodes.
  public Roster(long version, SortedMap<Integer, Location> nodes) {
    this(version, nodes, new TreeSet<>(), new TreeSet<>());
  }

  /// Returns the next version, with the node added or its location updated.
  public Roster with(int node, Location location) {
    SortedMap<Integer, Location> next = new TreeMap<>(nodes);
    next.put(node, location);
    return new Roster(version + 1, next, leaving, removed);
  }

  /// Returns the next version, with the node marked or unmarked as leaving.
  public Roster leaving(int node, boolean leaves) {
    SortedSet<Integer> next = without(leaving, node);
    if (leaves) {
      next.add(node);
    }
    return new Roster(version + 1, nodes, next, removed);
  }

  /// Returns the next version, with the node removed.
  public Roster without(int node) {
    SortedMap<Integer, Location> next = new TreeMap<>(nodes);
    next.remove(node);
    SortedSet<Integer> former = new TreeSet<>(removed);
    former.add(node);
    return new Roster(version + 1, next, without(leaving, node), former);
  }

  private static SortedSet<Integer> without(SortedSet<Integer> numbers, int node) {
    SortedSet<Integer> others = new TreeSet<>(numbers);
    others.remove(node);
    return others;
  }

  public @Nullable Location location(int node) {
    return nodes.get(node);
  }

  /// Parses the text format, ignoring unknown lines.
  ///
  /// @throws IllegalArgumentException if the text has no version
  public static Roster parse(String text) {
    long version = -1;
    SortedMap<Integer, Location> nodes = new TreeMap<>();
    SortedSet<Integer> leaving = new TreeSet<>();
    SortedSet<Integer> removed = new TreeSet<>();
    for (String line : text.split("\n", -1)) {
      Matcher node = NODE.matcher(line);
      if (node.matches()) {
        String host = node.group(3) == null ? node.group(4) : node.group(3);
        Location location = new Location(node.group(2), host, Integer.parseInt(node.group(5)));
        nodes.put(Integer.parseInt(node.group(1)), location);
      } else if (line.startsWith(VERSION)) {
        version = Long.parseLong(line.substring(VERSION.length()));
      } else if (line.startsWith(LEAVING)) {
        leaving.addAll(numbers(line.substring(LEAVING.length())));
      } else if (line.startsWith(GONE)) {
        removed.addAll(numbers(line.substring(GONE.length())));
      }
    }
    if (version < 0) {
      throw new IllegalArgumentException("node list has no version: " + text);
    }
    return new Roster(version, nodes, leaving, removed);
  }

  private static List<Integer> numbers(String text) {
    return Stream.of(text.split(" ", -1)).map(Integer::valueOf).toList();
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(VERSION).append(version).append('\n');
    nodes.forEach((node, location) -> text.append(node).append('=').append(location).append('\n'));
    append(LEAVING, leaving, text);
    append(GONE, removed, text);
    return text.toString();
  }

  private static void append(String name, SortedSet<Integer> numbers, StringBuilder text) {
    if (!numbers.isEmpty()) {
      text.append(name)
          .append(numbers.stream().map(String::valueOf).collect(Collectors.joining(" ")))
          .append('\n');
    }
  }
}
