package dev.evenkeel.frontend.api.table;

import dev.evenkeel.data.model.ApiException;
import java.util.EnumSet;
import java.util.Set;

/// The kinds of change in one UpdateTable request. Only a few can be combined, and AWS has a
/// specific error message for each invalid combination.
final class RequestedChanges {
  private static final String INVALID = "One or more parameter values were invalid: ";
  private static final String ALONE = " must be the only operation in the request";

  /// The kinds of change. The exclusive ones come first, in the order in which AWS reports them.
  enum Part {
    REPLICAS,
    DISASSOCIATION_PROTECTION,
    ENCRYPTION,
    TABLE_CLASS,
    DELETION_PROTECTION,
    MAXIMA,
    WARM_THROUGHPUT,
    STREAM,

    /// Provisioned capacity, or a switch to provisioned mode.
    UNITS,
    ON_DEMAND,
    INDEX_CAPACITY,
    INDEX_SET
  }

  private final Set<Part> given = EnumSet.noneOf(Part.class);

  RequestedChanges with(Part part, boolean isGiven) {
    if (isGiven) {
      given.add(part);
    }
    return this;
  }

  boolean isEmpty() {
    return given.isEmpty();
  }

  /// @throws ApiException a ValidationException if the changes cannot be combined
  void checkCombination() {
    if (given.size() < 2) {
      return;
    }
    if (given.contains(Part.REPLICAS)) {
      throw invalid("Replica modification" + ALONE);
    }
    if (given.contains(Part.DISASSOCIATION_PROTECTION)) {
      throw invalid("DisassociationProtection modification" + ALONE);
    }
    if (given.contains(Part.ENCRYPTION)) {
      throw invalid("Server-Side Encryption modification" + ALONE);
    }
    if (given.contains(Part.TABLE_CLASS)) {
      throw invalid("TableClass modification" + ALONE);
    }
    if (given.contains(Part.DELETION_PROTECTION)) {
      throw invalid("DeletionProtection modification" + ALONE);
    }
    if (given.contains(Part.MAXIMA)
        && !EnumSet.of(Part.MAXIMA, Part.ON_DEMAND, Part.INDEX_CAPACITY).containsAll(given)) {
      throw invalid(
          "OnDemandThroughput can only be combined with BillingMode in an UpdateTable request");
    }
    if (given.contains(Part.WARM_THROUGHPUT)) {
      throw invalid(
          given.contains(Part.INDEX_SET)
              ? "Create global secondary index cannot be specified when updating WarmThroughput"
              : "WarmThroughput" + ALONE);
    }
    if (given.containsAll(EnumSet.of(Part.STREAM, Part.UNITS))) {
      throw invalid("You cannot modify stream status while updating table IOPS");
    }
    if (given.containsAll(EnumSet.of(Part.INDEX_SET, Part.UNITS))) {
      throw invalid("You cannot create or delete index while updating table IOPS");
    }
    if (given.containsAll(EnumSet.of(Part.INDEX_SET, Part.STREAM))) {
      throw invalid("You cannot create or delete index while changing stream status");
    }
  }

  private static ApiException invalid(String reason) {
    return ApiException.validation(INVALID + reason);
  }
}
