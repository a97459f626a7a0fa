package dev.evenkeel.api.table;

import dev.evenkeel.api.wire.Member;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.model.ApiException;
import java.util.List;

/// Rejects table parameters for unsupported features instead of silently ignoring them. Values that
/// are equivalent to omitting the parameter are accepted.
final class AbsentFeatures {
  private static final String INVALID = "One or more parameter values were invalid: ";

  private AbsentFeatures() {}

  static void refuse(Members request, Member<?> parameter) {
    if (request.has(parameter)) {
      throw ApiException.notSupported(parameter.name());
    }
  }

  static void refuseIndexes(Members request, Member<List<Members>> parameter) {
    if (request.has(parameter) && request.need(parameter).isEmpty()) {
      throw ApiException.validation(INVALID + "List of " + parameter.name() + " is empty");
    }
    refuse(request, parameter);
  }
}
