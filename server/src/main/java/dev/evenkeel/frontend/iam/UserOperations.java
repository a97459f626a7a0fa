package dev.evenkeel.frontend.iam;

import static dev.evenkeel.frontend.iam.QueryOperation.iam;

import dev.evenkeel.cluster.catalogue.IamEntity;
import dev.evenkeel.cluster.catalogue.IamEntity.Kind;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.auth.AccessKey;
import dev.evenkeel.frontend.auth.Issuer;
import dev.evenkeel.frontend.policy.Principal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/// The operations on users and their access keys.
record UserOperations(Entities entities, Issuer issuer) {
  private static final int KEYS_MAX = 2;
  private static final int KEY_ID_CHARS = 20;
  private static final Form.Text STATUS = new Form.Text("Active|Inactive", 1, 8);

  /// Features that a user cannot have here, and that tools list before they delete one.
  private static final Map<String, String> EMPTY_LISTS =
      Map.of(
          "ListGroupsForUser", "Groups",
          "ListMFADevices", "MFADevices",
          "ListSSHPublicKeys", "SSHPublicKeys",
          "ListServiceSpecificCredentials", "ServiceSpecificCredentials",
          "ListSigningCertificates", "Certificates");

  List<QueryOperation> all() {
    List<QueryOperation> all = new ArrayList<>();
    all.add(iam("CreateUser", form -> Entities.planned(Kind.USER, name(form), form), this::create));
    all.add(iam("ListUsers", _ -> Subject.of(Principal.IAM + "user/"), this::list));
    all.add(iam("DeleteUser", form -> entities.subject(Kind.USER, form), this::delete));
    all.add(ofUserOrCaller("GetUser", UserOperations::get));
    all.add(ofUserOrCaller("CreateAccessKey", this::createKey));
    all.add(ofUserOrCaller("ListAccessKeys", this::listKeys));
    all.add(ofUserOrCaller("UpdateAccessKey", this::updateKey));
    all.add(
        ofUserOrCaller("DeleteAccessKey", (form, user) -> changeKey(form, user, _ -> Stream.of())));
    EMPTY_LISTS.forEach(
        (name, member) -> all.add(ofUserOrCaller(name, (_, user) -> noneFor(user, member))));
    all.add(
        iam(
            "ListVirtualMFADevices",
            _ -> Subject.ANY,
            (_, _) -> Shapes.whole("VirtualMFADevices", List.of())));
    all.add(
        ofUserOrCaller(
            "DeleteLoginProfile",
            (_, user) -> {
              throw Entities.notFound("The login profile of " + user.arn());
            }));
    return all;
  }

  /// Defines an operation whose `UserName` defaults to the caller.
  private QueryOperation ofUserOrCaller(String name, BiFunction<Form, Subject, Xml> handler) {
    return new QueryOperation(
        QueryOperation.Service.IAM,
        name,
        (form, origin) ->
            form.has("UserName")
                ? entities.subject(Kind.USER, form)
                : entities.withArn(Kind.USER, origin.principal().arn()),
        (form, user, _) -> handler.apply(form, user));
  }

  private static String name(Form form) {
    return form.required("UserName", Form.PRINCIPAL_NAME);
  }

  private Xml create(Form form, Subject planned) {
    return Xml.of(
        "User",
        Shapes.entity(entities.create(Kind.USER, name(form), form, new IamEntity.User(List.of()))));
  }

  private static Xml get(Form form, Subject user) {
    return Xml.of(
        "User",
        user.arn().equals(Principal.ROOT_ARN)
            ? Xml.of("UserId", Principal.ACCOUNT)
                .put("Arn", Principal.ROOT_ARN)
                .time("CreateDate", 0)
            : Shapes.entity(user.existing()));
  }

  private Xml list(Form form, Subject any) {
    return Shapes.page(form, "Users", entities.view().all(Kind.USER).stream(), Shapes::entity);
  }

  private Xml delete(Form form, Subject user) {
    return entities.change(
        user,
        current -> {
          Entities.checkDeletable(current.user().keys().isEmpty(), "delete access keys");
          PermissionOperations.checkDeletable(entities, current);
          return null;
        });
  }

  private static Xml noneFor(Subject user, String member) {
    IamEntity _ = user.existing();
    return Shapes.whole(member, List.of());
  }

  private Xml createKey(Form form, Subject subject) {
    if (subject.arn().equals(Principal.ROOT_ARN)) {
      throw ApiException.validation("Specify UserName; to add a root key, run 'evenkeel keys add'");
    }
    IamEntity user = subject.existing();
    AccessKey clusterSecret = issuer.current();
    IamEntity.Key key =
        new IamEntity.Key(
            entities.newId(Issuer.USER_KEY_PREFIX, KEY_ID_CHARS),
            clusterSecret.id(),
            entities.nowMillis(),
            true);
    entities.change(
        subject,
        current -> {
          List<IamEntity.Key> keys =
              Stream.concat(current.user().keys().stream(), Stream.of(key)).toList();
          Entities.checkQuota(keys.size(), KEYS_MAX, "AccessKeysPerUser");
          return current.with(new IamEntity.User(keys));
        });
    return Xml.of(
        "AccessKey",
        shape(user, key).put("SecretAccessKey", Principals.secret(clusterSecret, key)));
  }

  private Xml listKeys(Form form, Subject subject) {
    IamEntity user = subject.existing();
    return Shapes.whole(
        "AccessKeyMetadata", user.user().keys().stream().map(key -> shape(user, key)).toList());
  }

  private Xml updateKey(Form form, Subject user) {
    boolean isActive = form.required("Status", STATUS).equals("Active");
    return changeKey(
        form,
        user,
        key -> Stream.of(new IamEntity.Key(key.id(), key.issuer(), key.createdMillis(), isActive)));
  }

  private Xml changeKey(
      Form form, Subject user, Function<IamEntity.Key, Stream<IamEntity.Key>> change) {
    String id = form.required("AccessKeyId", Form.NAME);
    return entities.change(
        user,
        current -> {
          List<IamEntity.Key> keys = current.user().keys();
          if (keys.stream().noneMatch(key -> key.id().equals(id))) {
            throw Entities.notFound("The Access Key with id " + id);
          }
          return current.with(
              new IamEntity.User(
                  keys.stream()
                      .flatMap(key -> key.id().equals(id) ? change.apply(key) : Stream.of(key))
                      .toList()));
        });
  }

  /// A key whose cluster secret is gone is reported as inactive, because it no longer works.
  private Xml shape(IamEntity user, IamEntity.Key key) {
    return Xml.of("UserName", user.name())
        .put("AccessKeyId", key.id())
        .put("Status", key.isActive() && issuer.find(key.issuer()) != null ? "Active" : "Inactive")
        .time("CreateDate", key.createdMillis());
  }
}
