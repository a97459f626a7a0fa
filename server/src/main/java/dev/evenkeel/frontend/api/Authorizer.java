package dev.evenkeel.frontend.api;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.IamEntity;
import dev.evenkeel.cluster.catalogue.TableSelection;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.ResourcePolicy;
import dev.evenkeel.frontend.policy.Access;
import dev.evenkeel.frontend.policy.Context;
import dev.evenkeel.frontend.policy.Decision;
import dev.evenkeel.frontend.policy.Policy;
import dev.evenkeel.frontend.policy.Principal;
import dev.evenkeel.frontend.policy.StoredPolicies;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.memory.HeapCache;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Decides whether a caller may perform an action, and records denials. It uses only this process's
/// view of the catalogue, and never blocks. Thread-safe.
public final class Authorizer {
  private final Catalogue catalogue;
  private final Arns arns;
  private final Clock clock;
  private final AuditLog audit;
  private final Supplier<Optional<Authorizer>> home;
  private final StoredPolicies policies;
  private final TableSelection tablesWithPolicies;

  /// @param home another region of this process, whose users and roles are also valid in this one
  public Authorizer(
      Catalogue catalogue,
      Arns arns,
      Clock clock,
      AuditLog audit,
      Supplier<Optional<Authorizer>> home,
      HeapCache cache) {
    this.policies = new StoredPolicies(cache);
    this.home = home;
    this.catalogue = catalogue;
    this.arns = arns;
    this.clock = clock;
    this.audit = audit;
    this.tablesWithPolicies =
        catalogue.select(table ->
            (table.policy() != null && table.policy().isEnforced())
                || table.derivedState().streams().metadata().values().stream()
                    .anyMatch(stream -> stream.policy() != null));
  }

  public StoredPolicies policies() {
    return policies;
  }

  public AuditLog audit() {
    return audit;
  }

  /// Checks every permission that a request needs.
  ///
  /// @param action the operation's own action
  /// @throws ApiException an AccessDeniedException for the first one that is missing
  public void check(Origin origin, String action, Consumer<Needs> declaration) {
    if (!origin.principal().isRoot() || !tablesWithPolicies.isEmpty()) {
      declaration.accept(needs(origin, action, access -> require(origin, access)));
    }
  }

  /// Whether a request would be allowed if it set no condition keys of its own. Records nothing.
  ///
  /// @param table null for an action without a resource
  public boolean allows(Origin origin, String action, @Nullable String table) {
    List<Access> accesses = new ArrayList<>();
    needs(origin, action, accesses::add).table(table);
    return accesses.stream().allMatch(each -> Decision.of(origin.principal(), each).isAllowed());
  }

  /// Returns a declaration that passes each access to `sink` instead of checking it.
  public Needs needs(Origin origin, String action, Consumer<Access> sink) {
    return new Needs(this, origin, action, sink);
  }

  /// @throws ApiException an AccessDeniedException unless the access is allowed
  public void require(Origin origin, Access access) {
    try {
      Decision decision = Decision.of(origin.principal(), access);
      if (!decision.isAllowed()) {
        throw ApiException.of(
            ApiException.Kind.ACCESS_DENIED, decision.message(origin.principal(), access));
      }
    } catch (ApiException denial) {
      audit.denial(origin, access.action(), access.resource(), denial);
      throw denial;
    }
  }

  /// A proxy's own address could pass an `Allow`, and no address could pass a `Deny`. A policy that
  /// needs an unknown address therefore denies the request.
  private static List<String> sourceIp(Origin origin) {
    if (!origin.isVerified()) {
      throw ApiException.of(
          ApiException.Kind.ACCESS_DENIED,
          "A policy depends on aws:SourceIp, but the request's Evenkeel-Client header is not valid."
              + " Pass the load balancer's secret to this server with --proxy-secret-file.");
    }
    return origin.address() == null ? List.of() : List.of(origin.address());
  }

  /// Returns the condition keys that every request has.
  public Context context(Origin origin) {
    return key ->
        switch (key.kind()) {
          case SOURCE_IP -> sourceIp(origin);
          case SECURE_TRANSPORT -> List.of(Boolean.toString(origin.isSecure()));
          case CURRENT_TIME ->
              List.of(Instant.ofEpochSecond(clock.wallMillis() / 1_000).toString());
          case EPOCH_TIME -> List.of(Long.toString(clock.wallMillis() / 1_000));
          case REQUESTED_REGION -> List.of(arns.region());
          case RESOURCE_ACCOUNT -> List.of(Principal.ACCOUNT);
          case VIA_SERVICE -> List.of("false");
          default -> origin.principal().context().values(key);
        };
  }

  /// Returns the parsed policy, or null if there is none that is enforced.
  @Nullable Policy policy(@Nullable ResourcePolicy stored) {
    return stored instanceof ResourcePolicy(var document, _, var ids) && ids != null
        ? policies.of(document, Policy.Type.RESOURCE, ids)
        : null;
  }

  /// See [Policy#defect]. A table keeps its ARN if the region is renamed.
  public Optional<String> defect(Policy policy) {
    if (policy.defect(List.of(arns.region())).isEmpty()) {
      return Optional.empty();
    }
    Stream<String> ofTables =
        catalogue.tables().stream().map(table -> table.arn().split(":", -1)[3]);
    return policy.defect(Stream.concat(Stream.of(arns.region()), ofTables).distinct().toList());
  }

  /// Returns the unique IDs of the existing users and roles that a policy names, by ARN.
  public Map<String, String> principalIds(Policy policy) {
    Map<String, String> ids = new TreeMap<>();
    home.get().ifPresent(other -> ids.putAll(other.principalIds(policy)));
    for (String arn : policy.principals()) {
      for (IamEntity.Kind kind : List.of(IamEntity.Kind.USER, IamEntity.Kind.ROLE)) {
        @Nullable IamEntity entity =
            catalogue.iam().find(kind, arn.substring(arn.lastIndexOf('/') + 1));
        if (entity != null && Arns.of(entity).equals(arn)) {
          ids.put(arn, entity.id());
        }
      }
    }
    return ids;
  }

  public Catalogue catalogue() {
    return catalogue;
  }

  Arns arns() {
    return arns;
  }
}
