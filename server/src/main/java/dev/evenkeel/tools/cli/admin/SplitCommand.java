package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.KeyArguments;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.DynamoJson;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.TableShape;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `evenkeel split`: splits a partition in two.
@Command(
    name = "split",
    description = "Split a partition in two and wait until both halves are serving.",
    footer = {
      "",
      "  evenkeel split places                                  halve the largest partition",
      "  evenkeel split places --at '{\"country\":\"PT\"}'",
      "  evenkeel split places --at 8000000000000000",
      "",
      "Keys are ordered by their hash, as shown by 'evenkeel partitions'.",
    })
public final class SplitCommand extends AdminCommand {
  private static final Pattern HEX = Pattern.compile("(?:[0-9a-fA-F]{2})+");

  @Option(
      names = "--at",
      paramLabel = "KEY",
      description =
          "First key of the second half, as JSON (the sort key is optional) or as the"
              + " hexadecimal digits that 'partitions' shows.")
  private @Nullable String at;

  @Option(
      names = "--by-load",
      description = "Split the largest partition into halves of equal load instead of equal size.")
  private boolean byLoad;

  public SplitCommand(CommandContext context) {
    super(context);
  }

  @Override
  void run(DynamoClient client, TableShape tableOrIndex, Map<String, AttributeValue> request)
      throws ClientException, SyntaxException, CommandException, InterruptedException {
    if (at != null && byLoad) {
      throw CommandException.usage("--at and --by-load cannot be used together");
    }
    if (at != null && at.strip().startsWith("{")) {
      request.put("Key", DynamoJson.ofItem(KeyArguments.parse(tableOrIndex, 1, at)));
    } else if (at != null && HEX.matcher(at).matches()) {
      request.put("At", new AttributeValue.S(at));
    } else if (at != null) {
      throw CommandException.usage(
          "--at: '" + at + "' is neither a JSON key nor hexadecimal digits");
    }
    request.put("ByLoad", new AttributeValue.Bool(byLoad));
    // Not idempotent: a retry would split one of the halves again.
    Map<String, AttributeValue> response =
        client.callOnce(DynamoClient.ADMIN + "SplitPartition", request);
    String parent = Responses.text(response.get("partition"));
    if (!Responses.isTrue(response.get("done"))) {
      throw CommandException.failure(
          "partition "
              + parent
              + " is still being split; check progress with 'evenkeel partitions'");
    }
    String children =
        Responses.elements(response.get("children")).stream()
            .map(Responses::text)
            .collect(Collectors.joining(" and "));
    print("partition " + parent + " is now " + children);
  }
}
