package dev.evenkeel.frontend.api.admin;

import java.util.List;

/// Operator actions on the archive. All methods block. They throw a ValidationException if the
/// cluster has no archive or its version is too low.
public interface Archives {
  /// Clears the archive's alarm, and returns its message or an empty string.
  String clearAlarm();

  /// Requests an audit of every object.
  ///
  /// @return the request's number
  long requestAudit();

  /// Requests a new snapshot of every archived partition.
  ///
  /// @return the request's number
  long requestSnapshots();

  /// Makes the archive that all running nodes share the cluster's, unless it already is.
  void adopt();

  Status status();

  /// @param auditsUpTo the latest audit request that has been fulfilled
  /// @param objects the number of objects that this audit read
  /// @param findings what this audit found
  /// @param snapshotsUpTo the latest snapshot request that has been fulfilled
  /// @param problem what the operator must attend to, or an empty string
  /// @param warnings that problem, those of other nodes, and anything else that impairs archiving
  record Status(
      String timeline,
      long auditsUpTo,
      long objects,
      List<String> findings,
      long snapshotsUpTo,
      String problem,
      List<String> warnings) {}
}
