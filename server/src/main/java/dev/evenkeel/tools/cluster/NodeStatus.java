package dev.evenkeel.tools.cluster;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Fields;

/// A storage node or router, as `ListNodes` and `/status` report it.
///
/// @param address the address for other nodes, or empty if there is none
/// @param json the object as the server sent it
public record NodeStatus(
    int node,
    String zone,
    String address,
    String state,
    long replicas,
    long leaders,
    long bytes,
    AttributeValue json) {
  public static NodeStatus parse(Fields fields) throws ClientException {
    return new NodeStatus(
        (int) fields.number("node"),
        fields.text("zone"),
        fields.text("address"),
        fields.text("state"),
        fields.number("replicas"),
        fields.number("leads"),
        fields.number("bytes"),
        fields.json());
  }

  public boolean isRouter() {
    return state.equals("routes");
  }

  public boolean isUnreachable() {
    return state.equals("away");
  }
}
