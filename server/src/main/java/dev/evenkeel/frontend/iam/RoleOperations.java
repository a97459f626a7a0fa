package dev.evenkeel.frontend.iam;

import static dev.evenkeel.frontend.iam.QueryOperation.iam;

import dev.evenkeel.cluster.catalogue.IamEntity;
import dev.evenkeel.cluster.catalogue.IamEntity.Kind;
import dev.evenkeel.cluster.catalogue.IamEntity.Role;
import dev.evenkeel.frontend.api.Authorizer;
import dev.evenkeel.frontend.policy.Policy;
import dev.evenkeel.frontend.policy.Principal;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// The operations on roles.
record RoleOperations(Entities entities, Authorizer authorizer) {
  static final long SESSION_SECONDS_DEFAULT = 3_600;
  static final long SESSION_SECONDS_MAX = 43_200;

  List<QueryOperation> all() {
    Function<Form, Subject> role = form -> entities.subject(Kind.ROLE, form);
    return List.of(
        iam("CreateRole", form -> Entities.planned(Kind.ROLE, name(form), form), this::create),
        iam("GetRole", role, (_, found) -> Xml.of("Role", shape(found.existing()))),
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
        PolicyText.read(
            form, parameter, Policy.Type.TRUST, PolicyText.TRUST_CHARS_MAX, entities.version());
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
