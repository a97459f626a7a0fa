package dev.evenkeel.frontend.api.scaling;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.ProvisionedUnits;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Identifies a scalable target in requests and responses.
///
/// @param namespace the service namespace, `dynamodb`
/// @param resource `table/<name>` or `table/<name>/index/<name>`
/// @param dimension for example `dynamodb:table:ReadCapacityUnits`
record TargetId(String namespace, String resource, String dimension) {
  static final String DYNAMODB = "dynamodb";

  static TargetId of(ProvisionedUnits units) {
    @Nullable TableIndex index = units.index();
    String table = "table/" + units.table().name();
    return new TargetId(
        DYNAMODB,
        index == null ? table : table + "/index/" + index.name(),
        DYNAMODB
            + (index == null ? ":table:" : ":index:")
            + (units.writes() ? "WriteCapacityUnits" : "ReadCapacityUnits"));
  }

  /// Whether this target matches a list request's namespace and dimension.
  boolean matches(Members request, Member<String> ofNamespace, Member<String> ofDimension) {
    return namespace.equals(request.need(ofNamespace))
        && dimension.equals(request.get(ofDimension, dimension));
  }

  static void checkFilter(boolean hasResource, boolean hasDimension) {
    if (hasDimension && !hasResource) {
      throw ApiException.validation("Scalable dimension cannot be provided without a resource ID.");
    }
  }

  /// Returns the key that orders targets in lists.
  String sortKey() {
    return resource + " " + dimension;
  }

  void write(JsonOut out) {
    out.string("ServiceNamespace", namespace)
        .string("ResourceId", resource)
        .string("ScalableDimension", dimension);
  }

  /// The three input members that identify a target.
  record Parts(Member<String> namespace, Member<String> resource, Member<String> dimension) {
    /// Appends these members to an input structure.
    static Parts declare(Structure.Builder input) {
      return new Parts(
          input.required("ServiceNamespace", ScalingShapes.NAMESPACE),
          input.required("ResourceId", ScalingShapes.ID),
          input.required("ScalableDimension", ScalingShapes.DIMENSION));
    }

    TargetId of(Members request) {
      return new TargetId(request.need(namespace), request.need(resource), request.need(dimension));
    }
  }

  /// The three input members that filter a list request.
  record Filter(Member<String> namespace, Member<String> resource, Member<String> dimension) {
    /// Appends these members to an input structure.
    static Filter declare(Structure.Builder input) {
      return new Filter(
          input.required("ServiceNamespace", ScalingShapes.NAMESPACE),
          input.optional("ResourceId", ScalingShapes.ID),
          input.optional("ScalableDimension", ScalingShapes.DIMENSION));
    }

    /// Validates the request's filter and returns it as a predicate.
    Predicate<TargetId> of(Members request) {
      checkFilter(request.has(resource), request.has(dimension));
      return name ->
          name.matches(request, namespace, dimension)
              && name.resource.equals(request.get(resource, name.resource));
    }
  }

  ApiException notRegistered() {
    return notFound("No scalable target registered", "");
  }

  /// @param prefix the start of the message, stating what was not found
  /// @param suffix text to append after the target's identifiers
  ApiException notFound(String prefix, String suffix) {
    return ApiException.of(
        ApiException.Kind.OBJECT_NOT_FOUND,
        prefix
            + " for service namespace: "
            + namespace
            + ", resource ID: "
            + resource
            + ", scalable dimension: "
            + dimension
            + suffix);
  }
}
