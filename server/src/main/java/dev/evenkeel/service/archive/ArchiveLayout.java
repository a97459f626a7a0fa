package dev.evenkeel.service.archive;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The object names of a region's logs and snapshots in the archive.
///
/// @param region the ID of the timeline
record ArchiveLayout(String region) {
  /// The parent directory of all regions.
  static final String REGIONS = "regions/";

  private static final HexFormat HEX = HexFormat.of();
  private static final Pattern NUMBER = Pattern.compile("[0-9a-f]{16}");

  /// Formats a number as fixed-width hexadecimal, so that names sort in numeric order.
  static String number(long value) {
    return HEX.toHexDigits(value);
  }

  /// Formats several numbers, separated by dashes.
  static String joined(long... values) {
    return Arrays.stream(values).mapToObj(ArchiveLayout::number).collect(Collectors.joining("-"));
  }

  /// Parses the numbers in the name of an object or subdirectory. Returns none for a foreign file.
  static long[] numbers(String directory, String name) {
    String[] parts = name.substring(directory.length()).split("-", -1);
    return Arrays.stream(parts).allMatch(NUMBER.asMatchPredicate())
        ? Arrays.stream(parts).mapToLong(HexFormat::fromHexDigitsToLong).toArray()
        : new long[0];
  }

  private String directory(String kind) {
    return REGIONS + region + "/" + kind + "/";
  }

  /// Returns the parent directory of all groups' logs.
  String logs() {
    return directory("log");
  }

  /// Returns the directory of a group's log batches.
  String log(long group) {
    return logs() + number(group) + "/";
  }

  /// Returns the parent directory of all groups' snapshot manifests.
  String allSnapshots() {
    return directory("snapshots");
  }

  /// Returns the directory of a group's snapshot manifests, one per complete snapshot.
  String snapshots(long group) {
    return allSnapshots() + number(group) + "/";
  }

  /// Returns the parent directory of all groups' snapshot data.
  String pairs() {
    return directory("pairs");
  }

  /// Returns the directory of the key-value pairs of a group's snapshots.
  String pairs(long group) {
    return pairs() + number(group) + "/";
  }

  /// Returns the directory of markers for gaps in the logs.
  String gaps() {
    return directory("gaps");
  }

  /// Returns the directory of markers that record when archiving of a group ended.
  String unneeded() {
    return directory("unneeded");
  }

  /// Returns the parent directory of all nodes' journals.
  String journals() {
    return directory("journal");
  }

  String journal(int node) {
    return journals() + number(node) + "/";
  }

  /// Returns the directory of the [WriterClaim]s.
  String writers() {
    return directory("writers");
  }

  /// Returns the directory of each node's archive watermarks in cluster version 2.
  String watermarks() {
    return directory("progress");
  }
}
