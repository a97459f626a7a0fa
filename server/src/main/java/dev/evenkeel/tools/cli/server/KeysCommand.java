package dev.evenkeel.tools.cli.server;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.EncryptionSettings;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.config.ServerSettings;
import dev.evenkeel.config.Settings;
import dev.evenkeel.frontend.auth.AccessKey;
import dev.evenkeel.frontend.auth.AccessKeys;
import dev.evenkeel.frontend.auth.Issuer;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.SettingOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel keys`: manages the access keys in a data directory. A running server picks up changes
/// within seconds.
@Command(name = "keys", description = "Manage access keys, and rotate the cluster secret.")
public final class KeysCommand {
  private KeysCommand() {}

  public static CommandLine line(Launcher launcher, CommandContext context) {
    return new CommandLine(new KeysCommand())
        .addSubcommand(new Add(launcher, context))
        .addSubcommand(new ListAll(launcher, context))
        .addSubcommand(new Remove(launcher, context))
        .addSubcommand(new RotateIam(launcher, context))
        .addSubcommand(new SafeToRevokeCommand(context))
        .addSubcommand(new RevokeIam(launcher, context));
  }

  /// Base class of the subcommands; opens the keys of the configured data directory.
  private abstract static sealed class KeysSubcommand implements Callable<Integer>
      permits Add, ListAll, Remove, RotateIam, RevokeIam {
    private final Launcher launcher;
    private final CommandContext context;

    @Mixin
    private SettingOptions options =
        new SettingOptions(
            List.of(
                ServerSettings.DATA_DIR,
                EncryptionSettings.ENCRYPTION_KEYS,
                EncryptionSettings.ENCRYPTION_KEYS_COMMAND));

    KeysSubcommand(Launcher launcher, CommandContext context) {
      this.launcher = launcher;
      this.context = context;
    }

    abstract void run(AccessKeys keys) throws IOException, CommandException;

    /// A key in a new directory would seem to work, because the real server may accept any key.
    private void requireDirectory(Settings settings) throws CommandException {
      boolean isNamed = settings.isConfigured(ServerSettings.DATA_DIR);
      if (!Files.exists(settings.dataDirectory()) && !(isNamed && this instanceof Add)) {
        throw CommandException.failure(
            "data directory "
                + settings.dataDirectory().toAbsolutePath()
                + " not found; pass the server's --data-dir or --config"
                + (this instanceof Add
                    ? ", or '--data-dir " + settings.dataDirectory() + "' to create it"
                    : ""));
      }
    }

    void print(String line) {
      context.out().println(line);
    }

    @Override
    public Integer call() throws CommandException {
      Settings settings = options.read(context);
      requireDirectory(settings);
      try {
        run(launcher.accessKeys(settings));
      } catch (IOException e) {
        throw CommandException.failure(String.valueOf(e.getMessage()));
      } catch (IllegalArgumentException e) {
        throw CommandException.usage(String.valueOf(e.getMessage()));
      }
      return ExitCodes.OK;
    }
  }

  @Command(
      name = "add",
      description = "Add an access key and print it. The secret is shown only once.")
  private static final class Add extends KeysSubcommand {
    @Option(
        names = "--id",
        paramLabel = "ID",
        description = "Use this access key ID instead of generating one. Requires --secret-env.")
    private @Nullable String id;

    @Option(
        names = "--secret-env",
        paramLabel = "VARIABLE",
        description = "Read the secret from this environment variable. Requires --id.")
    private @Nullable String secretVariable;

    @Option(
        names = "--policy",
        paramLabel = "NAME",
        description =
            "Restrict the key to a built-in policy: administrator, operator, read-write, read-only or monitoring (default: a root key with full access).")
    private @Nullable String policy;

    @Option(
        names = "--table",
        paramLabel = "TABLE",
        split = ",",
        description =
            "Restrict read-write or read-only to this table, or to a prefix such as 'orders*'. Repeatable.")
    private List<String> tables = new ArrayList<>();

    private final CommandContext context;

    Add(Launcher launcher, CommandContext context) {
      super(launcher, context);
      this.context = context;
    }

    @Override
    void run(AccessKeys keys) throws IOException, CommandException {
      if (policy == null && !tables.isEmpty()) {
        throw CommandException.usage("--table requires --policy read-write or --policy read-only");
      }
      AccessKey.@Nullable Grant grant =
          policy == null ? null : new AccessKey.Grant(policy, List.copyOf(tables));
      if (id == null && secretVariable == null) {
        AccessKey key = keys.add(grant);
        print("AWS_ACCESS_KEY_ID=" + key.id());
        print("AWS_SECRET_ACCESS_KEY=" + key.secret());
      } else if (id != null && secretVariable != null) {
        print("added " + keys.add(id, secret(secretVariable), grant).id());
      } else {
        throw CommandException.usage("--id and --secret-env must be used together");
      }
      if (keys.list().stream().allMatch(key -> key.grant() != null)) {
        context
            .err()
            .println(
                "This directory has no root key. To get one, run 'evenkeel keys add' without --policy.");
      }
    }

    private String secret(String variable) throws CommandException {
      String secret = context.variables().get(variable);
      if (secret == null) {
        throw CommandException.usage("environment variable " + variable + " is not set");
      }
      return secret;
    }
  }

  @Command(name = "list", description = "List the access keys, without their secrets.")
  private static final class ListAll extends KeysSubcommand {
    ListAll(Launcher launcher, CommandContext context) {
      super(launcher, context);
    }

    @Override
    void run(AccessKeys keys) {
      for (AccessKey key : keys.list()) {
        String restriction =
            key.grant() instanceof AccessKey.Grant(var policy, var tables)
                ? "  " + policy + "  " + String.join(",", tables)
                : "";
        print((key.id() + "  " + key.created() + restriction).strip());
      }
    }
  }

  @Command(name = "remove", description = "Remove an access key.")
  private static final class Remove extends KeysSubcommand {
    @Parameters(paramLabel = "ID", description = "Access key ID.")
    private String id = "";

    Remove(Launcher launcher, CommandContext context) {
      super(launcher, context);
    }

    @Override
    void run(AccessKeys keys) throws IOException, CommandException {
      if (!keys.remove(id)) {
        throw CommandException.failure("access key " + id + " not found");
      }
      print("removed " + id);
      if (keys.isEmpty()) {
        print(
            "No access keys remain. Without --allow-anonymous, the server rejects every request until you run 'evenkeel keys add' for this data directory.");
      }
    }
  }

  @Command(
      name = "rotate-iam",
      description =
          "Add a new cluster secret for IAM keys, role sessions and pairings. The old one stays valid.")
  private static final class RotateIam extends KeysSubcommand {
    RotateIam(Launcher launcher, CommandContext context) {
      super(launcher, context);
    }

    @Override
    void run(AccessKeys keys) throws IOException, CommandException {
      Issuer issuer = new Issuer(keys, null);
      if (keys.clusterSecrets().isEmpty()) {
        throw CommandException.failure(
            "nothing to rotate: this data directory has no secret for IAM keys");
      }
      if (!issuer.old().isEmpty()) {
        throw CommandException.failure(
            "a rotation is in progress; run 'evenkeel keys safe-to-revoke' to see what remains");
      }
      issuer.rotate();
      print(
          "added a new cluster secret; run 'evenkeel keys safe-to-revoke' to list the credentials to replace");
    }
  }

  @Command(
      name = "revoke-iam",
      description = "Invalidate every access key and role session that IAM and STS have issued.")
  private static final class RevokeIam extends KeysSubcommand {
    @Option(names = "--yes", required = true, description = "Confirm. This cannot be undone.")
    private boolean isConfirmed;

    @Option(
        names = "--old",
        description = "Finish a rotation: revoke only the credentials of the old cluster secret.")
    private boolean isOnlyOld;

    RevokeIam(Launcher launcher, CommandContext context) {
      super(launcher, context);
    }

    @Override
    void run(AccessKeys keys) throws IOException, CommandException {
      List<AccessKey> secrets = isOnlyOld ? new Issuer(keys, null).old() : keys.clusterSecrets();
      if (!isConfirmed || secrets.isEmpty()) {
        throw CommandException.failure(
            "nothing was revoked: this data directory has no "
                + (isOnlyOld ? "old " : "")
                + "secret for IAM keys");
      }
      for (AccessKey secret : secrets) {
        keys.remove(secret.id());
      }
      print(
          isOnlyOld
              ? "revoked the old cluster secret"
              : "revoked all IAM access keys, role sessions and pairings; users, roles and policies are unchanged");
    }
  }
}
