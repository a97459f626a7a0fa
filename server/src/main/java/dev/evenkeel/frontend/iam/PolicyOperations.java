package dev.evenkeel.frontend.iam;

import static dev.evenkeel.frontend.iam.QueryOperation.iam;

import dev.evenkeel.cluster.catalogue.IamEntity;
import dev.evenkeel.cluster.catalogue.IamEntity.Kind;
import dev.evenkeel.cluster.catalogue.IamEntity.ManagedPolicy;
import dev.evenkeel.cluster.catalogue.IamEntity.PolicyRef;
import dev.evenkeel.cluster.catalogue.IamEntity.Version;
import dev.evenkeel.frontend.policy.Policy;
import dev.evenkeel.frontend.policy.Principal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The operations on managed policies and their versions.
record PolicyOperations(Entities entities) {
  private static final int VERSIONS_MAX = 5;
  private static final Form.Text VERSION_ID = new Form.Text("v[1-9][0-9]*", 2, 10);
  private static final Form.Text SCOPE = new Form.Text("All|AWS|Local", 1, 5);

  /// How many users and roles have each policy, by its ID.
  private record Usage(Map<String, Integer> attachments, Map<String, Integer> boundaries) {}

  List<QueryOperation> all() {
    Function<Form, Subject> policy = form -> entities.subject(Kind.POLICY, form);
    return List.of(
        iam("CreatePolicy", form -> Entities.planned(Kind.POLICY, name(form), form), this::create),
        iam("GetPolicy", policy, (_, found) -> Xml.of("Policy", shape(found.existing(), usage()))),
        iam("ListPolicies", _ -> Subject.of(Principal.IAM + "policy/"), this::list),
        iam("DeletePolicy", policy, this::delete),
        iam("ListEntitiesForPolicy", policy, this::listOwners),
        iam("CreatePolicyVersion", policy, this::createVersion),
        iam("GetPolicyVersion", policy, PolicyOperations::getVersion),
        iam("ListPolicyVersions", policy, PolicyOperations::listVersions),
        iam("SetDefaultPolicyVersion", policy, this::setDefault),
        iam("DeletePolicyVersion", policy, this::deleteVersion));
  }

  private static String name(Form form) {
    return form.required("PolicyName", Form.NAME);
  }

  private String document(Form form) {
    return PolicyText.read(
            form, "PolicyDocument", Policy.Type.IDENTITY, PolicyText.MANAGED_CHARS_MAX, entities)
        .document();
  }

  private Xml create(Form form, Subject planned) {
    ManagedPolicy policy =
        new ManagedPolicy(
            form.optional("Description", Form.DESCRIPTION, ""),
            List.of(new Version(1, document(form), entities.nowMillis())),
            1,
            1);
    return Xml.of(
        "Policy",
        shape(
            entities.create(Kind.POLICY, name(form), form, policy), new Usage(Map.of(), Map.of())));
  }

  private Xml list(Form form, Subject any) {
    String scope = form.optional("Scope", SCOPE, "All");
    boolean onlyAttached = form.isTrue("OnlyAttached");
    Usage usage = usage();
    return Shapes.page(
        form,
        "Policies",
        Stream.concat(
                Entities.builtInPolicies().stream(), entities.view().all(Kind.POLICY).stream())
            .filter(each -> scope.equals("All") || scope.equals("AWS") == Entities.isBuiltIn(each))
            .filter(each -> !onlyAttached || usage.attachments.containsKey(each.id())),
        each -> shape(each, usage));
  }

  private Xml delete(Form form, Subject policy) {
    Usage usage = usage();
    return entities.change(
        policy,
        current -> {
          Entities.checkDeletable(
              !usage.attachments.containsKey(current.id())
                  && !usage.boundaries.containsKey(current.id()),
              "detach the policy from all users and roles");
          Entities.checkDeletable(
              current.policy().versions().size() == 1, "delete the other versions");
          return null;
        });
  }

  private Xml listOwners(Form form, Subject subject) {
    PolicyRef policy = new PolicyRef(subject.arn(), subject.existing().id());
    Xml result = Shapes.whole("PolicyGroups", List.of());
    for (Kind kind : List.of(Kind.USER, Kind.ROLE)) {
      String label = Entities.label(kind);
      boolean isWanted = form.optional("EntityFilter", Form.WORD, label).equals(label);
      result.put(
          "Policy" + label + "s",
          entities.view().all(kind).stream()
              .filter(each -> isWanted && each.permissions().attached().contains(policy))
              .map(each -> Xml.of(label + "Name", each.name()).put(label + "Id", each.id()))
              .toList());
    }
    return result;
  }

  private Xml createVersion(Form form, Subject subject) {
    String document = document(form);
    boolean isDefault = form.isTrue("SetAsDefault");
    Xml result = new Xml();
    change(
        subject,
        before -> {
          Entities.checkQuota(before.versions().size() + 1, VERSIONS_MAX, "VersionsPerPolicy");
          Version version = new Version(before.lastNumber() + 1, document, entities.nowMillis());
          ManagedPolicy next =
              new ManagedPolicy(
                  before.description(),
                  Stream.concat(before.versions().stream(), Stream.of(version)).toList(),
                  isDefault ? version.number() : before.defaultNumber(),
                  version.number());
          result.put("PolicyVersion", shape(next, version));
          return next;
        });
    return result;
  }

  private static Xml getVersion(Form form, Subject subject) {
    ManagedPolicy policy = subject.existing().policy();
    Version version = version(form, policy);
    return Xml.of("PolicyVersion", shape(policy, version).document("Document", version.document()));
  }

  private static Xml listVersions(Form form, Subject subject) {
    ManagedPolicy policy = subject.existing().policy();
    return Shapes.whole(
        "Versions",
        policy.versions().reversed().stream().map(each -> shape(policy, each)).toList());
  }

  private Xml setDefault(Form form, Subject subject) {
    return change(
        subject,
        before ->
            new ManagedPolicy(
                before.description(),
                before.versions(),
                version(form, before).number(),
                before.lastNumber()));
  }

  private Xml deleteVersion(Form form, Subject subject) {
    return change(
        subject,
        before -> {
          Version version = version(form, before);
          Entities.checkDeletable(
              version.number() != before.defaultNumber(), "set another default version");
          return new ManagedPolicy(
              before.description(),
              before.versions().stream().filter(each -> !each.equals(version)).toList(),
              before.defaultNumber(),
              before.lastNumber());
        });
  }

  private Xml change(Subject policy, UnaryOperator<ManagedPolicy> change) {
    return entities.change(policy, current -> current.with(change.apply(current.policy())));
  }

  private static Version version(Form form, ManagedPolicy policy) {
    String id = form.required("VersionId", VERSION_ID);
    return policy.versions().stream()
        .filter(each -> id.equals("v" + each.number()))
        .findAny()
        .orElseThrow(() -> Entities.notFound("The policy version " + id));
  }

  private Usage usage() {
    Usage usage = new Usage(new HashMap<>(), new HashMap<>());
    for (Kind kind : List.of(Kind.USER, Kind.ROLE)) {
      for (IamEntity owner : entities.view().all(kind)) {
        owner
            .permissions()
            .attached()
            .forEach(each -> usage.attachments.merge(each.id(), 1, Integer::sum));
        @Nullable PolicyRef boundary = owner.permissions().boundary();
        if (boundary != null) {
          usage.boundaries.merge(boundary.id(), 1, Integer::sum);
        }
      }
    }
    return usage;
  }

  private static Xml shape(IamEntity entity, Usage usage) {
    ManagedPolicy policy = entity.policy();
    return Shapes.entity(entity)
        .put("DefaultVersionId", "v" + policy.defaultNumber())
        .put("AttachmentCount", usage.attachments.getOrDefault(entity.id(), 0))
        .put("PermissionsBoundaryUsageCount", usage.boundaries.getOrDefault(entity.id(), 0))
        .put("IsAttachable", true)
        .put("Description", policy.description().isEmpty() ? null : policy.description())
        .time("UpdateDate", policy.versions().getLast().createdMillis());
  }

  private static Xml shape(ManagedPolicy policy, Version version) {
    return Xml.of("VersionId", "v" + version.number())
        .put("IsDefaultVersion", version.number() == policy.defaultNumber())
        .time("CreateDate", version.createdMillis());
  }
}
