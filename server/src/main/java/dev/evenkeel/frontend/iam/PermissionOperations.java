package dev.evenkeel.frontend.iam;

import static dev.evenkeel.frontend.iam.QueryOperation.iam;

import dev.evenkeel.cluster.catalogue.IamEntity;
import dev.evenkeel.cluster.catalogue.IamEntity.Kind;
import dev.evenkeel.cluster.catalogue.IamEntity.Permissions;
import dev.evenkeel.cluster.catalogue.IamEntity.PolicyRef;
import dev.evenkeel.frontend.policy.ConditionKey;
import dev.evenkeel.frontend.policy.Policy;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The operations on the inline policies, attached policies and permissions boundary of either
/// users or roles.
record PermissionOperations(Entities entities, Kind kind) {
  private static final int ATTACHED_MAX = 10;

  List<QueryOperation> all() {
    String label = Entities.label(kind);
    Function<Form, Subject> owner = form -> entities.subject(kind, form);
    Function<Form, Subject> attachment = naming("PolicyArn", ConditionKey.Kind.POLICY_ARN);
    return List.of(
        iam("Put" + label + "Policy", owner, this::putInline),
        iam("Get" + label + "Policy", owner, this::getInline),
        iam("Delete" + label + "Policy", owner, this::deleteInline),
        iam(
            "List" + label + "Policies",
            owner,
            (_, found) ->
                Shapes.whole("PolicyNames", found.existing().permissions().inline().keySet())),
        iam("Attach" + label + "Policy", attachment, this::attach),
        iam("Detach" + label + "Policy", attachment, this::detach),
        iam("ListAttached" + label + "Policies", owner, this::listAttached),
        iam(
            "Put" + label + "PermissionsBoundary",
            naming("PermissionsBoundary", ConditionKey.Kind.PERMISSIONS_BOUNDARY),
            (form, found) ->
                bound(found, entities.reference(form.required("PermissionsBoundary", Form.ARN)))),
        iam("Delete" + label + "PermissionsBoundary", owner, (_, found) -> bound(found, null)));
  }

  private Function<Form, Subject> naming(String parameter, ConditionKey.Kind key) {
    return form ->
        entities
            .subject(kind, form)
            .with(keys -> keys.with(key, form.required(parameter, Form.ARN)));
  }

  static void checkDeletable(Entities entities, IamEntity owner) {
    Entities.checkDeletable(owner.permissions().inline().isEmpty(), "delete policies");
    Entities.checkDeletable(
        attached(entities, owner.permissions()).isEmpty(), "detach all policies");
  }

  /// Omits a policy that was deleted while it was being attached.
  private static List<PolicyRef> attached(Entities entities, Permissions permissions) {
    return permissions.attached().stream().filter(each -> entities.find(each) != null).toList();
  }

  private Xml putInline(Form form, Subject owner) {
    int charsMax =
        kind == Kind.USER ? PolicyText.USER_INLINE_CHARS_MAX : PolicyText.ROLE_INLINE_CHARS_MAX;
    String name = form.required("PolicyName", Form.NAME);
    String document =
        PolicyText.read(form, "PolicyDocument", Policy.Type.IDENTITY, charsMax, entities)
            .document();
    return changeInline(
        owner,
        inline -> {
          inline.put(name, document);
          Entities.checkQuota(
              inline.values().stream().mapToInt(String::length).sum(),
              charsMax,
              "InlinePolicySize");
        });
  }

  private Xml getInline(Form form, Subject subject) {
    IamEntity owner = subject.existing();
    String name = form.required("PolicyName", Form.NAME);
    return Xml.of(Entities.label(kind) + "Name", owner.name())
        .put("PolicyName", name)
        .document("PolicyDocument", present(owner.permissions().inline().get(name), name));
  }

  private Xml deleteInline(Form form, Subject owner) {
    String name = form.required("PolicyName", Form.NAME);
    return changeInline(owner, inline -> present(inline.remove(name), name));
  }

  private static String present(@Nullable String document, String name) {
    if (document == null) {
      throw Entities.notFound("The policy with name " + name);
    }
    return document;
  }

  private Xml changeInline(Subject owner, Consumer<SortedMap<String, String>> change) {
    return change(
        owner,
        before -> {
          SortedMap<String, String> inline = new TreeMap<>(before.inline());
          change.accept(inline);
          return new Permissions(inline, before.attached(), before.boundary());
        });
  }

  private Xml attach(Form form, Subject owner) {
    PolicyRef policy = entities.reference(form.required("PolicyArn", Form.ARN));
    return change(
        owner,
        before -> {
          List<PolicyRef> all =
              Stream.concat(attached(entities, before).stream(), Stream.of(policy))
                  .distinct()
                  .toList();
          Entities.checkQuota(all.size(), ATTACHED_MAX, "PoliciesPer" + Entities.label(kind));
          return new Permissions(before.inline(), all, before.boundary());
        });
  }

  private Xml detach(Form form, Subject owner) {
    String arn = form.required("PolicyArn", Form.ARN);
    return change(
        owner,
        before -> {
          List<PolicyRef> rest =
              before.attached().stream().filter(each -> !each.arn().equals(arn)).toList();
          if (rest.size() == before.attached().size()) {
            throw Entities.notFound("The attachment of " + arn);
          }
          return new Permissions(before.inline(), rest, before.boundary());
        });
  }

  private Xml listAttached(Form form, Subject owner) {
    return Shapes.whole(
        "AttachedPolicies",
        attached(entities, owner.existing().permissions()).stream()
            .map(each ->
                Xml.of("PolicyName", each.arn().substring(each.arn().lastIndexOf('/') + 1))
                    .put("PolicyArn", each.arn()))
            .toList());
  }

  private Xml bound(Subject owner, @Nullable PolicyRef boundary) {
    return change(owner, before -> new Permissions(before.inline(), before.attached(), boundary));
  }

  private Xml change(Subject owner, UnaryOperator<Permissions> change) {
    return entities.change(owner, current -> current.with(change.apply(current.permissions())));
  }
}
