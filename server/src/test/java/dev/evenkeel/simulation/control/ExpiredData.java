package dev.evenkeel.simulation.control;

import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.tools.client.Responses;
import java.util.List;

/// What the commands `archive expired`, `keep` and `prune` do.
public record ExpiredData(Calls calls) {
  /// Returns the list after a new cleanup.
  public ClientResponse list() {
    return afterCleanup(calls.ok("DescribeExpiredData", "{'Refresh':true}"));
  }

  private ClientResponse afterCleanup(ClientResponse requested) {
    long request = Responses.number(requested.json().get("request"));
    return calls.until(
        "DescribeExpiredData",
        "{}",
        list -> list.isOk() && Responses.number(list.json().get("requestsUpTo")) >= request);
  }

  /// Returns the IDs in a list whose descriptions contain the text.
  public static List<String> ids(ClientResponse list, String text) {
    return Responses.objects(list.json().get("expired")).stream()
        .filter(each -> Responses.text(each.get("description")).contains(text))
        .map(each -> Responses.text(each.get("id")))
        .toList();
  }

  /// Deletes what a list shows, unless it has changed, and returns the list afterwards.
  public ClientResponse prune(ClientResponse list) {
    ClientResponse response =
        calls.okOr(
            "ValidationException",
            "DeleteExpiredData",
            "{'Code':'%s'}".formatted(Calls.member(list, "code")));
    return response.isOk() ? afterCleanup(response) : list();
  }
}
