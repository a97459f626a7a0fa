package dev.evenkeel.control.slow;

import java.util.Locale;

/// Why a request was slow or failed.
///
/// @param node the number of the node or router to look at
record Cause(Kind kind, int node, String message) {
  /// The manual's troubleshooting page has a remedy for each kind.
  enum Kind {
    SLOW_DISK,
    SLOW_LINK,
    UNRESPONSIVE,
    CPU,
    HOT_KEY,
    DELETED_ITEMS,
    THROTTLED,
    QUEUE,
    STORAGE,
    NO_LEADER,
    QUORUM,
    ROUTER,
    FAILED,
    UNKNOWN;

    String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }
}
