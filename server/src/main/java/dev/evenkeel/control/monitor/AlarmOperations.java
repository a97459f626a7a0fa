package dev.evenkeel.control.monitor;

import dev.evenkeel.cluster.message.AvailabilityMessage;
import dev.evenkeel.control.alarm.Inhibition;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.monitoring.Alarm;
import dev.evenkeel.data.monitoring.AlarmKind;
import dev.evenkeel.data.monitoring.AlarmState;
import dev.evenkeel.data.monitoring.MonitorView;
import dev.evenkeel.frontend.api.admin.JsonOperation;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.platform.environment.Clock;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The admin operations that list and silence alarms. They need no quorum.
///
/// @param time the region clock
record AlarmOperations(Monitors monitors, Clock time) {
  private static final int SILENCE_SECONDS_MAX = 30 * 86_400;

  private static final Structure.Builder BUILDER = Structure.of("SilenceAlarmInput");
  private static final Member<String> PREFIX = BUILDER.required("Alarm", Shape.string(1, 300));
  private static final Member<Integer> SECONDS =
      BUILDER.required("Seconds", Shape.integer(0, SILENCE_SECONDS_MAX));
  private static final Member<String> REASON = BUILDER.optional("Reason", Shape.string(0, 200));
  private static final Structure SILENCE_INPUT = BUILDER.build();
  private static final Structure LIST_INPUT = Structure.of("ListAlarmsInput").build();

  List<JsonOperation> all() {
    return List.of(
        new JsonOperation("ListAlarms", LIST_INPUT, _ -> list()),
        new JsonOperation("SilenceAlarm", SILENCE_INPUT, this::silence));
  }

  private JsonOut list() {
    MonitorView view = monitors.view(List.of());
    AlarmState state = view.alarms();
    long now = time.wallMillis();
    JsonOut out = JsonOut.start().bool("evaluated", view.isEvaluating()).array("alarms");
    Map<String, String> inhibited = Inhibition.of(state, now);
    for (Alarm alarm : state.alarms().values()) {
      out.object();
      alarm.fields().forEach(out::string);
      out.string("inhibitor", inhibited.getOrDefault(alarm.id(), ""));
      out.bool("silenced", state.isSilenced(alarm, now)).end();
    }
    out.endArray().array("silences");
    for (AlarmState.Silence silence : active(state, now)) {
      out.object()
          .string("alarm", silence.prefix())
          .string("until", Alarm.time(silence.untilMillis()))
          .string("reason", silence.reason())
          .end();
    }
    return out.endArray();
  }

  private static List<AlarmState.Silence> active(AlarmState state, long now) {
    return state.silences().values().stream().filter(each -> each.untilMillis() > now).toList();
  }

  /// A duration of zero ends a silence.
  private JsonOut silence(Members request) {
    String prefix = JsonOut.singleLine(request.need(PREFIX));
    if (AlarmKind.named(prefix.split("/", -1)[0]) == null) {
      throw ApiException.validation(
          "An alarm ID begins with one of "
              + Stream.of(AlarmKind.values())
                  .map(AlarmKind::label)
                  .collect(Collectors.joining(", "))
              + ": "
              + prefix);
    }
    AlarmState state = monitors.view(List.of()).alarms();
    long now = time.wallMillis();
    long until = now + 1_000L * request.need(SECONDS);
    AlarmState.@Nullable Silence last = state.silences().get(prefix);
    boolean exists = last != null && last.untilMillis() > now;
    if (!exists && until == now) {
      throw ApiException.validation("There is no silence for " + prefix);
    }
    if (!exists && active(state, now).size() >= AlarmState.SILENCES_MAX) {
      throw ApiException.of(
          ApiException.Kind.LIMIT_EXCEEDED,
          "There is a limit of " + AlarmState.SILENCES_MAX + " silences");
    }
    long changed = Math.max(now, last == null ? 0 : last.changedMillis() + 1);
    AlarmState next =
        state.with(
            new AlarmState.Silence(
                prefix, until, JsonOut.singleLine(request.get(REASON, "")), changed));
    if (!monitors
        .callAll(new AvailabilityMessage.ShareAlarms(next, false))
        .contains(AvailabilityMessage.RECEIVED)) {
      throw Monitors.unreachable();
    }
    return JsonOut.start().string("until", Alarm.time(until));
  }
}
