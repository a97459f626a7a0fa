package dev.evenkeel.frontend.iam;

import dev.evenkeel.cluster.catalogue.IamEntity;
import dev.evenkeel.cluster.catalogue.IamEntity.Kind;
import dev.evenkeel.cluster.catalogue.IamEntity.PolicyRef;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.Arns;
import dev.evenkeel.frontend.auth.AccessKey;
import dev.evenkeel.frontend.auth.AccessKeys;
import dev.evenkeel.frontend.auth.Credential;
import dev.evenkeel.frontend.auth.Issuer;
import dev.evenkeel.frontend.policy.ConditionKey;
import dev.evenkeel.frontend.policy.Context;
import dev.evenkeel.frontend.policy.Policy;
import dev.evenkeel.frontend.policy.Principal;
import dev.evenkeel.frontend.policy.Principal.Attachment;
import dev.evenkeel.frontend.policy.Principal.Source;
import dev.evenkeel.frontend.policy.StoredPolicies;
import dev.evenkeel.platform.memory.HeapCache;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Resolves an access key to its secret and its principal. Thread-safe, and never blocks.
///
/// Results are cached, and are valid only for the state of the view that they were built from. A
/// revocation therefore takes effect as soon as the view has it.
public final class Principals implements Credential.Source {
  /// The credential, its signing key, and a principal without policies and tags.
  private static final int CREDENTIAL_BYTES = 3 << 10;

  private static final int TAG_BYTES = 160;

  /// A token is kept as text, and as the tags and claims of the principal.
  private static final int BYTES_PER_TOKEN_CHAR = 12;

  private final AccessKeys keys;
  private final Issuer issuer;
  private final Entities entities;
  private final StoredPolicies policies;

  /// See [Iam.Options#home].
  private final Supplier<Optional<Principals>> home;

  private final HeapCache cache;

  /// Keeps this region's entries apart, without keeping the region in memory after a reset.
  private final Object region = new Object();

  /// @param keyId an access key ID
  private record Key(Object region, String keyId) implements HeapCache.Key<Cached> {
    /// The policies count too, because the entry keeps them after their own have been evicted.
    @Override
    public long heapBytes(Cached cached) {
      return CREDENTIAL_BYTES
          + cached.tagBytes
          + cached.credential.principal().policies().stream()
              .mapToLong(each -> each.policy().heapBytes())
              .sum()
          + (cached.token == null ? 0L : (long) BYTES_PER_TOKEN_CHAR * cached.token.length());
    }
  }

  /// @param basis the entry of the key file that the secret is, or is derived from
  /// @param token the session token, or null if the key needs none
  private record Cached(
      Credential credential,
      long generation,
      AccessKey basis,
      @Nullable String token,
      long expirySeconds,
      long tagBytes) {}

  Principals(
      AccessKeys keys,
      Issuer issuer,
      Entities entities,
      StoredPolicies policies,
      HeapCache cache,
      Supplier<Optional<Principals>> home) {
    this.home = home;
    this.cache = cache;
    this.keys = keys;
    this.issuer = issuer;
    this.entities = entities;
    this.policies = policies;
  }

  static String secret(AccessKey clusterSecret, IamEntity.Key key) {
    return Issuer.derive(clusterSecret, "access key", key.id());
  }

  @Override
  public @Nullable Credential find(String keyId, @Nullable String token) {
    long generation = entities.view().generation();
    Key key = new Key(region, keyId);
    @Nullable Cached found = cache.get(key);
    if (found == null || found.generation != generation || !isValid(found, token)) {
      found = resolve(keyId, token, generation);
      if (found == null) {
        return home.get().map(other -> other.find(keyId, token)).orElse(null);
      }
      cache.put(key, found);
    }
    if (found.token != null && entities.nowMillis() / 1_000 >= found.expirySeconds) {
      throw ApiException.of(
          ApiException.Kind.EXPIRED_TOKEN, "The security token included in the request is expired");
    }
    return found.credential;
  }

  private boolean isValid(Cached cached, @Nullable String token) {
    String basis = cached.basis.id();
    return (cached.token == null || cached.token.equals(token))
        && (cached.basis.equals(keys.find(basis)) || cached.basis.equals(issuer.find(basis)));
  }

  private @Nullable Cached resolve(String keyId, @Nullable String token, long generation) {
    @Nullable AccessKey stored = keys.find(keyId);
    if (stored != null) {
      return new Cached(
          new Credential(stored, of(stored, policies)), generation, stored, null, 0, 0);
    }
    @Nullable IamEntity user = entities.view().owner(keyId);
    if (user != null) {
      for (IamEntity.Key key : user.user().keys()) {
        @Nullable AccessKey basis = issuer.find(key.issuer());
        if (key.id().equals(keyId) && key.isActive() && basis != null) {
          AccessKey derived = new AccessKey(keyId, secret(basis, key), Instant.EPOCH);
          return new Cached(
              new Credential(derived, ofUser(user, keyId)),
              generation,
              basis,
              null,
              0,
              tagBytes(user));
        }
      }
    }
    return token == null ? null : resolveSession(keyId, token, generation);
  }

  private @Nullable Cached resolveSession(String keyId, String token, long generation) {
    SessionToken.@Nullable Signed signed = SessionToken.verify(token, issuer);
    if (signed == null) {
      return null;
    }
    SessionToken session = signed.session();
    @Nullable IamEntity role = entities.view().find(Kind.ROLE, session.role());
    if (role == null || !role.id().equals(session.roleId()) || !session.accessKey().equals(keyId)) {
      return null;
    }
    Credential credential =
        new Credential(
            new AccessKey(keyId, signed.secret(), Instant.EPOCH), ofSession(role, session));
    return new Cached(
        credential,
        generation,
        signed.clusterSecret(),
        token,
        session.expirySeconds(),
        tagBytes(role));
  }

  private static long tagBytes(IamEntity owner) {
    return owner.tags().entrySet().stream()
        .mapToLong(tag -> TAG_BYTES + 2L * (tag.getKey().length() + tag.getValue().length()))
        .sum();
  }

  /// Returns the credentials that can be resolved without the catalogue.
  public static Credential.Source ofKeyFile(AccessKeys keys) {
    StoredPolicies policies = new StoredPolicies(HeapCache.NONE);
    return (keyId, _) -> {
      @Nullable AccessKey key = keys.find(keyId);
      return key == null ? null : new Credential(key, of(key, policies));
    };
  }

  private static Principal of(AccessKey key, StoredPolicies policies) {
    AccessKey.@Nullable Grant grant = key.grant();
    if (grant == null) {
      return Principal.root(key.id());
    }
    String arn = Principal.IAM + "user" + Entities.KEY_PATH + key.id();
    return new Principal(
        arn,
        "key:" + key.id(),
        key.id(),
        List.of(
            new Attachment(Source.IDENTITY, grant.toString(), policies.identity(grant.document()))),
        Principal.context("User", arn, key.id()).with(ConditionKey.Kind.USER_NAME, key.id()));
  }

  /// Returns a user, or a new session of a role, for explaining its permissions.
  Optional<Principal> named(Kind kind, String name) {
    @Nullable IamEntity entity = entities.view().find(kind, name);
    if (entity == null) {
      return home.get().flatMap(other -> other.named(kind, name));
    }
    long now = entities.nowMillis() / 1_000;
    return Optional.of(
        kind == Kind.USER
            ? ofUser(entity, "")
            : ofSession(
                entity,
                new SessionToken(
                    "",
                    entity.name(),
                    entity.id(),
                    "check",
                    now,
                    now,
                    "",
                    List.of(),
                    "",
                    Map.of(),
                    List.of())));
  }

  private Principal ofUser(IamEntity user, String keyId) {
    String arn = Arns.of(user);
    Context context =
        Principal.context("User", arn, user.id())
            .withNamed(ConditionKey.Kind.PRINCIPAL_TAG, user.tags())
            .with(ConditionKey.Kind.USER_NAME, user.name());
    return new Principal(arn, user.id(), keyId, attachments(user), context);
  }

  private Principal ofSession(IamEntity role, SessionToken session) {
    List<Attachment> all = attachments(role);
    if (!session.policy().isEmpty()) {
      all.add(new Attachment(Source.SESSION, "inline", policies.identity(session.policy())));
    }
    session.managedPolicies().forEach(each -> all.add(managed(Source.SESSION, each)));
    String roleArn = Arns.of(role);
    Context context =
        Principal.context("AssumedRole", roleArn, session.userId())
            .with(
                ConditionKey.Kind.TOKEN_ISSUE_TIME,
                Instant.ofEpochSecond(session.issuedSeconds()).toString())
            .with(
                ConditionKey.Kind.FEDERATED_PROVIDER,
                session.provider().isEmpty() ? null : session.provider())
            .withNamed(
                ConditionKey.Kind.PRINCIPAL_TAG, SessionTags.merge(role.tags(), session.tags()))
            .withNamed(ConditionKey.Kind.CLAIM, session.claims());
    return new Principal(
        session.arn(), roleArn, role.id(), session.accessKey(), all, context, session.tags());
  }

  private List<Attachment> attachments(IamEntity owner) {
    IamEntity.Permissions permissions = owner.permissions();
    List<Attachment> all = new ArrayList<>();
    permissions
        .inline()
        .forEach((name, document) ->
            all.add(new Attachment(Source.IDENTITY, name, policies.identity(document))));
    permissions.attached().forEach(each -> all.add(managed(Source.IDENTITY, each)));
    @Nullable PolicyRef boundary = permissions.boundary();
    if (boundary != null) {
      all.add(managed(Source.BOUNDARY, boundary));
    }
    return all;
  }

  /// A deleted boundary or session policy still restricts: it allows nothing.
  private Attachment managed(Source source, PolicyRef reference) {
    @Nullable IamEntity found = entities.find(reference);
    return new Attachment(
        source,
        reference.arn(),
        found == null
            ? Policy.EMPTY
            : policies.identity(found.policy().defaultVersion().document()));
  }
}
