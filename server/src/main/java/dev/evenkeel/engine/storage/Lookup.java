package dev.evenkeel.engine.storage;

/// The result of looking up a key without reading from disk.
public sealed interface Lookup {
  /// The key does not exist.
  Lookup ABSENT = new Absent();

  /// The result is not in memory; use [ItemStore#get].
  Lookup ON_DISK = new OnDisk();

  /// The key's latest value.
  final class Found implements Lookup {
    private final byte[] value;

    public Found(byte[] value) {
      this.value = value;
    }

    public byte[] value() {
      return value;
    }
  }

  /// See [Lookup#ABSENT].
  record Absent() implements Lookup {}

  /// See [Lookup#ON_DISK].
  record OnDisk() implements Lookup {}
}
