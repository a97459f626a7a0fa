package dev.evenkeel.tools.cli.replica;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.platform.pem.PemCertificates;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Responses;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel peers`: lists, pairs and removes the regions that can share global tables with this
/// one.
@Command(
    name = "peers",
    description = "List the paired regions, and check the connections to and from each.",
    synopsisSubcommandLabel = "[COMMAND]",
    footer = {"", "The exit status is 1 if a connection does not work."})
public final class PeersCommand extends ReplicaCommand {
  private PeersCommand(CommandContext context) {
    super(context);
  }

  public static CommandLine line(CommandContext context) {
    return new CommandLine(new PeersCommand(context))
        .addSubcommand(new Invite(context))
        .addSubcommand(new Add(context))
        .addSubcommand(new Remove(context));
  }

  @Override
  protected int run(DynamoClient client) throws ClientException, InterruptedException {
    Map<String, AttributeValue> response = call(client, "ListPeers");
    List<Map<String, AttributeValue>> peers = Responses.objects(response.get("peers"));
    if (peers.isEmpty()) {
      print(text(response, "region") + " has no peers; see 'evenkeel peers invite --help'");
    } else {
      printTable(
          List.of("REGION", "URL", "TABLES", "CONNECTION"),
          peers.stream()
              .map(peer ->
                  List.of(
                      text(peer, "region"),
                      text(peer, "url"),
                      Long.toString(Responses.number(peer.get("tables"))),
                      text(peer, "problem").isEmpty() ? "ok" : text(peer, "problem")))
              .toList());
    }
    return peers.stream().allMatch(peer -> text(peer, "problem").isEmpty())
        ? ExitCodes.OK
        : ExitCodes.FAILURE;
  }

  /// How the other region reaches this one.
  private static final class OwnEndpoint {
    @Option(
        names = "--url",
        paramLabel = "URL",
        description =
            "URL at which the other region reaches this one, such as a load balancer (default: --endpoint).")
    private @Nullable String url;

    @Option(
        names = "--ca",
        paramLabel = "FILE",
        description =
            "CA certificate that the other region must trust for that URL (default: AWS_CA_BUNDLE, or the public CAs).")
    private @Nullable Path authority;

    String url(DynamoClient client) {
      return Objects.requireNonNullElse(url, client.target().endpoint().toString());
    }

    /// Returns only the certificates, because the file may also contain a private key.
    String authority(CommandContext context, DynamoClient client) throws CommandException {
      String bundle = context.variables().getOrDefault("AWS_CA_BUNDLE", "");
      if (authority == null && (bundle.isEmpty() || url(client).startsWith("http:"))) {
        return "";
      }
      StringBuilder pem = new StringBuilder();
      try {
        for (X509Certificate each :
            PemCertificates.read(authority == null ? Path.of(bundle) : authority)) {
          pem.append("-----BEGIN CERTIFICATE-----\n")
              .append(Base64.getEncoder().encodeToString(each.getEncoded()))
              .append("\n-----END CERTIFICATE-----\n");
        }
      } catch (IOException | GeneralSecurityException e) {
        throw CommandException.usage("--ca: " + e.getMessage());
      }
      if (pem.length() > AUTHORITY_CHARS_MAX) {
        throw CommandException.usage(
            "the CA bundle has too many certificates; pass --ca with only the CA of this region");
      }
      return pem.toString();
    }

    private static final int AUTHORITY_CHARS_MAX = 12_000;
  }

  @Command(
      name = "invite",
      description = "Print a token with which one other region can pair with this one.",
      footer = {
        "",
        "The token is a secret, and is valid for one hour. Pass it to 'evenkeel peers add' in the other region."
      })
  private static final class Invite extends ReplicaCommand {
    @Mixin private OwnEndpoint own = new OwnEndpoint();

    Invite(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(DynamoClient client)
        throws ClientException, CommandException, InterruptedException {
      print(
          text(
              call(
                  client,
                  "InvitePeer",
                  "Url",
                  own.url(client),
                  "Authority",
                  own.authority(context(), client)),
              "token"));
      return ExitCodes.OK;
    }
  }

  @Command(
      name = "add",
      description =
          "Pair with the region that has issued a token. Pairing again replaces the keys and addresses.")
  private static final class Add extends ReplicaCommand {
    private static final int TOKEN_BYTES_MAX = 64 << 10;

    @Parameters(
        index = "0",
        paramLabel = "TOKEN",
        description = "The output of 'evenkeel peers invite', or - to read it from standard input.")
    private String token = "";

    @Mixin private OwnEndpoint own = new OwnEndpoint();

    Add(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(DynamoClient client)
        throws ClientException, CommandException, InterruptedException {
      Map<String, AttributeValue> peer =
          call(
              client,
              "AddPeer",
              "Url",
              own.url(client),
              "Authority",
              own.authority(context(), client),
              "Token",
              token());
      if (!text(peer, "problem").isEmpty()) {
        throw CommandException.failure(
            "paired with "
                + text(peer, "region")
                + ", but "
                + text(peer, "problem")
                + "; check --url and --ca, and pair again with a new token");
      }
      print("paired with " + text(peer, "region"));
      return ExitCodes.OK;
    }

    private String token() throws CommandException {
      try {
        // Mail and chat programs may wrap the line, and editors may add a byte-order mark.
        return (token.equals("-")
                ? new String(context().in().readNBytes(TOKEN_BYTES_MAX), UTF_8)
                : token)
            .replaceAll("[\\s\\uFEFF]", "");
      } catch (IOException e) {
        throw CommandException.failure("cannot read the token: " + e.getMessage());
      }
    }
  }

  @Command(
      name = "remove",
      description = "Revoke the key of a region that has no replica of any table.")
  private static final class Remove extends ReplicaCommand {
    @Parameters(index = "0", paramLabel = "REGION", description = "Name of the other region.")
    private String peer = "";

    Remove(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(DynamoClient client) throws ClientException, InterruptedException {
      call(client, "RemovePeer", "Region", peer);
      print("removed " + peer);
      return ExitCodes.OK;
    }
  }
}
