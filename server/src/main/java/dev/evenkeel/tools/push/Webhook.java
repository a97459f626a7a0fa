package dev.evenkeel.tools.push;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.monitoring.Alarm;
import dev.evenkeel.data.monitoring.AlarmReceiver;
import dev.evenkeel.tools.client.JsonText;
import java.io.IOException;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/// Posts each alarm as one JSON object. Its member `text` suits the incoming webhooks of chat
/// services.
public record Webhook(URI url, String region) implements AlarmReceiver {
  @Override
  public void send(List<Alarm> alarms) throws IOException {
    for (Alarm alarm : alarms) {
      SequencedMap<String, AttributeValue> members =
          new LinkedHashMap<>(
              JsonText.object(
                      "text", "Evenkeel region " + region + ": " + alarm.text(), "region", region)
                  .values());
      alarm.fields().forEach((name, value) -> members.put(name, new AttributeValue.S(value)));
      new JsonPost(url).send(JsonText.bytes(new AttributeValue.M(members)));
    }
  }
}
