package dev.evenkeel.control.settings;

import dev.evenkeel.cluster.catalogue.ClusterVersion;
import dev.evenkeel.cluster.catalogue.SettingStore;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.control.settings.ProcessSettings.Own;
import dev.evenkeel.data.admin.SettingList;
import dev.evenkeel.data.model.Feature;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.admin.AdminOperation;
import dev.evenkeel.frontend.api.admin.JsonOperation;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The admin operations that list and change the cluster settings.
public record SettingOperations(
    ProcessSettings local,
    SettingStore store,
    SettingsSurvey survey,
    Zones zones,
    ClusterVersion version) {
  private static final Structure.Builder SET = Structure.of("SetSettingInput");
  private static final Member<String> SET_NAME = SET.required("Name", Shape.string(1, 64));

  /// A value may contain a secret, so the audit log records only what the response shows of it.
  private static final Member<String> VALUE =
      SET.required("Value", Shape.string(0, 1_024)).sensitive();

  private static final Structure SET_INPUT = SET.build();

  private static final Structure.Builder RESET = Structure.of("ResetSettingInput");
  private static final Member<String> RESET_NAME = RESET.required("Name", Shape.string(1, 64));
  private static final Structure RESET_INPUT = RESET.build();

  private static final Structure LIST_INPUT = Structure.of("ListSettingsInput").build();

  /// An operation whose response is also recorded in the audit log.
  private record Audited(Structure input, Function<Members, SettingList.Change> action)
      implements AdminOperation {
    @Override
    public Response run(Members request) {
      SettingList.Change change = action.apply(request);
      Map<String, String> audited = new LinkedHashMap<>();
      audited.put("OldValue", change.oldValue());
      audited.put("OldSource", change.oldSource());
      audited.put("Value", change.newValue());
      audited.put("Source", change.newSource());
      return Response.ok(JsonOut.of(change)).withAudited(audited);
    }
  }

  public List<AdminOperation> all() {
    return List.of(
        new JsonOperation("ListSettings", LIST_INPUT, _ -> JsonOut.of(survey.list())),
        new Audited(SET_INPUT, request -> set(request.need(SET_NAME), request.need(VALUE).strip())),
        new Audited(RESET_INPUT, request -> reset(request.need(RESET_NAME))));
  }

  private SettingList.Change set(String name, String value) {
    local.validate(name, value, zones.zones().values());
    // A process of release 0.6.0 would keep its own receivers, and would show the whole URLs.
    if (SettingStore.holdsUrls(name)) {
      version.require(Feature.STORED_RECEIVERS);
    }
    return change(name, store.put(name, value), value);
  }

  /// Also removes a value that another release has stored for a setting that this one does not
  /// have.
  private SettingList.Change reset(String name) {
    @Nullable String before = store.put(name, null);
    if (before == null && local.own(name) == null) {
      throw ProcessSettings.notStorable(name);
    }
    return change(name, before, null);
  }

  private SettingList.Change change(String name, @Nullable String before, @Nullable String after) {
    Own own = Objects.requireNonNullElse(local.own(name), new Own("", "default"));
    return new SettingList.Change(
        name,
        before == null ? own.text() : SettingStore.withoutSecrets(name, before),
        before == null ? own.source() : ProcessSettings.CLUSTER,
        after == null ? own.text() : SettingStore.withoutSecrets(name, after),
        after == null ? own.source() : ProcessSettings.CLUSTER);
  }
}
