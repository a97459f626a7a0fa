package dev.evenkeel.frontend.iam;

import dev.evenkeel.cluster.catalogue.IamEntity;
import dev.evenkeel.frontend.api.Arns;
import dev.evenkeel.frontend.policy.ConditionKey;
import dev.evenkeel.frontend.policy.Context;
import dev.evenkeel.frontend.policy.Policy;
import dev.evenkeel.frontend.policy.SessionTag;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The resource on which a Query request needs its action.
///
/// @param arn empty if the operation needs no permission
/// @param entity the existing entity with this ARN, or null
/// @param policy the resource's own policy, or null
/// @param keys the condition keys of the resource and the request
/// @param webIdentity replaces the principal of an unsigned request; otherwise null
/// @param sessionTags the tags of the session that the request creates
record Subject(
    String arn,
    @Nullable IamEntity entity,
    @Nullable Policy policy,
    Context keys,
    @Nullable WebIdentity webIdentity,
    List<SessionTag> sessionTags) {
  static final Subject OPEN = of("");
  static final Subject ANY = of("*");

  static Subject of(String arn) {
    return new Subject(arn, null, null, Context.EMPTY, null, List.of());
  }

  static Subject of(IamEntity entity) {
    Context keys = Context.EMPTY.withNamed(ConditionKey.Kind.RESOURCE_TAG, entity.tags());
    IamEntity.@Nullable PolicyRef boundary = entity.permissions().boundary();
    if (boundary != null) {
      keys = keys.with(ConditionKey.Kind.PERMISSIONS_BOUNDARY, boundary.arn());
    }
    return new Subject(Arns.of(entity), entity, null, keys, null, List.of());
  }

  Subject with(UnaryOperator<Context> more) {
    return new Subject(arn, entity, policy, more.apply(keys), webIdentity, sessionTags);
  }

  /// Returns the actions that the request needs on the resource.
  List<String> actions(String own) {
    return arn.isEmpty()
        ? List.of()
        : sessionTags.isEmpty() ? List.of(own) : List.of(own, SessionTag.ACTION);
  }

  /// @throws ApiException NoSuchEntity if the entity does not exist
  IamEntity existing() {
    if (entity == null) {
      throw Entities.notFound(arn);
    }
    return entity;
  }
}
