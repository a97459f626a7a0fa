package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.platform.text.StrictText;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel policy`: the parts of access control that `aws iam` does not cover.
@Command(
    name = "policy",
    description =
        "Explain access decisions, generate a least policy, and set the keys of identity providers.")
public final class PolicyCommand {

  private PolicyCommand() {}

  public static CommandLine line(CommandContext context) {
    return new CommandLine(new PolicyCommand())
        .addSubcommand(new Check(context))
        .addSubcommand(new Generate(context))
        .addSubcommand(new OidcKeys(context));
  }

  @Command(name = "generate", description = "Print the least policy that recorded requests need.")
  private static final class Generate extends ClientCommand {
    @Parameters(
        paramLabel = "FILE",
        description =
            "The record of a test run (default: the requests of the running test server).")
    private List<Path> files = new ArrayList<>();

    @Option(
        names = "--function",
        paramLabel = "NAME",
        description = "Use only the requests that ran under this function's role.")
    private @Nullable String function;

    Generate(CommandContext context) {
      super(context);
    }

    @Override
    protected OptionalInt runWithoutServer() throws CommandException {
      if (files.isEmpty()) {
        return OptionalInt.empty();
      }
      print(RecordFiles.query(files, advice -> advice.policy(function)));
      return OptionalInt.of(ExitCodes.OK);
    }

    @Override
    protected int run(DynamoClient client) throws ClientException, InterruptedException {
      AttributeValue.M request =
          function == null
              ? JsonText.object("LeastPolicy", true)
              : JsonText.object("LeastPolicy", true, "Function", function);
      print(
          Responses.text(
              client.call(DynamoClient.ADMIN + "GetAdvice", request.values()).get("policy")));
      return ExitCodes.OK;
    }
  }

  @Command(
      name = "check",
      description =
          "Explain why a request is allowed or denied. Exits with status 1 if it is denied.",
      footer =
          "%nExample:%n  evenkeel policy check --user shop GetItem orders --partition-key alice")
  private static final class Check extends ClientCommand {
    @ArgGroup(multiplicity = "1")
    private Who who = new Who();

    @Parameters(
        index = "0",
        paramLabel = "ACTION",
        description = "Action, such as GetItem or evenkeel:DrainNode.")
    private String action = "";

    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "RESOURCE",
        description = "Table name or any ARN (default: *).")
    private String resource = "*";

    @Option(names = "--index", paramLabel = "NAME", description = "Index of the table.")
    private @Nullable String index;

    @Option(
        names = "--partition-key",
        paramLabel = "VALUE",
        description = "Value of dynamodb:LeadingKeys. Repeatable.")
    private List<String> partitionKeys = new ArrayList<>();

    @Option(
        names = "--context",
        paramLabel = "KEY=VALUE",
        description = "Value of another condition key, such as dynamodb:Select=COUNT. Repeatable.")
    private List<String> keys = new ArrayList<>();

    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean isJson;

    private static final class Who {
      @Option(names = "--key", paramLabel = "ID", description = "Check an access key.")
      private @Nullable String key;

      @Option(names = "--user", paramLabel = "NAME", description = "Check an IAM user.")
      private @Nullable String user;

      @Option(
          names = "--role",
          paramLabel = "NAME",
          description = "Check a session of an IAM role.")
      private @Nullable String role;

      String principal() {
        return key != null ? "key/" + key : user != null ? "user/" + user : "role/" + role;
      }
    }

    Check(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(DynamoClient client) throws ClientException, InterruptedException {
      String qualified = action.contains(":") ? action : "dynamodb:" + action;

      List<String> context = new ArrayList<>(keys);
      partitionKeys.forEach(value -> context.add("dynamodb:LeadingKeys=" + value));
      Map<String, AttributeValue> request =
          new LinkedHashMap<>(
              JsonText.object(
                      "Principal",
                      who.principal(),
                      "Action",
                      qualified,
                      "Resource",
                      resource,
                      "Context",
                      context)
                  .values());
      if (index != null) {
        request.put("IndexName", new AttributeValue.S(index));
      }
      Map<String, AttributeValue> result = client.call(DynamoClient.ADMIN + "CheckPolicy", request);
      boolean isAllowed = Responses.isTrue(result.get("allowed"));
      if (isJson) {
        print(JsonText.text(AttributeValue.M.of(result)));
      } else {
        print(
            isAllowed
                ? "Allowed: "
                    + Responses.text(result.get("principal"))
                    + " may perform "
                    + qualified
                    + " on "
                    + Responses.text(
                        result.getOrDefault("resource", new AttributeValue.S(resource)))
                : "Denied: " + Responses.text(result.get("reason")));
        explain(result);
      }
      return isAllowed ? ExitCodes.OK : ExitCodes.FAILURE;
    }

    private void explain(Map<String, AttributeValue> result) {
      List<Map<String, AttributeValue>> policies = Responses.objects(result.get("policies"));
      if (Responses.isTrue(result.get("root"))) {
        print("\nA root key has full access, unless a table's policy denies it.");
      } else if (policies.isEmpty()) {
        print("\nNo policy is attached.");
      }
      for (Map<String, AttributeValue> policy : policies) {
        print(
            "\n"
                + Responses.text(policy.get("name"))
                + " ("
                + Responses.text(policy.get("type"))
                + ")");
        List<AttributeValue> findings = Responses.elements(policy.get("findings"));
        findings.forEach(finding -> print("  " + Responses.text(finding)));
        if (findings.isEmpty()) {
          print("  no statement covers the action");
        }
      }
      Responses.elements(result.get("warnings"))
          .forEach(warning -> print("\nWarning: " + Responses.text(warning)));
    }
  }

  @Command(
      name = "oidc-keys",
      description =
          "Store the public keys of an identity provider from which they cannot be fetched.")
  private static final class OidcKeys extends ClientCommand {
    /// The server's limit, in the widest encoding.
    private static final int FILE_BYTES_MAX = 256 << 10;

    @Parameters(index = "0", paramLabel = "ISSUER", description = "URL of the provider.")
    private String issuer = "";

    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "FILE",
        description = "JSON Web Key Set. Omit it to fetch the keys from the provider again.")
    private @Nullable Path file;

    OidcKeys(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(DynamoClient client)
        throws ClientException, CommandException, InterruptedException {
      AttributeValue.M request =
          file == null
              ? JsonText.object("Issuer", issuer)
              : JsonText.object("Issuer", issuer, "Keys", read(file));
      String provider =
          Responses.text(
              client.call(DynamoClient.ADMIN + "PutOidcKeys", request.values()).get("provider"));
      print((file == null ? "removed" : "stored") + " the keys of " + provider);
      return ExitCodes.OK;
    }

    private static String read(Path file) throws CommandException {
      try (InputStream in = Files.newInputStream(file)) {
        byte[] bytes = in.readNBytes(FILE_BYTES_MAX + 1);
        if (bytes.length == 0 || bytes.length > FILE_BYTES_MAX) {
          throw CommandException.failure(
              file + " is " + (bytes.length == 0 ? "empty" : "too large for a key set"));
        }
        return StrictText.decode(file.toString(), bytes);
      } catch (StrictText.InvalidException e) {
        throw CommandException.failure(String.valueOf(e.getMessage()));
      } catch (IOException _) {
        throw CommandException.failure(file + " is not a readable file");
      }
    }
  }
}
