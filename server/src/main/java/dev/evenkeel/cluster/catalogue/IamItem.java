package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.cluster.catalogue.IamEntity.Kind;
import dev.evenkeel.cluster.catalogue.IamEntity.ManagedPolicy;
import dev.evenkeel.cluster.catalogue.IamEntity.Permissions;
import dev.evenkeel.cluster.catalogue.IamEntity.PolicyRef;
import dev.evenkeel.cluster.catalogue.IamEntity.Role;
import dev.evenkeel.cluster.catalogue.IamEntity.User;
import dev.evenkeel.cluster.catalogue.IamEntity.Version;
import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.S;
import java.util.Locale;

/// The system item of an [IamEntity], under the key `iam/<resource type>/<lowercase name>`.
final class IamItem {
  static final String PREFIX = "iam/";
  static final Codec<IamEntity> CODEC = new Codec<>(IamItem::encode, IamItem::decode);

  private IamItem() {}

  static String key(Kind kind, String name) {
    return PREFIX + kind.resourceType() + "/" + name.toLowerCase(Locale.ROOT);
  }

  private static ItemFields encode(IamEntity entity) {
    ItemFields item =
        new ItemFields()
            .put("kind", entity.kind().name())
            .put("path", entity.path())
            .put("name", entity.name())
            .put("id", entity.id())
            .put("created", entity.createdMillis())
            .putTexts("tags", entity.tags())
            .putTexts("inline", entity.permissions().inline())
            .putList("attached", entity.permissions().attached(), IamItem::encode)
            .put("boundary", entity.permissions().boundary(), IamItem::encode);
    return switch (entity.details()) {
      case User user -> item.putList("keys", user.keys(), IamItem::encode);
      case Role role ->
          item.put("description", role.description())
              .put("trust", role.trustPolicy())
              .putTexts("principals", role.principalIds())
              .put("sessionSeconds", role.sessionSecondsMax());
      case ManagedPolicy policy ->
          item.put("description", policy.description())
              .putList("versions", policy.versions(), IamItem::encode)
              .put("default", policy.defaultNumber())
              .put("last", policy.lastNumber());
      case IamEntity.Provider provider ->
          item.putList("clients", provider.clientIds(), S::new)
              .putList("thumbprints", provider.thumbprints(), S::new)
              .put("jwks", provider.keys());
    };
  }

  private static AttributeValue encode(PolicyRef policy) {
    return new ItemFields().put("arn", policy.arn()).put("id", policy.id()).toValue();
  }

  private static AttributeValue encode(IamEntity.Key key) {
    return new ItemFields()
        .put("id", key.id())
        .put("issuer", key.issuer())
        .put("created", key.createdMillis())
        .put("active", key.isActive())
        .toValue();
  }

  private static AttributeValue encode(Version version) {
    return new ItemFields()
        .put("number", version.number())
        .put("document", version.document())
        .put("created", version.createdMillis())
        .toValue();
  }

  private static IamEntity decode(ItemFields item) {
    return new IamEntity(
        item.text("path"),
        item.text("name"),
        item.text("id"),
        item.number("created"),
        item.texts("tags"),
        new Permissions(
            item.texts("inline"),
            item.list("attached", IamItem::policyRef),
            item.optional("boundary", IamItem::policyRef)),
        switch (Kind.valueOf(item.text("kind"))) {
          case USER -> new User(item.list("keys", IamItem::accessKey));
          case ROLE ->
              new Role(
                  item.text("description"),
                  item.text("trust"),
                  item.texts("principals"),
                  item.number("sessionSeconds"));
          case POLICY ->
              new ManagedPolicy(
                  item.text("description"),
                  item.list("versions", IamItem::version),
                  item.number("default"),
                  item.number("last"));
          case PROVIDER ->
              new IamEntity.Provider(
                  item.list("clients", ItemFields::asText),
                  item.list("thumbprints", ItemFields::asText),
                  item.text("jwks"));
        });
  }

  private static PolicyRef policyRef(AttributeValue value) {
    ItemFields map = ItemFields.of(value);
    return new PolicyRef(map.text("arn"), map.text("id"));
  }

  private static IamEntity.Key accessKey(AttributeValue value) {
    ItemFields map = ItemFields.of(value);
    return new IamEntity.Key(
        map.text("id"), map.text("issuer"), map.number("created"), map.bool("active"));
  }

  private static Version version(AttributeValue value) {
    ItemFields map = ItemFields.of(value);
    return new Version(map.number("number"), map.text("document"), map.number("created"));
  }
}
