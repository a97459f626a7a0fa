package dev.evenkeel.frontend.api.schema;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.DerivedState;
import dev.evenkeel.data.model.StreamSettings;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.schema.TableShapes.Stream;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import org.jspecify.annotations.Nullable;

/// Validates and applies a StreamSpecification.
///
/// @param given whether the request has a StreamSpecification
/// @param view the requested view type, or null for no stream
public record StreamRules(boolean given, StreamSettings.@Nullable View view) {
  private static final String INVALID = "One or more parameter values were invalid: ";

  /// Parses the specification in a CreateTable request.
  public static StreamRules ofCreation(Members request, Member<Members> parameter) {
    return of(
        request,
        parameter,
        "Table is being created with a stream enabled, UpdateViewType is required",
        "Table is being created with a stream disabled, UpdateViewType should not be specified");
  }

  /// Parses the specification in an UpdateTable request.
  public static StreamRules ofUpdate(Members request, Member<Members> parameter) {
    return of(
        request,
        parameter,
        "If stream is being enabled then UpdateViewType is required",
        "If stream is being disabled, then UpdateViewType must not be specified");
  }

  /// @throws ApiException a ValidationException if the specification is inconsistent
  private static StreamRules of(
      Members request, Member<Members> parameter, String onWithoutView, String offWithView) {
    if (!request.has(parameter)) {
      return new StreamRules(false, null);
    }
    Members stream = request.need(parameter);
    boolean enabled = stream.need(Stream.ENABLED);
    String view = stream.get(Stream.VIEW);
    if (enabled && view == null) {
      throw ApiException.validation(INVALID + onWithoutView);
    }
    if (!enabled && view != null) {
      throw ApiException.validation(INVALID + offWithView);
    }
    return new StreamRules(true, view == null ? null : StreamSettings.View.valueOf(view));
  }

  /// @throws ApiException a ValidationException if the request disables the stream that replication
  ///   needs
  public void checkKept(Table table) {
    if (given && view == null && table.global() != null) {
      throw ApiException.validation("Disabling Stream is not allowed for a Global Table replica.");
    }
  }

  /// Applies the specification to a new table.
  public DerivedState created(DerivedState derivation, long nowMillis) {
    return view == null
        ? derivation
        : derivation.withStreams(derivation.streams().with(view, nowMillis));
  }

  /// @throws ApiException a ValidationException if the stream is already in the requested state
  public DerivedState updated(DerivedState derivation, String table, long nowMillis) {
    if (!given) {
      return derivation;
    }
    boolean on = derivation.streams().current() != null;
    if (on && view != null) {
      throw ApiException.validation("Table already has an enabled stream: TableName: " + table);
    }
    if (!on && view == null) {
      throw ApiException.validation("Table has no stream to disable: TableName: " + table);
    }
    return derivation.withStreams(derivation.streams().with(view, nowMillis));
  }
}
