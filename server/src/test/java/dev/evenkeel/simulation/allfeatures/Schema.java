package dev.evenkeel.simulation.allfeatures;

import dev.evenkeel.data.model.Limits;
import dev.evenkeel.simulation.control.Calls;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The indexes of a [CheckedTable]. Both are sorted by value; the global one is partitioned by
/// group.
record Schema(Projection local, Projection global) {
  static final String LOCAL = "local";
  static final String GLOBAL = "byValue";

  enum Projection {
    KEYS_ONLY,
    INCLUDE,
    ALL
  }

  /// @param variant see [Deployment#variant]
  static Schema of(int variant) {
    Projection[] all = Projection.values();
    return new Schema(all[variant % all.length], all[variant / all.length % all.length]);
  }

  /// Returns the test for the attributes in an index. Any other name stands for whole items.
  Predicate<String> projected(String index) {
    Projection projection =
        index.equals(LOCAL) ? local : index.equals(GLOBAL) ? global : Projection.ALL;
    return name ->
        projection == Projection.ALL
            || List.of("h", "p", "v").contains(name)
            || (name.equals("g") && index.equals(GLOBAL))
            || (name.equals("ttl") && projection == Projection.INCLUDE);
  }

  /// An item and its entry in the local index may have 400 KB together.
  int paddingBytesMax() {
    return Limits.ITEM_BYTES_MAX / (local == Projection.ALL ? 2 : 1) - 300;
  }

  /// Creates the table with a stream and TTL.
  void create(Calls calls, String name) {
    calls.okOr(
        "ResourceInUseException",
        "CreateTable",
        """
        {'TableName':'%s','BillingMode':'PAY_PER_REQUEST',%s,'AttributeDefinitions':%s,
         'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'NEW_AND_OLD_IMAGES'},
         'LocalSecondaryIndexes':[%s],'GlobalSecondaryIndexes':[%s]}
        """
            .formatted(
                name,
                keys("h", "p"),
                Stream.of("h", "p", "v", "g")
                    .map("{'AttributeName':'%s','AttributeType':'S'}"::formatted)
                    .toList(),
                index(LOCAL, "h", local),
                index(GLOBAL, "g", global)));
    calls.awaitActive(name);
    calls.until(
        "UpdateTimeToLive",
        "{'TableName':'%s','TimeToLiveSpecification':{'Enabled':true,'AttributeName':'ttl'}}"
            .formatted(name),
        response -> response.isOk() || response.body().contains("already enabled"));
  }

  private static String index(String name, String hash, Projection projection) {
    return "{'IndexName':'%s',%s,'Projection':{'ProjectionType':'%s'%s}}"
        .formatted(
            name,
            keys(hash, "v"),
            projection,
            projection == Projection.INCLUDE ? ",'NonKeyAttributes':['ttl']" : "");
  }

  private static String keys(String hash, String range) {
    return "'KeySchema':[{'AttributeName':'%s','KeyType':'HASH'},{'AttributeName':'%s','KeyType':'RANGE'}]"
        .formatted(hash, range);
  }
}
