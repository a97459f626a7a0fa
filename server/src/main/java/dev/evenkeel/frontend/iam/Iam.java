package dev.evenkeel.frontend.iam;

import dev.evenkeel.cluster.catalogue.IamEntity;
import dev.evenkeel.cluster.catalogue.IamEntity.Kind;
import dev.evenkeel.cluster.catalogue.IamStore;
import dev.evenkeel.cluster.catalogue.Room;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.Arns;
import dev.evenkeel.frontend.api.Authorizer;
import dev.evenkeel.frontend.api.Operations;
import dev.evenkeel.frontend.api.admin.JsonOperation;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.frontend.auth.AccessKeys;
import dev.evenkeel.frontend.auth.Credential;
import dev.evenkeel.frontend.auth.Issuer;
import dev.evenkeel.frontend.auth.Sessions;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.Environment;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Assembles this package for one process.
public final class Iam {
  private static final Structure.Builder KEYS_INPUT = Structure.of("PutOidcKeysInput");
  private static final Member<String> ISSUER = KEYS_INPUT.required("Issuer", Shape.string(1, 255));
  private static final Member<String> KEYS =
      KEYS_INPUT.optional("Keys", Shape.string(1, 64 << 10)).sensitive();
  private static final Structure KEYS_SHAPE = KEYS_INPUT.build();

  private final Entities entities;
  private final Authorizer authorizer;
  private final Issuer issuer;
  private final Principals principals;
  private final Sessions.Revocations signOuts;
  private final QueryDispatcher dispatcher;

  /// Reads a small document over HTTPS.
  @FunctionalInterface
  public interface Fetcher {
    String get(URI url) throws IOException;
  }

  /// What the package needs from outside the database.
  ///
  /// @param fetcher reads the keys of identity providers
  /// @param audit see [AuditLog]
  /// @param home another region of this process, whose users and roles are also valid in this one
  public record Options(
      AccessKeys keys,
      Issuer issuer,
      Fetcher fetcher,
      @Nullable Consumer<String> audit,
      Supplier<Optional<Iam>> home) {}

  /// @param time the clock by which credentials expire
  public Iam(
      Environment environment,
      Clock time,
      Options options,
      IamStore store,
      Authorizer authorizer,
      Room room,
      Operations.Faults faults) {
    this.entities = new Entities(store, authorizer, environment, time);
    this.authorizer = authorizer;
    this.issuer = options.issuer;
    this.principals =
        new Principals(
            options.keys,
            options.issuer,
            entities,
            authorizer.policies(),
            environment.memory().heap().cache(),
            () -> options.home.get().map(home -> home.principals));
    this.signOuts = new ConsoleSignOuts(entities);
    List<QueryOperation> all = new ArrayList<>();
    all.addAll(new UserOperations(entities, options.issuer).all());
    all.addAll(new RoleOperations(entities, authorizer).all());
    all.addAll(new PermissionOperations(entities, Kind.USER).all());
    all.addAll(new PermissionOperations(entities, Kind.ROLE).all());
    all.addAll(new PolicyOperations(entities).all());
    all.addAll(new ProviderOperations(entities).all());
    for (Kind kind : Kind.values()) {
      all.addAll(new TagOperations(entities, kind).all());
    }
    all.addAll(
        new StsOperations(
                entities,
                options.issuer,
                authorizer.policies(),
                new WebIdentities(entities, options.fetcher))
            .all());
    this.dispatcher =
        new QueryDispatcher(all, entities, authorizer, room, environment.tasks(), faults);
  }

  public Authorizer authorizer() {
    return authorizer;
  }

  public Credential.Source credentials() {
    return principals;
  }

  public Sessions.Revocations signOuts() {
    return signOuts;
  }

  public QueryDispatcher dispatcher() {
    return dispatcher;
  }

  /// @param pairings see [ListOldCredentials]
  public List<JsonOperation> adminOperations(Supplier<Map<String, String>> pairings) {
    return List.of(
        new CheckPolicy(entities, principals, authorizer).operation(),
        new ListOldCredentials(entities, issuer, pairings).operation(),
        new JsonOperation("PutOidcKeys", KEYS_SHAPE, this::putKeys));
  }

  public IamStore store() {
    return entities.store();
  }

  /// Creates the cluster secret ahead of its first use, because a router cannot create it, and
  /// every process needs it. May block.
  public void prepareSecret() {
    issuer.current();
  }

  /// Stores the keys of a provider that cannot be fetched. Without `Keys`, they are fetched again.
  private JsonOut putKeys(Members request) {
    String name = request.need(ISSUER).replaceFirst("^" + ProviderOperations.SCHEME, "");
    String keys = request.has(KEYS) ? WebIdentities.publicKeys(request.need(KEYS)) : "";
    @Nullable IamEntity provider = entities.view().find(Kind.PROVIDER, name);
    if (provider == null
        || !entities
            .store()
            .change(
                provider,
                current ->
                    current.with(
                        new IamEntity.Provider(
                            current.provider().clientIds(),
                            current.provider().thumbprints(),
                            keys)))) {
      throw ApiException.validation(
          "identity provider '"
              + name
              + "' not found; create it with 'aws iam create-open-id-connect-provider'");
    }
    return JsonOut.start().string("provider", Arns.of(provider));
  }
}
