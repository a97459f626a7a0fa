package dev.evenkeel.frontend.api.replica;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.GlobalDefinition;
import dev.evenkeel.data.model.GlobalTable;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.Permissions;
import dev.evenkeel.frontend.api.admin.JsonOperation;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.service.globaltable.GlobalTables;
import dev.evenkeel.service.globaltable.ReplicaHealth;
import dev.evenkeel.service.globaltable.ReplicaRepair;
import dev.evenkeel.service.globaltable.UnsentVersions;
import dev.evenkeel.service.globaltable.peer.PeerClient;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The admin operations that report on global tables, verify and repair them, and handle lost
/// regions and outdated replicas.
public record ReplicaOperations(GlobalTables tables) {
  private static final Shape<String> NAME = Shape.string(1, 1_024);

  private static final Structure.Builder DESCRIBE = Structure.of("DescribeReplicasInput");
  private static final Member<String> DESCRIBED = DESCRIBE.optional("TableName", NAME);
  private static final Structure DESCRIBE_INPUT = DESCRIBE.build();

  private static final Structure.Builder VERIFY = Structure.of("VerifyReplicasInput");
  private static final Member<String> VERIFIED = VERIFY.required("TableName", NAME);
  private static final Structure VERIFY_INPUT = VERIFY.build();

  private static final Structure.Builder REPAIR = Structure.of("RepairReplicasInput");
  private static final Member<String> REPAIRED = REPAIR.required("TableName", NAME);

  /// Without it, the operation only counts. An earlier release rejects such a request, whereas it
  /// would ignore a member for a dry run.
  private static final Member<String> FROM = REPAIR.optional("From", NAME);

  private static final Member<String> NEXT_TOKEN =
      REPAIR.optional("NextToken", Shape.string(0, 16_384));
  private static final Structure REPAIR_INPUT = REPAIR.build();

  private static final Structure.Builder REMOVE = Structure.of("RemoveLostReplicasInput");
  private static final Member<String> REDUCED = REMOVE.required("TableName", NAME);
  private static final Member<List<String>> LOST =
      REMOVE.required("Regions", Shape.list(NAME, 1, GlobalDefinition.REPLICAS_MAX));
  private static final Structure REMOVE_INPUT = REMOVE.build();

  private static final Structure.Builder UNSENT = Structure.of("ListUnsentWritesInput");
  private static final Member<String> LISTED = UNSENT.required("TableName", NAME);
  private static final Member<String> UNSENT_TOKEN =
      UNSENT.optional("NextToken", Shape.string(0, 16_384));
  private static final Structure UNSENT_INPUT = UNSENT.build();

  private static final Structure.Builder REJOIN = Structure.of("RejoinReplicaInput");
  private static final Member<String> REJOINED = REJOIN.required("TableName", NAME);
  private static final Member<String> CODE = REJOIN.optional("Code", Shape.string(0, 64));
  private static final Structure REJOIN_INPUT = REJOIN.build();

  private static final Structure.Builder PROMOTE = Structure.of("PromoteReplicaInput");
  private static final Member<String> PROMOTED = PROMOTE.required("TableName", NAME);
  private static final Member<Boolean> DRY_RUN = PROMOTE.optional("DryRun", Shape.bool());
  private static final Structure PROMOTE_INPUT = PROMOTE.build();

  public List<JsonOperation> all() {
    return List.of(
        new JsonOperation("DescribeReplicas", DESCRIBE_INPUT, this::describe),
        new JsonOperation("VerifyReplicas", VERIFY_INPUT, this::verify),
        new JsonOperation("RepairReplicas", REPAIR_INPUT, this::repair),
        new JsonOperation("RemoveLostReplicas", REMOVE_INPUT, this::removeLost),
        new JsonOperation("ListUnsentWrites", UNSENT_INPUT, this::listUnsent),
        new JsonOperation("RejoinReplica", REJOIN_INPUT, this::rejoin),
        new JsonOperation("PromoteReplica", PROMOTE_INPUT, this::promote));
  }

  private Table table(String name) {
    Table table = tables.region().catalogue().named(name);
    if (table.global() == null) {
      throw ApiException.validation("Table " + table.name() + " has no replicas in other regions");
    }
    return table;
  }

  /// Lists findings only in the description of one table.
  private JsonOut describe(Members request, Permissions permissions) {
    tables.region().refresher().catchUp();
    @Nullable String name = request.get(DESCRIBED);
    JsonOut out =
        JsonOut.start()
            .string("region", tables.region().client().pairing().self().region())
            .array("tables");
    for (Table table : name == null ? tables.tables() : List.of(table(name))) {
      ReplicaHealth health = ReplicaHealth.of(table, tables.statuses().read(table));
      out.object().members(HealthJson.describe(health));
      if (name != null) {
        writeFindings(health, permissions.allowsKeysOf(name), out);
      }
      out.end();
    }
    return out.endArray();
  }

  private static void writeFindings(ReplicaHealth health, boolean showsKeys, JsonOut out) {
    out.array("findings");
    for (ReplicaHealth.Finding finding : health.findings()) {
      out.object()
          .string("kind", finding.damage().kind().name().toLowerCase(Locale.ROOT))
          .string("region", finding.region())
          .string("comparedWith", finding.finder());
      if (showsKeys) {
        out.name("key").item(finding.damage().key());
      } else {
        out.object("key").end();
      }
      out.end();
    }
    out.endArray();
  }

  private JsonOut verify(Members request) {
    Table table = table(request.need(VERIFIED));
    GlobalTable global = Objects.requireNonNull(table.global());
    if (!global.isSettled() || !global.isMember()) {
      throw ApiException.of(
          ApiException.Kind.RESOURCE_IN_USE,
          "Table " + table.name() + " cannot be verified while its replicas are changing");
    }
    return JsonOut.start().number("verification", tables.verify(table));
  }

  private JsonOut repair(Members request) {
    Table table = table(request.need(REPAIRED));
    GlobalTable global = Objects.requireNonNull(table.global());
    @Nullable String region = request.get(FROM);
    GlobalDefinition.@Nullable Replica source =
        region == null ? null : global.definition().find(region);
    if (region != null && source == null) {
      throw ApiException.validation("Table " + table.name() + " has no replica in " + region);
    }
    Bytes from = position(request.get(NEXT_TOKEN, ""));
    ReplicaRepair.Result result =
        PeerClient.orFail("of a replica", () -> tables.repair(table, global, source, from));
    return JsonOut.start()
        .number(source == null ? "damaged" : "rewritten", result.damaged())
        .string("nextToken", HexFormat.of().formatHex(result.next().array()));
  }

  private static Bytes position(String token) {
    try {
      return new Bytes(HexFormat.of().parseHex(token));
    } catch (IllegalArgumentException _) {
      throw ApiException.validation(
          "invalid NextToken; pass the nextToken of the previous response");
    }
  }

  private JsonOut listUnsent(Members request, Permissions permissions) {
    String name = request.need(LISTED);
    if (!permissions.allowsKeysOf(name)) {
      throw ApiException.of(
          ApiException.Kind.ACCESS_DENIED,
          "The response has the keys of items, so it also needs evenkeel:ListHotKeys on " + name);
    }
    Bytes from = position(request.get(UNSENT_TOKEN, ""));
    UnsentVersions.@Nullable Keys unsent =
        PeerClient.orFail(
                "of a replica", () -> Optional.ofNullable(tables.outdated().unsent(name, from)))
            .orElse(null);
    JsonOut out = JsonOut.start().bool("replaced", unsent == null);
    if (unsent != null) {
      out.array("items");
      unsent.items().forEach(out::item);
      out.endArray().array("deletions");
      unsent.deletions().forEach(out::item);
      out.endArray().string("nextToken", HexFormat.of().formatHex(unsent.next().array()));
      if (unsent.next().length() == 0) {
        out.string("code", tables.outdated().rejoinCode(name));
      }
    }
    return out;
  }

  private JsonOut rejoin(Members request) {
    return PeerClient.orFail(
        "of a replica",
        () -> {
          tables.outdated().rejoin(request.need(REJOINED), request.get(CODE, ""));
          return JsonOut.start();
        });
  }

  private JsonOut promote(Members request) {
    return JsonOut.start()
        .strings(
            "removed",
            tables.outdated().promote(request.need(PROMOTED), request.get(DRY_RUN, false)));
  }

  private JsonOut removeLost(Members request) {
    boolean isComplete =
        tables.definitions().removeLost(table(request.need(REDUCED)), request.need(LOST));
    return JsonOut.start().bool("incomplete", !isComplete);
  }
}
