package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.monitoring.TestDelivery;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Fields;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `evenkeel alarms test`: sends a test page, and reports whether each receiver has accepted it.
@Command(
    name = "test",
    description = "Send a test page from every storage node to its receivers.",
    footer = {
      "",
      "With --alarm-webhook or --alertmanager, only this machine sends the page, as 'evenkeel canary' would.",
      "Exits with status 1 unless every page was accepted.",
    })
final class TestAlarmsCommand extends ClientCommand {
  @Mixin private ReceiverOptions receivers = new ReceiverOptions();

  private record Result(String sender, TestDelivery delivery) {}

  TestAlarmsCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(DynamoClient client)
      throws ClientException, CommandException, InterruptedException {
    String region = client.target().region();
    List<Result> results =
        TestDelivery.toAll(
                receivers.webhook(region),
                receivers.alertmanagers(region),
                "client",
                System.currentTimeMillis())
            .stream()
            .map(each -> new Result("this machine", each))
            .toList();
    if (results.isEmpty()) {
      results =
          new Fields("TestAlarms", client.callOnce(DynamoClient.ADMIN + "TestAlarms", Map.of()))
              .list(
                  "deliveries",
                  each ->
                      new Result(
                          "node " + each.number("node"),
                          new TestDelivery(each.text("receiver"), each.text("error"))));
    }
    for (Result result : results) {
      String receiver = result.delivery.receiver();
      String error = result.delivery.error();
      print(
          result.sender
              + (receiver.isEmpty() ? "" : " to " + receiver)
              + (error.isEmpty() ? ": delivered" : ": failed: " + error));
    }
    return results.stream().allMatch(each -> each.delivery.error().isEmpty())
        ? ExitCodes.OK
        : ExitCodes.FAILURE;
  }
}
