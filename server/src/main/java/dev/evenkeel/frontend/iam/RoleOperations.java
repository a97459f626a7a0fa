package dev.evenkeel.frontend.iam;

import static dev.evenkeel.frontend.iam.QueryOperation.iam;

import dev.evenkeel.cluster.catalogue.IamEntity;
import dev.evenkeel.cluster.catalogue.IamEntity.Kind;
import dev.evenkeel.cluster.catalogue.IamEntity.Role;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.Authorizer;
import dev.evenkeel.frontend.api.ScalingRole;
import dev.evenkeel.frontend.policy.Policy;
import dev.evenkeel.frontend.policy.Principal;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// The operations on roles.
record RoleOperations(Entities entities, Authorizer authorizer) {
  static final long SESSION_SECONDS_DEFAULT = 3_600;
  static final long SESSION_SECONDS_MAX = 43_200;

  /// Not stored, so it is not listed and cannot be changed.
  private static final IamEntity SCALING_ROLE =
      new IamEntity(
          ScalingRole.PATH,
          ScalingRole.NAME,
          "AROAAUTOSCALINGTABLES",
          0,
          Collections.emptySortedMap(),
          IamEntity.Permissions.NONE,
          new Role(
              "",
              """
              {"Version":"2012-10-17","Statement":[{"Effect":"Allow","Principal":{"Service":"%s"},"Action":"sts:AssumeRole"}]}\
              """
                  .replace("%s", ScalingRole.SERVICE),
              Map.of(),
              SESSION_SECONDS_DEFAULT));

  List<QueryOperation> all() {
    Function<Form, Subject> role = form -> entities.subject(Kind.ROLE, form);
    return List.of(
        iam("CreateRole", form -> Entities.planned(Kind.ROLE, name(form), form), this::create),
        iam("CreateServiceLinkedRole", _ -> Subject.of(SCALING_ROLE), RoleOperations::createLinked),
        iam(
            "GetRole",
            role.andThen(RoleOperations::orScalingRole),
            (_, found) -> Xml.of("Role", shape(found.existing()))),
        iam("ListRoles", _ -> Subject.of(Principal.IAM + "role/"), this::list),
        iam("UpdateRole", role, this::update),
        iam("UpdateRoleDescription", role, this::updateDescription),
        iam("UpdateAssumeRolePolicy", role, this::updateTrust),
        iam("DeleteRole", role, this::delete),
        iam(
            "ListInstanceProfilesForRole",
            role,
            (_, _) -> Shapes.whole("InstanceProfiles", List.of())));
  }

  private static Subject orScalingRole(Subject found) {
    return found.entity() == null && found.arn().endsWith("/" + ScalingRole.NAME)
        ? Subject.of(SCALING_ROLE)
        : found;
  }

  /// Returns the only service-linked role, which already exists.
  private static Xml createLinked(Form form, Subject role) {
    String service = form.required("AWSServiceName", Form.NAME);
    if (!service.equals(ScalingRole.SERVICE)) {
      throw ApiException.validation(
          "Unsupported AWSServiceName "
              + service
              + "; only "
              + ScalingRole.SERVICE
              + " has a service-linked role");
    }
    return Xml.of("Role", shape(role.existing()));
  }

  private static String name(Form form) {
    return form.required("RoleName", Form.PRINCIPAL_NAME);
  }

  private Xml create(Form form, Subject planned) {
    Role role =
        updated(
            form,
            trusting(
                form,
                "AssumeRolePolicyDocument",
                new Role("", "", Map.of(), SESSION_SECONDS_DEFAULT)));
    return Xml.of("Role", shape(entities.create(Kind.ROLE, name(form), form, role)));
  }

  private Xml list(Form form, Subject any) {
    return Shapes.page(
        form, "Roles", entities.view().all(Kind.ROLE).stream(), RoleOperations::shape);
  }

  private Xml update(Form form, Subject role) {
    return entities.change(role, current -> current.with(updated(form, current.role())));
  }

  private Xml updateDescription(Form form, Subject role) {
    IamEntity before = role.existing();
    return update(form, role).put("Role", shape(before.with(updated(form, before.role()))));
  }

  private Xml updateTrust(Form form, Subject role) {
    return entities.change(
        role, current -> current.with(trusting(form, "PolicyDocument", current.role())));
  }

  private Xml delete(Form form, Subject role) {
    return entities.change(
        role,
        current -> {
          PermissionOperations.checkDeletable(entities, current);
          return null;
        });
  }

  private static Role updated(Form form, Role role) {
    return new Role(
        form.optional("Description", Form.DESCRIPTION, role.description()),
        role.trustPolicy(),
        role.principalIds(),
        form.number(
            "MaxSessionDuration",
            SESSION_SECONDS_DEFAULT,
            SESSION_SECONDS_MAX,
            role.sessionSecondsMax()));
  }

  private Role trusting(Form form, String parameter, Role role) {
    PolicyText trust =
        PolicyText.read(form, parameter, Policy.Type.TRUST, PolicyText.TRUST_CHARS_MAX, entities);
    return new Role(
        role.description(),
        trust.document(),
        authorizer.principalIds(trust.policy()),
        role.sessionSecondsMax());
  }

  private static Xml shape(IamEntity entity) {
    Role role = entity.role();
    return Shapes.entity(entity)
        .document("AssumeRolePolicyDocument", role.trustPolicy())
        .put("Description", role.description().isEmpty() ? null : role.description())
        .put("MaxSessionDuration", role.sessionSecondsMax());
  }
}
