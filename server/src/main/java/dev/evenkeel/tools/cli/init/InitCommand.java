package dev.evenkeel.tools.cli.init;

import dev.evenkeel.config.ArchiveLocation;
import dev.evenkeel.config.BackupSettings;
import dev.evenkeel.config.CapacitySettings;
import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.EncryptionSettings;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.config.NodeSettings;
import dev.evenkeel.config.SecuritySettings;
import dev.evenkeel.config.ServerSettings;
import dev.evenkeel.config.SettingValue;
import dev.evenkeel.config.SettingsReader;
import dev.evenkeel.tools.cli.server.Launcher;
import dev.evenkeel.tools.cli.shell.CommandContext;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `evenkeel init` and its subcommands.
public abstract sealed class InitCommand implements Callable<Integer> {
  private static final int DAYS_MAX = 3650;

  @Option(
      names = "--dir",
      paramLabel = "PATH",
      description = "Directory of the cluster's files (default: ./evenkeel-cluster).")
  Path root = Path.of("evenkeel-cluster");

  @Spec private @Nullable CommandSpec spec;

  private InitCommand() {}

  public static CommandLine line(Launcher launcher, CommandContext context) {
    return new CommandLine(new Create(launcher, context))
        .addSubcommand(new Add(context))
        .addSubcommand(new Renew(context))
        .addSubcommand(new ReplaceCa(context))
        .addSubcommand(new RewriteLoadBalancer(context));
  }

  abstract void run() throws IOException, GeneralSecurityException, CommandException;

  @Override
  public final Integer call() throws CommandException {
    if (spec != null && !(this instanceof Create)) {
      // Otherwise 'init --dir x renew' would ignore the option.
      CommandLine.ParseResult parent = spec.parent().commandLine().getParseResult();
      if (!parent.matchedArgs().isEmpty()) {
        throw CommandException.usage("put all arguments after '" + spec.qualifiedName() + "'");
      }
    }
    try {
      run();
      return ExitCodes.OK;
    } catch (AccessDeniedException e) {
      throw CommandException.failure("permission denied: " + e.getFile());
    } catch (NoSuchFileException e) {
      throw CommandException.failure("file not found: " + e.getFile());
    } catch (IOException | GeneralSecurityException e) {
      throw CommandException.failure("cannot write the files in " + root + ": " + e.getMessage());
    }
  }

  /// A command that issues certificates.
  private abstract static sealed class Issuing extends InitCommand {
    @Option(
        names = "--days",
        paramLabel = "N",
        description = "Days for which the certificates are valid (default: 365).")
    private int days = 365;

    abstract void run(Duration validity)
        throws IOException, GeneralSecurityException, CommandException;

    @Override
    final void run() throws IOException, GeneralSecurityException, CommandException {
      if (days < 1 || days > DAYS_MAX) {
        throw CommandException.usage(
            "--days: '" + days + "' is not a number from 1 to " + DAYS_MAX);
      }
      run(Duration.ofDays(days));
    }
  }

  @Command(
      name = "init",
      description = "Write a secure cluster's certificates, keys and configuration.",
      customSynopsis = {
        "evenkeel init --archive LOCATION|--no-archive [OPTIONS] NODE...",
        "       evenkeel init add|renew|replace-ca|load-balancer [OPTIONS]"
      },
      footer = {
        "",
        "Nodes without a zone are assigned to zones a, b and c in turn. Examples:",
        "  evenkeel init 10.0.0.1 10.0.0.2 10.0.0.3 --archive s3://my-bucket/orders",
        "  evenkeel init east@db1 west@db2 north@db3 --archive file:/mnt/archive",
        "  evenkeel init localhost localhost localhost --no-archive",
      })
  private static final class Create extends Issuing {
    private final Launcher launcher;
    private final CommandContext context;

    @Mixin private MachineOptions machines = new MachineOptions();

    @Option(
        names = "--region",
        paramLabel = "NAME",
        description = "Region name used in ARNs and signatures (default: local).")
    private String region = ServerSettings.REGION.defaultValue();

    @Option(
        names = "--archive",
        paramLabel = "LOCATION",
        description =
            "Archive for backups, which all nodes share: s3://bucket/prefix or file:/path.")
    private String archive = "";

    @Option(names = "--no-archive", description = "Run without backups and disaster recovery.")
    private boolean hasNoArchive;

    @Option(
        names = "--archive-endpoint",
        paramLabel = "URL",
        description = "Endpoint of an S3-compatible archive server (default: AWS S3).")
    private String archiveEndpoint = "";

    @Option(
        names = "--encryption-keys",
        paramLabel = "FILE",
        description =
            "Path of a key file that you put on every node and router (default: generate one).")
    private String encryptionKeys = "";

    @Option(
        names = "--keep-encryption-keys",
        paramLabel = "FILE",
        description = "Keep the key file of an earlier cluster, from its ca/archive.keys.")
    private @Nullable Path keptKeys;

    @Option(
        names = "--encrypted-volumes",
        description = "Declare that the data directories are on encrypted volumes.")
    private boolean hasEncryptedVolumes;

    @Option(
        names = "--zone-round-trip",
        paramLabel = "TIME",
        description = "Longest normal round trip between two zones, up to 200ms.")
    private String zoneRoundTrip = "";

    @Option(
        names = "--leader-zones",
        paramLabel = "ZONE,…",
        description = "Zones whose nodes should lead, the most preferred first.")
    private String leaderZones = "";

    @Option(
        names = "--ca-cert",
        paramLabel = "FILE",
        description = "Keep the CA of an earlier cluster, from its ca/ca.crt (default: a new CA).")
    private @Nullable Path caCertificate;

    @Option(
        names = "--ca-key",
        paramLabel = "FILE",
        description = "The private key of that CA, which is not copied.")
    private @Nullable Path caKey;

    Create(Launcher launcher, CommandContext context) {
      this.launcher = launcher;
      this.context = context;
    }

    @Override
    void run(Duration validity) throws IOException, GeneralSecurityException, CommandException {
      Inventory inventory = new Inventory(settings());
      machines.addTo(inventory);
      NodeSettings.requireAmong(
          SettingsReader.readFlags(inventory.settings()).get(NodeSettings.LEADER_ZONES),
          inventory.zones());
      @Nullable KeptCa kept = keptCa();
      if (archive.isEmpty() != hasNoArchive) {
        throw CommandException.usage(
            hasNoArchive
                ? "--no-archive cannot be used with --archive"
                : "without an archive, the cluster has no backups; pass --archive s3://bucket/prefix or file:/path, or accept that with --no-archive");
      }
      SharedSecrets secrets = SharedSecrets.ofNewCluster(root, inventory, keptKeys);
      ClusterDirectory directory =
          ClusterDirectory.create(root, inventory, validity, kept, secrets, launcher);
      new Instructions(root, inventory, context).created(directory.expiry(), kept);
    }

    private @Nullable KeptCa keptCa() throws CommandException {
      if (caCertificate == null && caKey == null) {
        return null;
      }
      if (caCertificate == null || caKey == null) {
        throw CommandException.usage("to keep a CA, pass both --ca-cert and --ca-key");
      }
      return new KeptCa(caCertificate, caKey);
    }

    /// Validates the settings as a server would. The environment and any configuration file belong
    /// to this machine, not to the cluster, so they are ignored.
    private Map<String, String> settings() throws CommandException {
      Map<String, String> settings = new LinkedHashMap<>();
      settings.put(ServerSettings.REGION.name(), region);
      // AWS takes at least minutes to delete an expired item, and some libraries depend on that.
      settings.put(CapacitySettings.TTL_DELAY.name(), "15m");
      settings.put(SecuritySettings.PRIVATE_MONITORING.name(), "true");
      settings.put(BackupSettings.ARCHIVE.name(), archive);
      settings.put(BackupSettings.ARCHIVE_ENDPOINT.name(), archiveEndpoint);
      settings.put(
          EncryptionSettings.ENCRYPTION_KEYS.name(),
          encryptionKeys.isEmpty()
              ? ""
              : new SettingValue("--encryption-keys", encryptionKeys)
                  .path()
                  .toAbsolutePath()
                  .toString());
      if (!zoneRoundTrip.isEmpty()) {
        settings.put(NodeSettings.ZONE_ROUND_TRIP.name(), zoneRoundTrip);
      }
      settings.put(NodeSettings.LEADER_ZONES.name(), leaderZones);
      if (hasEncryptedVolumes) {
        settings.put(EncryptionSettings.ENCRYPTED_VOLUMES.name(), "true");
      }
      for (Map.Entry<String, String> setting : settings.entrySet()) {
        if (setting.getValue().chars().anyMatch(Character::isISOControl)) {
          throw CommandException.usage(
              "--" + setting.getKey() + " must not contain control characters");
        }
      }
      if (SettingsReader.readFlags(settings).archive()
              instanceof ArchiveLocation.Directory directory
          && !archive.isEmpty()) {
        settings.put(BackupSettings.ARCHIVE.name(), "file:" + directory.path());
      }
      settings.values().removeIf(String::isEmpty);
      return settings;
    }
  }

  /// A subcommand that uses the existing CA.
  private abstract static sealed class Update extends Issuing {
    @Option(
        names = "--ca-key",
        paramLabel = "FILE",
        description =
            "The CA's private key, if you moved it (default: ca/ca.key in the directory).")
    private @Nullable Path key;

    ClusterDirectory open(Duration validity)
        throws IOException, GeneralSecurityException, CommandException {
      return ClusterDirectory.open(root, key, validity);
    }
  }

  @Command(
      name = "add",
      description = "Write the files for more nodes, routers or a load balancer.",
      footer = {
        "",
        "Nodes and routers need a zone. Examples:",
        "  evenkeel init add a@10.0.0.4",
        "  evenkeel init add --router a@10.0.0.11"
      })
  private static final class Add extends Update {
    private final CommandContext context;

    @Mixin private MachineOptions machines = new MachineOptions();

    Add(CommandContext context) {
      this.context = context;
    }

    @Override
    void run(Duration validity) throws IOException, GeneralSecurityException, CommandException {
      ClusterDirectory directory = open(validity);
      List<Machine> added = machines.addTo(directory.inventory());
      Map<Machine.Role, CustomSettings> custom = new EnumMap<>(Machine.Role.class);
      for (Machine machine : added) {
        custom.put(machine.role(), CustomSettings.of(directory, machine.role()));
      }
      boolean lacksSecret = !SharedSecrets.hasProxySecret(directory.inventory());
      boolean changedBalancer = directory.add(added, custom);
      Instructions instructions = new Instructions(root, directory.inventory(), context);
      custom.forEach(instructions::customized);
      instructions.added(added, changedBalancer);
      if (lacksSecret && SharedSecrets.hasProxySecret(directory.inventory())) {
        instructions.addedProxySecret();
      }
    }
  }

  @Command(name = "renew", description = "Renew all certificates except the CA's.")
  private static final class Renew extends Update {
    private final CommandContext context;

    Renew(CommandContext context) {
      this.context = context;
    }

    @Override
    void run(Duration validity) throws IOException, GeneralSecurityException, CommandException {
      ClusterDirectory directory = open(validity);
      new Instructions(root, directory.inventory(), context)
          .renewed(directory.expiry(), directory.renew(null));
    }
  }

  @Command(
      name = "load-balancer",
      description = "Write haproxy.cfg again, and keep the previous file as haproxy.cfg.old.")
  private static final class RewriteLoadBalancer extends InitCommand {
    private final CommandContext context;

    RewriteLoadBalancer(CommandContext context) {
      this.context = context;
    }

    @Override
    void run() throws IOException, CommandException {
      Inventory inventory = ClusterDirectory.readInventory(root);
      boolean lacksSecret = !SharedSecrets.hasProxySecret(inventory);
      Instructions instructions = new Instructions(root, inventory, context);
      instructions.rewroteHaproxy(ClusterDirectory.rewriteHaproxy(root, inventory));
      if (lacksSecret) {
        instructions.addedProxySecret();
      }
    }
  }

  @Command(
      name = "replace-ca",
      description = "Replace the CA, all certificates and their keys, without downtime.",
      footer = {
        "",
        "Install the result of each step on all machines before you run the next:",
        "  trust    Create a CA, and add it to the CA files.",
        "  issue    Issue new certificates and keys with it.",
        "  finish   Remove the old CA from the CA files."
      })
  private static final class ReplaceCa extends Issuing {
    private final CommandContext context;

    @Parameters(paramLabel = "STEP", description = "trust, issue or finish.")
    private CaReplacement.Step step = CaReplacement.Step.TRUST;

    ReplaceCa(CommandContext context) {
      this.context = context;
    }

    @Override
    void run(Duration validity) throws IOException, GeneralSecurityException, CommandException {
      CaReplacement replacement = new CaReplacement(root, ClusterDirectory.readInventory(root));
      Instructions instructions = new Instructions(root, replacement.inventory(), context);
      replacement.require(step);
      switch (step) {
        case TRUST -> {
          replacement.trust();
          instructions.trustedNewCa();
        }
        case ISSUE -> instructions.issuedByNewCa(replacement.issue(validity));
        case FINISH -> {
          replacement.finish();
          instructions.removedOldCa();
        }
      }
    }
  }
}
