package dev.evenkeel.frontend.api.schema;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import java.util.List;

/// Rejects table parameters for unsupported features instead of silently ignoring them. Values that
/// are equivalent to omitting the parameter are accepted.
public final class UnsupportedParameters {
  private static final String INVALID = "One or more parameter values were invalid: ";

  private UnsupportedParameters() {}

  public static void reject(Members request, Member<?> parameter) {
    if (request.has(parameter)) {
      throw ApiException.notSupported(parameter.name());
    }
  }

  public static void rejectIndexes(Members request, Member<List<Members>> parameter) {
    if (request.has(parameter) && request.need(parameter).isEmpty()) {
      throw ApiException.validation(INVALID + "List of " + parameter.name() + " is empty");
    }
    reject(request, parameter);
  }
}
