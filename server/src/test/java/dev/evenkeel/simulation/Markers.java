package dev.evenkeel.simulation;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Creates unique markers for writes to carry, and tracks which of them are durable on the disks.
public final class Markers {
  private static final String PREFIX = "~w";
  private static final int DIGITS = 10;

  private final Map<Long, Integer> durableSince = new TreeMap<>();

  /// A bit for each disk that holds the marker.
  private final Map<Long, Long> holders = new TreeMap<>();

  private final int copies;
  private long next;
  private int syncs;

  /// @param copies the number of disks that must hold a marker for it to be durable
  public Markers(int copies) {
    this.copies = copies;
  }

  /// Returns a new unique marker.
  public String create() {
    return text(next++);
  }

  private static String text(long number) {
    String digits = Long.toString(number);
    return PREFIX + "0".repeat(DIGITS - digits.length()) + digits;
  }

  /// Whether the marker has ever been synced to the required number of disks.
  public boolean isDurable(String marker) {
    return Long.bitCount(holders.getOrDefault(number(marker), 0L)) >= copies;
  }

  /// Returns, in order, the markers that were first synced between `min` and `max` syncs ago. Only
  /// syncs that made a new marker durable are counted.
  public List<String> syncedAgo(int min, int max) {
    return durableSince.entrySet().stream()
        .filter(entry -> syncs - entry.getValue() >= min && syncs - entry.getValue() <= max)
        .map(entry -> text(entry.getKey()))
        .toList();
  }

  void synced(int disk, byte[] bytes) {
    boolean found = false;
    for (int at = 0; at + PREFIX.length() + DIGITS <= bytes.length; at++) {
      if (bytes[at] == '~' && bytes[at + 1] == 'w') {
        long number = digits(bytes, at + PREFIX.length());
        if (number >= 0) {
          holders.merge(number, 1L << disk, (before, bit) -> before | bit);
          found |= durableSince.putIfAbsent(number, syncs + 1) == null;
        }
      }
    }
    if (found) {
      syncs++;
    }
  }

  private static long digits(byte[] bytes, int from) {
    for (int at = from; at < from + DIGITS; at++) {
      if (bytes[at] < '0' || bytes[at] > '9') {
        return -1;
      }
    }
    return Long.parseLong(new String(bytes, from, DIGITS, US_ASCII));
  }

  private static long number(String marker) {
    return Long.parseLong(marker.substring(PREFIX.length()));
  }
}
