package dev.evenkeel.frontend.iam;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.IamEntity;
import dev.evenkeel.data.model.ResourcePolicy;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.Arns;
import dev.evenkeel.frontend.policy.InvalidPolicyException;
import dev.evenkeel.frontend.policy.Policy;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Checks the stored policies, which an earlier release may have accepted despite a defect.
public final class PolicyWarnings {
  private final List<String> warnings = new ArrayList<>();

  private PolicyWarnings() {}

  public static List<String> of(Catalogue catalogue) {
    PolicyWarnings all = new PolicyWarnings();
    catalogue.tables().forEach(all::checkTable);
    for (IamEntity.Kind kind : IamEntity.Kind.values()) {
      catalogue.iam().all(kind).forEach(all::checkEntity);
    }
    return all.warnings;
  }

  /// Describes a table whose policy was stored before policies were enforced.
  static String unenforced(Table table) {
    return "the policy of table "
        + table.name()
        + " has no effect, because it was stored before policies were enforced; review it, and put it again";
  }

  private void checkTable(Table table) {
    @Nullable ResourcePolicy policy = table.policy();
    if (policy != null) {
      if (policy.isEnforced()) {
        check("the policy of table " + table.name(), policy.document(), Policy.Type.RESOURCE);
      } else {
        warnings.add(unenforced(table));
      }
    }
    table
        .derivedState()
        .streams()
        .metadata()
        .forEach((label, stream) -> {
          if (stream.policy() instanceof ResourcePolicy(var document, _, _)) {
            check(
                "the policy of " + table.arn() + "/stream/" + label,
                document,
                Policy.Type.RESOURCE);
          }
        });
  }

  private void checkEntity(IamEntity entity) {
    String arn = Arns.of(entity);
    entity
        .permissions()
        .inline()
        .forEach((name, document) ->
            check("the policy " + name + " of " + arn, document, Policy.Type.IDENTITY));
    if (entity.details() instanceof IamEntity.Role role) {
      check("the trust policy of " + arn, role.trustPolicy(), Policy.Type.TRUST);
    } else if (entity.details() instanceof IamEntity.ManagedPolicy managed) {
      check(arn, managed.defaultVersion().document(), Policy.Type.IDENTITY);
    }
  }

  private void check(String name, String document, Policy.Type type) {
    try {
      Policy.parseStored(document, type)
          .warnings()
          .forEach(each -> warnings.add(name + ": " + each));
    } catch (InvalidPolicyException e) {
      warnings.add(name + " cannot be enforced: " + e.reason());
    }
  }
}
