package dev.evenkeel.tools.cluster;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Fields;
import dev.evenkeel.tools.client.Responses;
import org.jspecify.annotations.Nullable;

/// A job, as `ListJobs` and `/status` report it.
///
/// @param partition a string in `ListJobs`, but a number in `/status`
/// @param json the object as the server sent it
public record JobStatus(
    long number,
    String kind,
    String table,
    String partition,
    int from,
    int to,
    String state,
    long done,
    long total,
    String since,
    String reason,
    AttributeValue json) {
  public static JobStatus parse(Fields fields) throws ClientException {
    return new JobStatus(
        fields.number("job"),
        fields.text("kind"),
        fields.text("table"),
        fields.members().get("partition") instanceof AttributeValue.N
            ? Long.toString(fields.number("partition"))
            : fields.text("partition"),
        (int) fields.number("from"),
        (int) fields.number("to"),
        fields.text("state"),
        fields.number("done"),
        fields.number("total"),
        fields.text("since"),
        fields.text("reason"),
        fields.json());
  }

  public boolean isActive() {
    return state.equals("running") || isWaiting();
  }

  public boolean isWaiting() {
    return state.equals("waiting");
  }

  /// Returns a number that the server reports only if it is known, or −1.
  public long measure(String name) {
    @Nullable AttributeValue value = Responses.members(json).get(name);
    return value == null ? -1 : Responses.number(value);
  }

  /// Returns when a failed or automatically paused job runs again, or an empty string.
  public String nextAttempt() {
    return Responses.members(json).get("nextAttempt") instanceof AttributeValue.S(var time)
        ? time
        : "";
  }

  public boolean isPaused() {
    return Responses.isTrue(Responses.members(json).get("paused"));
  }
}
