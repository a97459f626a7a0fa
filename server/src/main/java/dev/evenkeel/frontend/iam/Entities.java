package dev.evenkeel.frontend.iam;

import dev.evenkeel.cluster.catalogue.IamEntity;
import dev.evenkeel.cluster.catalogue.IamEntity.Kind;
import dev.evenkeel.cluster.catalogue.IamEntity.PolicyRef;
import dev.evenkeel.cluster.catalogue.IamStore;
import dev.evenkeel.cluster.catalogue.IamView;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.Arns;
import dev.evenkeel.frontend.api.Authorizer;
import dev.evenkeel.frontend.policy.BuiltInPolicy;
import dev.evenkeel.frontend.policy.ConditionKey;
import dev.evenkeel.frontend.policy.Policy;
import dev.evenkeel.frontend.policy.Principal;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.Environment;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Finds, creates and changes IAM entities on behalf of operations, with IAM's errors.
final class Entities {
  private static final String ID_ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
  private static final int ID_CHARS = 21;

  /// The path of the restricted keys in the key file.
  static final String KEY_PATH = "/evenkeel/";

  /// The built-in policies by ARN, which is also their ID.
  private static final Map<String, IamEntity> BUILT_IN = new TreeMap<>();

  static {
    for (BuiltInPolicy each : BuiltInPolicy.values()) {
      String arn = each.arn();
      List<IamEntity.Version> versions = List.of(new IamEntity.Version(1, each.document(), 0));
      BUILT_IN.put(
          arn,
          new IamEntity(
              each.path(),
              each.policyName(),
              arn,
              0,
              Collections.emptySortedMap(),
              IamEntity.Permissions.NONE,
              new IamEntity.ManagedPolicy("", versions, 1, 1)));
    }
  }

  private final IamStore store;
  private final Clock clock;
  private final RandomGenerator random;

  /// Guards `random`.
  private final ReentrantLock lock = new ReentrantLock();

  private final Authorizer authorizer;

  Entities(IamStore store, Authorizer authorizer, Environment environment, Clock clock) {
    this.authorizer = authorizer;
    this.store = store;
    this.clock = clock;
    this.random = environment.entropy().stream("iam-ids");
  }

  /// See [Policy#defect].
  Optional<String> defect(Policy policy) {
    return authorizer.defect(policy);
  }

  IamStore store() {
    return store;
  }

  IamView view() {
    return store.view();
  }

  long nowMillis() {
    return clock.wallMillis();
  }

  /// Returns the kind's name in operations and parameters.
  static String label(Kind kind) {
    return switch (kind) {
      case USER -> "User";
      case ROLE -> "Role";
      case POLICY -> "Policy";
      case PROVIDER -> "OpenIDConnectProvider";
    };
  }

  static Collection<IamEntity> builtInPolicies() {
    return BUILT_IN.values();
  }

  static boolean isBuiltIn(IamEntity entity) {
    return BUILT_IN.containsKey(entity.id());
  }

  static String arn(IamEntity entity) {
    return isBuiltIn(entity) ? entity.id() : Arns.of(entity);
  }

  /// Returns the entity that a request names in the usual parameter of its kind.
  Subject subject(Kind kind, Form form) {
    return switch (kind) {
      case USER, ROLE -> named(kind, form.required(label(kind) + "Name", Form.NAME));
      case POLICY, PROVIDER -> withArn(kind, form.required(label(kind) + "Arn", Form.ARN));
    };
  }

  Subject named(Kind kind, String name) {
    @Nullable IamEntity entity = view().find(kind, name);
    return entity != null
        ? Subject.of(entity)
        : Subject.of(Principal.IAM + kind.resourceType() + "/" + name);
  }

  Subject withArn(Kind kind, String arn) {
    @Nullable IamEntity entity = find(kind, arn);
    return entity == null
        ? Subject.of(arn)
        : new Subject(arn, entity, null, Subject.of(entity).keys(), null, List.of());
  }

  @Nullable IamEntity find(Kind kind, String arn) {
    if (kind == Kind.POLICY && BUILT_IN.containsKey(arn)) {
      return BUILT_IN.get(arn);
    }
    String name =
        arn.substring((kind == Kind.PROVIDER ? arn.indexOf('/') : arn.lastIndexOf('/')) + 1);
    @Nullable IamEntity entity = view().find(kind, name);
    return entity != null && Arns.of(entity).equals(arn) ? entity : null;
  }

  /// Returns null if the policy has been deleted.
  @Nullable IamEntity find(PolicyRef policy) {
    @Nullable IamEntity found = find(Kind.POLICY, policy.arn());
    return found != null && found.id().equals(policy.id()) ? found : null;
  }

  /// @throws ApiException NoSuchEntity if the policy does not exist
  PolicyRef reference(String policyArn) {
    return new PolicyRef(policyArn, withArn(Kind.POLICY, policyArn).existing().id());
  }

  /// Returns the subject of a request that creates an entity.
  static Subject planned(Kind kind, String name, Form form) {
    String boundary = form.optional("PermissionsBoundary", Form.ARN, "");
    SortedMap<String, String> tags = form.tags();
    return Subject.of(Principal.IAM + kind.resourceType() + path(kind, form) + name)
        .with(keys ->
            keys.withRequestTags(tags)
                .with(
                    ConditionKey.Kind.PERMISSIONS_BOUNDARY, boundary.isEmpty() ? null : boundary));
  }

  private static String path(Kind kind, Form form) {
    String path = kind == Kind.PROVIDER ? "/" : form.optional("Path", Form.PATH, "/");
    if (path.startsWith(KEY_PATH)) {
      throw ApiException.validation("The path " + KEY_PATH + " is reserved");
    }
    return path;
  }

  IamEntity create(Kind kind, String name, Form form, IamEntity.Details details) {
    record Rules(String idPrefix, int countMax) {}
    Rules rules =
        switch (kind) {
          case USER -> new Rules("AIDA", 5_000);
          case ROLE -> new Rules("AROA", 1_000);
          case POLICY -> new Rules("ANPA", 1_500);
          case PROVIDER -> new Rules("AOPA", 100);
        };
    checkQuota(view().all(kind).size() + 1, rules.countMax, label(kind) + "sPerAccount");
    String boundary =
        kind == Kind.USER || kind == Kind.ROLE
            ? form.optional("PermissionsBoundary", Form.ARN, "")
            : "";
    IamEntity entity =
        new IamEntity(
            path(kind, form),
            name,
            newId(rules.idPrefix, ID_CHARS),
            nowMillis(),
            form.tags(),
            new IamEntity.Permissions(
                Collections.emptySortedMap(),
                List.of(),
                boundary.isEmpty() ? null : reference(boundary)),
            details);
    if (!store.create(entity)) {
      throw ApiException.of(
          ApiException.Kind.ENTITY_ALREADY_EXISTS,
          label(kind) + " with name " + name + " already exists.");
    }
    return entity;
  }

  /// Changes or deletes the subject's entity, and returns an empty response.
  ///
  /// @param change see [IamStore#change]
  Xml change(Subject subject, Function<IamEntity, @Nullable IamEntity> change) {
    if (isBuiltIn(subject.existing())) {
      throw ApiException.validation("The built-in policy " + subject.arn() + " cannot be changed");
    }
    if (!store.change(subject.existing(), change)) {
      throw notFound(subject.arn());
    }
    return new Xml();
  }

  String newId(String prefix, int chars) {
    lock.lock();
    try {
      StringBuilder id = new StringBuilder(prefix);
      while (id.length() < chars) {
        id.append(ID_ALPHABET.charAt(random.nextInt(ID_ALPHABET.length())));
      }
      return id.toString();
    } finally {
      lock.unlock();
    }
  }

  String requestId() {
    return newId("", ID_CHARS);
  }

  static void checkQuota(int amount, int max, String quota) {
    if (amount > max) {
      throw ApiException.of(
          ApiException.Kind.IAM_LIMIT_EXCEEDED, "Cannot exceed quota for " + quota + ": " + max);
    }
  }

  static ApiException notFound(String what) {
    return ApiException.of(ApiException.Kind.NO_SUCH_ENTITY, what + " cannot be found.");
  }

  static void checkDeletable(boolean isDeletable, String firstStep) {
    if (!isDeletable) {
      throw ApiException.of(
          ApiException.Kind.DELETE_CONFLICT, "Cannot delete entity, must " + firstStep + " first.");
    }
  }
}
