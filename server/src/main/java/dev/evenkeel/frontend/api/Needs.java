package dev.evenkeel.frontend.api;

import dev.evenkeel.data.model.ResourceMetadata;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.policy.Access;
import dev.evenkeel.frontend.policy.ConditionKey;
import dev.evenkeel.frontend.policy.Context;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Receives the permissions that one request needs; see [Operation#needs]. A method without an
/// `action` parameter uses the operation's own action. Each method throws an AccessDeniedException
/// if the caller does not have the permission.
public final class Needs {
  private static final String TABLE = ":table/";

  private final Authorizer authorizer;
  private final Origin origin;
  private final String ownAction;
  private final Consumer<Access> sink;

  /// Adds the condition keys that describe a request to a table.
  @FunctionalInterface
  public interface Keys {
    Keys NONE = (context, _) -> context;

    /// @param table null if the table does not exist
    Context add(Context context, @Nullable Table table);
  }

  Needs(Authorizer authorizer, Origin origin, String ownAction, Consumer<Access> sink) {
    this.authorizer = authorizer;
    this.origin = origin;
    this.ownAction = ownAction;
    this.sink = sink;
  }

  /// Requires an action that has no resource.
  public void unscoped() {
    resource("*");
  }

  /// Returns a declaration for another action than the operation's own.
  public Needs withAction(String action) {
    return new Needs(authorizer, origin, action, sink);
  }

  /// Requires an action on a resource that has no tags and no policy.
  public void resource(String arn) {
    resource(arn, Context.EMPTY);
  }

  public void resource(String arn, Context keys) {
    sink.accept(new Access(ownAction, arn, null, keys.or(authorizer.context(origin))));
  }

  /// Requires an action on a resource of a related service.
  public void resource(String service, String resource, Context keys) {
    resource(authorizer.arns().of(service, resource), keys);
  }

  /// Requires the permission to read every object whose key begins with a prefix.
  public void objects(String bucket, String prefix) {
    // A bucket in a directory ignores leading and repeated slashes.
    Stream.of(prefix, prefix.replaceAll("(^|(?<=/))/+", ""))
        .distinct()
        .forEach(each ->
            withAction(Access.GET_OBJECT).resource("arn:aws:s3:::" + bucket + "/" + each + "*"));
  }

  /// Requires the permission to list resources.
  ///
  /// @param table null for all tables
  /// @param suffix follows the table's name, for example `/stream/*`
  public void listing(@Nullable String table, String suffix) {
    resource(arn(table == null ? null : find(table), table == null ? "*" : table) + suffix);
  }

  /// Requires an action on a table, or without a resource if the request names no table.
  public void table(@Nullable String nameOrArn) {
    if (nameOrArn == null) {
      unscoped();
    } else {
      table(nameOrArn, null, Keys.NONE);
    }
  }

  public void table(String nameOrArn, @Nullable String index, Keys keys) {
    table(ownAction, nameOrArn, index, keys);
  }

  /// Requires an action on the table that the request will use, however it spells the table.
  ///
  /// @param index null for the table itself
  public void table(String action, String nameOrArn, @Nullable String index, Keys keys) {
    @Nullable Table table = find(nameOrArn);
    if (table == null) {
      sink.accept(
          new Access(
              action,
              withIndex(arn(null, nameOrArn), index),
              null,
              keys.add(authorizer.context(origin), null)));
    } else {
      table(action, table, index, keys);
    }
  }

  public void table(String action, Table table, @Nullable String index, Keys keys) {
    if (isAlwaysAllowed(action)) {
      return;
    }
    Context context =
        keys.add(
            authorizer.context(origin).withNamed(ConditionKey.Kind.RESOURCE_TAG, table.tags()),
            table);
    sink.accept(
        new Access(
            action, withIndex(table.arn(), index), authorizer.policy(table.policy()), context));
    if (table.isInternal()) {
      sink.accept(new Access("evenkeel:UseInternalTable", table.arn(), null, context));
    }
  }

  /// Requires an action on the table or stream with this ARN.
  public void tableOrStream(String arn, Keys keys) {
    if (Arns.TableOrStream.of(arn).stream() == null) {
      table(arn, null, keys);
    } else {
      stream(arn, keys);
    }
  }

  public void stream(String arn) {
    stream(arn, Keys.NONE);
  }

  private void stream(String arn, Keys keys) {
    Arns.TableOrStream parts = Arns.TableOrStream.of(arn);
    @Nullable Table table = find(parts.table());
    if (table == null || parts.stream() == null) {
      sink.accept(new Access(ownAction, arn, null, keys.add(authorizer.context(origin), null)));
    } else {
      stream(table, parts.stream(), keys);
    }
  }

  /// Requires an action on a stream, to which the table's tags and policy do not apply.
  public void stream(Table table, String label, Keys keys) {
    if (!isAlwaysAllowed(ownAction)) {
      ResourceMetadata stream = table.derivedState().streams().metadata(label);
      Context context =
          authorizer.context(origin).withNamed(ConditionKey.Kind.RESOURCE_TAG, stream.tags());
      sink.accept(
          new Access(
              ownAction,
              table.arn() + "/stream/" + label,
              authorizer.policy(stream.policy()),
              keys.add(context, table)));
    }
  }

  /// As in AWS, no policy can keep the root principal from replacing it.
  private boolean isAlwaysAllowed(String action) {
    return origin.principal().isRoot() && action.endsWith("ResourcePolicy");
  }

  private static String withIndex(String tableArn, @Nullable String index) {
    return index == null ? tableArn : tableArn + "/index/" + index;
  }

  /// A table keeps its ARN if the region is renamed, and both ARNs then refer to it.
  private @Nullable Table find(String nameOrArn) {
    @Nullable Table table = authorizer.catalogue().find(nameOrArn);
    return table == null ? authorizer.catalogue().find(name(nameOrArn)) : table;
  }

  private String arn(@Nullable Table table, String nameOrArn) {
    return table == null ? authorizer.arns().table(name(nameOrArn)) : table.arn();
  }

  private static String name(String nameOrArn) {
    int at = nameOrArn.indexOf(TABLE);
    return at < 0 ? nameOrArn : nameOrArn.substring(at + TABLE.length());
  }
}
