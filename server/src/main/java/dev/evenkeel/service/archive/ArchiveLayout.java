package dev.evenkeel.service.archive;

import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The object names of a region's logs and snapshots in the archive.
///
/// @param region the region's random ID, chosen at bootstrap; no region writes under another's ID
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

  /// Parses the numbers after the last slash of an object name.
  ///
  /// @throws IOException if the name does not consist of exactly `count` numbers
  static long[] numbers(String name, int count) throws IOException {
    String[] parts = name.substring(name.lastIndexOf('/') + 1).split("-", -1);
    if (parts.length != count || !Arrays.stream(parts).allMatch(NUMBER.asMatchPredicate())) {
      throw new IOException("unexpected object in the archive: " + name);
    }
    return Arrays.stream(parts).mapToLong(HexFormat::fromHexDigitsToLong).toArray();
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

  /// Returns the directory of a group's snapshot manifests, one per complete snapshot.
  String snapshots(long group) {
    return directory("snapshots") + number(group) + "/";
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

  /// Returns the directory of each node's latest verification result.
  String verifications() {
    return directory("rehearsals");
  }

  /// Returns the directory of each node's archive watermarks.
  String watermarks() {
    return directory("progress");
  }
}
