package dev.evenkeel.tools.cluster;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Fields;
import dev.evenkeel.tools.client.Responses;
import java.util.List;

/// The response to `ListAlarms`.
///
/// @param isEvaluated false if no node evaluates alarms, so the list may be outdated
/// @param response the whole response
public record Alarms(boolean isEvaluated, List<Alarm> all, Fields response) {
  static Alarms parse(Fields fields) throws ClientException {
    return new Alarms(fields.bool("evaluated"), fields.list("alarms", Alarm::parse), fields);
  }

  public List<Alarm> firing() {
    return all.stream().filter(Alarm::isFiring).toList();
  }

  public List<Silence> silences() throws ClientException {
    return response.list("silences", each -> each.as(Silence.class));
  }

  /// A firing or resolved alarm.
  public record Alarm(
      String id, String severity, boolean isFiring, boolean isSilenced, AttributeValue json) {
    static Alarm parse(Fields fields) throws ClientException {
      return new Alarm(
          fields.text("id"),
          fields.text("severity"),
          fields.text("state").equals("firing"),
          fields.bool("silenced"),
          fields.json());
    }

    public boolean isPage() {
      return severity.equals("page");
    }

    /// Whether the alarm is delivered, and needs attention now.
    public boolean pages() {
      return isFiring && isPage() && !isSilenced;
    }

    /// Returns a descriptive member such as `cause`, or an empty string if it is missing. A missing
    /// description must not hide an alarm from a rollout.
    public String detail(String name) {
      return Responses.text(Responses.members(json).get(name));
    }

    public String summary() {
      return detail("summary");
    }

    @Override
    public String toString() {
      return "the alarm " + id + (isFiring ? " is firing (" : " is resolved (") + summary() + ")";
    }
  }

  /// A period in which an alarm is not delivered.
  public record Silence(String alarm, String until, String reason) {}
}
