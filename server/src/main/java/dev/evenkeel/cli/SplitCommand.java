package dev.evenkeel.cli;

import dev.evenkeel.client.Answers;
import dev.evenkeel.client.CallFailure;
import dev.evenkeel.client.DynamoClient;
import dev.evenkeel.client.TableShape;
import dev.evenkeel.client.TextFault;
import dev.evenkeel.client.TypedForm;
import dev.evenkeel.model.AttributeValue;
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
    mixinStandardHelpOptions = true,
    sortOptions = false,
    footer = {
      "",
      "  evenkeel split places                                  halve the largest partition",
      "  evenkeel split places --at '{\"country\":\"PT\"}'",
      "  evenkeel split places --at 8000000000000000",
      "",
      "Keys are ordered by their hash, as shown by 'evenkeel partitions'.",
    })
final class SplitCommand extends PartitionTask {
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

  SplitCommand(Surroundings surroundings) {
    super(surroundings);
  }

  @Override
  void run(DynamoClient client, TableShape divided, Map<String, AttributeValue> request)
      throws CallFailure, TextFault, Refusal, InterruptedException {
    if (at != null && byLoad) {
      throw Refusal.misuse("--at and --by-load cannot be used together");
    }
    if (at != null && at.strip().startsWith("{")) {
      request.put("Key", TypedForm.ofItem(KeyArguments.parse(divided, 1, at)));
    } else if (at != null && HEX.matcher(at).matches()) {
      request.put("At", new AttributeValue.S(at));
    } else if (at != null) {
      throw Refusal.misuse("--at: '" + at + "' is neither a JSON key nor hexadecimal digits");
    }
    request.put("ByLoad", new AttributeValue.Bool(byLoad));
    // Not idempotent: a retry would split one of the halves again.
    Map<String, AttributeValue> answer = client.once(SERVICE + "SplitPartition", request);
    String parent = Answers.text(answer.get("partition"));
    if (!new AttributeValue.Bool(true).equals(answer.get("done"))) {
      throw Refusal.because(
          "partition " + parent + " is still being split; check progress with 'evenkeel partitions'");
    }
    String children =
        Answers.elements(answer.get("children")).stream()
            .map(Answers::text)
            .collect(Collectors.joining(" and "));
    print("partition " + parent + " is now " + children);
  }
}
