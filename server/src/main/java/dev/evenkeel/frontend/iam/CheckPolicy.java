package dev.evenkeel.frontend.iam;

import dev.evenkeel.cluster.catalogue.IamEntity;
import dev.evenkeel.cluster.catalogue.IamEntity.Kind;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.Authorizer;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Origin;
import dev.evenkeel.frontend.api.admin.JsonOperation;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.frontend.auth.Credential;
import dev.evenkeel.frontend.policy.Access;
import dev.evenkeel.frontend.policy.Actions;
import dev.evenkeel.frontend.policy.ConditionKey;
import dev.evenkeel.frontend.policy.Context;
import dev.evenkeel.frontend.policy.Decision;
import dev.evenkeel.frontend.policy.Explanation;
import dev.evenkeel.frontend.policy.Policy;
import dev.evenkeel.frontend.policy.Principal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The admin operation that explains whether a principal may perform an action.
record CheckPolicy(Entities entities, Principals principals, Authorizer authorizer) {
  private static final Structure.Builder INPUT = Structure.of("CheckPolicyInput");
  private static final Member<String> PRINCIPAL = INPUT.required("Principal", Shape.string(1, 256));
  private static final Member<String> ACTION = INPUT.required("Action", Shape.string(3, 128));
  private static final Member<String> RESOURCE = INPUT.optional("Resource", Shape.string(1, 2_048));
  private static final Member<String> INDEX = INPUT.optional("IndexName", Shape.string(1, 255));
  private static final Member<List<String>> CONTEXT =
      INPUT.optional("Context", Shape.list(Shape.string(1, 4_096), 0, 100));
  private static final Structure SHAPE = INPUT.build();

  private static final Pattern TABLE_OR_INDEX =
      Pattern.compile("(?:arn:[^/]*:table/)?([\\w.-]+)(?:/index/([^/]+))?");

  JsonOperation operation() {
    return new JsonOperation("CheckPolicy", SHAPE, this::run);
  }

  private JsonOut run(Members request) {
    Principal principal = principal(request.need(PRINCIPAL));
    Origin origin = new Origin(principal, null, true);
    String action = request.need(ACTION);
    if (Actions.isUnknown(action)) {
      throw ApiException.validation(Actions.advice(action));
    }
    String resource = request.get(RESOURCE, "*");
    Context given = context(request.get(CONTEXT, List.of()));
    List<Access> accesses = new ArrayList<>();
    List<String> warnings = new ArrayList<>();
    Needs needs = authorizer.needs(origin, action, accesses::add);
    Matcher table = TABLE_OR_INDEX.matcher(resource);
    @Nullable IamEntity role = entities.find(Kind.ROLE, resource);
    if (table.matches()) {
      needs.table(
          table.group(1),
          request.has(INDEX) ? request.need(INDEX) : table.group(2),
          Needs.Keys.NONE);
      @Nullable Table found = authorizer.catalogue().find(table.group(1));
      if (found != null && found.policy() != null && !found.policy().isEnforced()) {
        warnings.add(PolicyWarnings.unenforced(found));
      }
    } else if (role != null) {
      Policy trust =
          authorizer
              .policies()
              .of(role.role().trustPolicy(), Policy.Type.TRUST, role.role().principalIds());
      accesses.add(
          new Access(
              action, resource, trust, Subject.of(role).keys().or(authorizer.context(origin))));
    } else {
      needs.resource(resource);
    }
    accesses.replaceAll(each ->
        new Access(each.action(), each.resource(), each.policy(), given.or(each.context())));
    return report(principal, accesses, warnings);
  }

  /// Explains the first access that is denied, or else the requested one.
  ///
  /// @param accesses none if the principal is exempt from all policies
  private static JsonOut report(Principal principal, List<Access> accesses, List<String> warnings) {
    Optional<Access> denied =
        accesses.stream().filter(each -> !Decision.of(principal, each).isAllowed()).findFirst();
    JsonOut out =
        JsonOut.start()
            .string("principal", principal.arn())
            .bool("allowed", denied.isEmpty())
            .bool("root", principal.isRoot());
    denied.ifPresent(
        access -> out.string("reason", Decision.of(principal, access).message(principal, access)));
    Optional<Access> shown = denied.or(() -> accesses.stream().findFirst());
    shown.ifPresent(access -> out.string("resource", access.resource()));
    out.array("policies");
    for (Explanation each :
        shown.map(access -> Explanation.of(principal, access)).orElse(List.of())) {
      Principal.Attachment attached = each.attachment();
      out.object()
          .string("type", attached.source().toString())
          .string("name", attached.name())
          .strings("findings", each.findings())
          .end();
      attached
          .policy()
          .warnings()
          .forEach(warning -> warnings.add(attached.name() + ": " + warning));
    }
    return out.endArray().strings("warnings", warnings);
  }

  /// @param name `user/<name>`, `role/<name>` or `key/<access key ID>`
  private Principal principal(String name) {
    String rest = name.substring(name.indexOf('/') + 1);
    Optional<Principal> found =
        switch (name.substring(0, name.indexOf('/') + 1)) {
          case "user/" -> principals.named(Kind.USER, rest);
          case "role/" -> principals.named(Kind.ROLE, rest);
          case "key/" ->
              Optional.ofNullable(principals.find(rest, null)).map(Credential::principal);
          default -> Optional.empty();
        };
    return found.orElseThrow(() ->
        ApiException.validation(
            name.replaceFirst("/", " '")
                + "' not found"
                + (name.startsWith("key/") ? ", or inactive" : "")));
  }

  private static Context context(List<String> pairs) {
    Map<ConditionKey, List<String>> values = new HashMap<>();
    for (String pair : pairs) {
      String[] parts = pair.split("=", 2);
      @Nullable ConditionKey key = ConditionKey.parse(parts[0]);
      if (key == null || parts.length == 1) {
        throw ApiException.validation(
            "'" + pair + "' is not a supported condition key followed by =VALUE");
      }
      values.computeIfAbsent(key, _ -> new ArrayList<>()).add(parts[1]);
    }
    return key -> values.getOrDefault(key, List.of());
  }
}
