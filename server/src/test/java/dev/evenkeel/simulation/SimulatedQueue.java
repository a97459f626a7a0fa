package dev.evenkeel.simulation;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.platform.environment.ServiceTransport;
import dev.evenkeel.tools.client.Responses;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// An SQS queue.
public final class SimulatedQueue extends SimulatedService {
  public static final String ARN = "arn:aws:sqs:us-east-1:000000000000:" + NAME;
  private static final String URL = "http://localhost/000000000000/" + NAME;

  public final List<String> messages = new ArrayList<>();

  @Override
  ServiceTransport.Reply handle(String operation, Map<String, AttributeValue> request) {
    if (operation.equals("GetQueueUrl") && Responses.text(request.get("QueueName")).equals(NAME)) {
      return ok("{'QueueUrl':'" + URL + "'}");
    }
    if (operation.equals("SendMessage") && Responses.text(request.get("QueueUrl")).equals(URL)) {
      messages.add(Responses.text(request.get("MessageBody")));
      return ok("{'MessageId':'1'}");
    }
    return error("com.amazonaws.sqs#QueueDoesNotExist");
  }
}
