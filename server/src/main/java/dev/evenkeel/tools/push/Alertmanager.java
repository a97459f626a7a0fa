package dev.evenkeel.tools.push;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.monitoring.Alarm;
import dev.evenkeel.data.monitoring.AlarmReceiver;
import dev.evenkeel.data.monitoring.Symptom;
import dev.evenkeel.tools.client.JsonText;
import java.io.IOException;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/// Posts alarms to Prometheus Alertmanager.
///
/// A firing alert has no end time, so Alertmanager ends it after its `resolve_timeout` unless it is
/// sent again.
///
/// Source: [Clients](https://prometheus.io/docs/alerting/latest/clients/)
public record Alertmanager(URI url, String region) implements AlarmReceiver {
  @Override
  public void send(List<Alarm> alarms) throws IOException {
    JsonPost.below(url, "/api/v2/alerts")
        .send(JsonText.bytes(new AttributeValue.L(alarms.stream().map(this::alert).toList())));
  }

  private AttributeValue alert(Alarm alarm) {
    Symptom symptom = alarm.symptom();
    SequencedMap<String, AttributeValue> alert =
        new LinkedHashMap<>(
            JsonText.object(
                    "labels",
                    JsonText.object(
                        "alertname",
                        symptom.name(),
                        "service",
                        "evenkeel",
                        "region",
                        region,
                        "subject",
                        symptom.subject(),
                        "severity",
                        symptom.severity()),
                    "annotations",
                    JsonText.object(
                        "summary",
                        symptom.summary(),
                        "cause",
                        symptom.cause(),
                        "mitigation",
                        alarm.mitigation(),
                        "runbook",
                        symptom.runbook()),
                    "startsAt",
                    Alarm.time(alarm.sinceMillis()))
                .values());
    if (!alarm.isFiring()) {
      alert.put("endsAt", new AttributeValue.S(Alarm.time(alarm.resolvedMillis())));
    }
    return new AttributeValue.M(alert);
  }
}
