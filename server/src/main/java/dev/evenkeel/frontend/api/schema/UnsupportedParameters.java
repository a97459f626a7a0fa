package dev.evenkeel.frontend.api.schema;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;

/// Rejects table parameters for unsupported features instead of silently ignoring them. Values that
/// are equivalent to omitting the parameter are accepted.
public final class UnsupportedParameters {
  private UnsupportedParameters() {}

  public static void reject(Members request, Member<?> parameter) {
    if (request.has(parameter)) {
      throw ApiException.notSupported(parameter.name());
    }
  }
}
