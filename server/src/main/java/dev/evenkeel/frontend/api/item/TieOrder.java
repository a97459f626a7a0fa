package dev.evenkeel.frontend.api.item;

/// The order in which a read returns the index entries that have the same index key.
///
/// They are stored in the order of their table keys. AWS orders them by a hash of those keys, so a
/// test that relies on the stored order would fail there.
public enum TieOrder {
  STORED,

  /// Fails such a test, and at most doubles the cost of a page.
  REVERSED,

  /// Like AWS's order, with another hash. A page that begins or ends inside a run of ties must read
  /// that whole run.
  HASHED
}
