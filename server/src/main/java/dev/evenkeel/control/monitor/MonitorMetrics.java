package dev.evenkeel.control.monitor;

import dev.evenkeel.data.monitoring.Alarm;
import dev.evenkeel.data.monitoring.AlarmReceivers;
import dev.evenkeel.data.monitoring.MonitorView;
import dev.evenkeel.data.monitoring.PathCounts;
import dev.evenkeel.data.monitoring.Symptom;
import dev.evenkeel.platform.telemetry.Metric;
import java.util.List;

/// The metrics of alarms and canaries. Only the evaluating monitor exports the firing alarms and
/// the canaries, so that each series exists once.
final class MonitorMetrics {
  private MonitorMetrics() {}

  static List<Metric> of(MonitorView view, AlarmReceivers configured) {
    Metric evaluating =
        gauge(
            "evenkeel_alarms_evaluating", "1 if this process raises and delivers alarms, else 0.");
    Metric firing = gauge("evenkeel_alarm_firing", "1 for each alarm that is firing.");
    Metric canaries =
        gauge(
            "evenkeel_canary_success_ratio",
            "Share of a canary's probes of an endpoint that succeeded in the last 30 seconds.");
    Metric receivers =
        gauge("evenkeel_alarm_receivers", "Webhooks and Alertmanagers that alarms are sent to.");
    receivers.add(configured.alertmanagers().size() + (configured.webhook() == null ? 0 : 1));
    evaluating.add(view.isEvaluating() ? 1 : 0);
    if (view.isEvaluating()) {
      for (Alarm alarm : view.alarms().firing()) {
        Symptom symptom = alarm.symptom();
        firing.add(
            1,
            "alarm",
            symptom.name(),
            "subject",
            symptom.subject(),
            "severity",
            symptom.severity());
      }
      for (PathCounts path : PathCounts.sum(view.paths().stream(), PathCounts.Key::withoutLeader)) {
        PathCounts.Key key = path.key();
        if (!key.canary().isEmpty()) {
          canaries.add(
              1 - (double) path.failures() / path.requests(),
              "canary",
              key.canary(),
              "zone",
              key.zone(),
              "endpoint",
              key.endpoint());
        }
      }
    }
    return List.of(evaluating, firing, receivers, canaries);
  }

  private static Metric gauge(String name, String help) {
    return new Metric(name, help, Metric.Type.GAUGE);
  }
}
