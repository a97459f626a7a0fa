package dev.evenkeel.frontend.iam;

import dev.evenkeel.cluster.catalogue.IamEntity;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The response structures that several operations share.
final class Shapes {
  private static final int PAGE_DEFAULT = 100;
  private static final int PAGE_MAX = 1_000;

  private Shapes() {}

  /// Returns the members that users, roles and policies have in common.
  static Xml entity(IamEntity entity) {
    String label = Entities.label(entity.kind());
    Xml xml =
        Xml.of("Path", entity.path())
            .put(label + "Name", entity.name())
            .put(label + "Id", entity.id())
            .put("Arn", Entities.arn(entity))
            .time("CreateDate", entity.createdMillis())
            .put("Tags", entity.tags().isEmpty() ? null : tags(entity));
    IamEntity.@Nullable PolicyRef boundary = entity.permissions().boundary();
    if (boundary != null) {
      xml.put(
          "PermissionsBoundary",
          Xml.of("PermissionsBoundaryType", "Policy")
              .put("PermissionsBoundaryArn", boundary.arn()));
    }
    return xml;
  }

  static List<Xml> tags(IamEntity entity) {
    return entity.tags().entrySet().stream()
        .map(tag -> Xml.of("Key", tag.getKey()).put("Value", tag.getValue()))
        .toList();
  }

  /// Returns a list that is short enough to need no pages.
  static Xml whole(String name, Collection<?> elements) {
    return Xml.of(name, elements).put("IsTruncated", false);
  }

  /// Returns the page of entities that the request asks for.
  static Xml page(Form form, String name, Stream<IamEntity> all, Function<IamEntity, Xml> shape) {
    String prefix = form.optional("PathPrefix", Form.WORD, "/");
    String marker = form.optional("Marker", Form.WORD, "");
    int size = (int) form.number("MaxItems", 1, PAGE_MAX, PAGE_DEFAULT);
    List<IamEntity> rest =
        all.filter(each -> each.path().startsWith(prefix) && marker(each).compareTo(marker) > 0)
            .sorted(Comparator.comparing(Shapes::marker))
            .toList();
    return Xml.of(name, rest.stream().limit(size).map(shape).toList())
        .put("IsTruncated", rest.size() > size)
        .put("Marker", rest.size() > size ? marker(rest.get(size - 1)) : null);
  }

  private static String marker(IamEntity entity) {
    return entity.name().toLowerCase(Locale.ROOT) + "!" + entity.id();
  }
}
