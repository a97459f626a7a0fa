package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.catalogue.ItemFields;
import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.data.model.AttributeValue;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The system item that names the cluster's archive.
///
/// @param id names the empty object `archives/<id>`, the *marker*. Empty until the cluster has
///   adopted an archive.
/// @param users the nodes that have been admitted to the archive, or rejected
record ArchiveIdentity(String id, List<User> users) {
  static final String KEY = "archive-identity";
  static final ArchiveIdentity NONE = new ArchiveIdentity("", List.of());
  static final Codec<ArchiveIdentity> CODEC =
      new Codec<>(
          it -> new ItemFields().put("id", it.id).putList("users", it.users, User::encode),
          item -> new ArchiveIdentity(item.text("id"), item.list("users", User::decode)));

  /// @param fingerprint changes with the node's `--archive`, and if its data directory is copied
  record User(int node, String fingerprint, boolean isRejected) {
    private AttributeValue encode() {
      return new ItemFields()
          .put("number", node)
          .put("fingerprint", fingerprint)
          .put("rejected", isRejected)
          .toValue();
    }

    private static User decode(AttributeValue value) {
      ItemFields item = ItemFields.of(value);
      return new User(
          Math.toIntExact(item.number("number")), item.text("fingerprint"), item.bool("rejected"));
    }
  }

  /// Returns the name of a marker, or of an [ArchiveProbe] that may become one.
  static String marker(String id) {
    return "archives/" + id;
  }

  /// Adds or replaces a user, and drops the nodes that have left the cluster.
  ArchiveIdentity with(User user, Set<Integer> members) {
    Stream<User> others =
        users.stream().filter(each -> each.node != user.node && members.contains(each.node));
    return new ArchiveIdentity(
        id,
        Stream.concat(others, Stream.of(user))
            .sorted(Comparator.comparingInt(User::node))
            .toList());
  }
}
