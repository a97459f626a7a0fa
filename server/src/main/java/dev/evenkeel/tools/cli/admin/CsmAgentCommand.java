package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.tools.canary.CsmAgent;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.HttpTransport;
import dev.evenkeel.tools.client.Transport;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `evenkeel csm-agent`: forwards the monitoring datagrams of AWS SDKs to the cluster.
@Command(
    name = "csm-agent",
    description = "Report what AWS SDKs on this machine observe, without changing their code.",
    footer = {
      "",
      "Run applications with AWS_CSM_ENABLED=true. boto3 and the AWS CLI support this."
    })
public final class CsmAgentCommand extends ObserverCommand {
  @Option(
      names = "--port",
      paramLabel = "N",
      description = "UDP port on 127.0.0.1, as in AWS_CSM_PORT (default: 31000).")
  private int port = 31_000;

  public CsmAgentCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(DynamoClient client) throws CommandException, InterruptedException {
    List<Transport.Endpoint> endpoints = endpoints(client);
    String region = client.target().region();
    try (CsmAgent agent = new CsmAgent(port, region, zone(), HttpTransport.like(client.target()))) {
      log("listening on UDP port " + agent.port() + " for calls to region " + region);
      Step report =
          () -> {
            try {
              agent.report(endpoints);
              onReport(null);
            } catch (ClientException e) {
              onReport(e);
            }
          };
      return repeat(report, report);
    } catch (IOException | IllegalArgumentException e) {
      throw CommandException.failure("cannot listen on UDP port " + port + ": " + e.getMessage());
    }
  }
}
