package dev.evenkeel.node.access;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.MemberSettings;
import dev.evenkeel.config.SecuritySettings;
import dev.evenkeel.config.Settings;
import dev.evenkeel.config.TestSettings;
import dev.evenkeel.frontend.auth.AccessKeys;
import dev.evenkeel.frontend.auth.Authenticator;
import dev.evenkeel.frontend.auth.Sessions;
import dev.evenkeel.frontend.http.Gate;
import dev.evenkeel.frontend.http.Starting;
import dev.evenkeel.frontend.iam.Iam;
import dev.evenkeel.frontend.iam.Principals;
import dev.evenkeel.node.diagnostics.Diagnostics;
import dev.evenkeel.node.directory.DataDirectory;
import dev.evenkeel.node.topology.Topology;
import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.platform.encryption.EncryptionKeys;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.Tasks;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Decides whether a starting node needs access keys, and makes sure that it has them.
public final class AccessRules {
  private static final System.Logger LOGGER = System.getLogger(AccessRules.class.getName());

  /// Number of polls for which a joining node waits for the cluster's access keys.
  private static final int KEY_POLLS_MAX = 100;

  /// The restoring node must first read the archive, and would lose its quorum if the others
  /// exited.
  private static final int RESTORE_POLLS_MAX = 12_000;

  private static final int KEY_POLLS_PER_REQUEST = 20;
  private static final Duration KEY_POLL_INTERVAL = Duration.ofMillis(50);

  private final Settings settings;
  private final boolean isLoopback;

  /// A node that has lost its key file must not start to accept any credentials.
  private final boolean hasLostKeys;

  /// Whether a restore from an encrypted archive, on this node or another, could supply the keys.
  private final boolean hasKeyFile;

  /// Whether this node begins such a restore before it serves.
  private final boolean restoresKeys;

  private final boolean isRestoring;

  private AccessRules(
      Settings settings,
      boolean isLoopback,
      boolean hasLostKeys,
      boolean hasKeyFile,
      boolean isRestoring) {
    this.hasKeyFile = hasKeyFile;
    this.restoresKeys = hasKeyFile && isRestoring;
    this.isRestoring = isRestoring;
    this.hasLostKeys = hasLostKeys;
    this.settings = settings;
    this.isLoopback = isLoopback;
  }

  /// Fails if the node needs keys and has no way to get them. Called before anything else is
  /// opened, so that this error is the only output.
  public static AccessRules check(
      Settings settings, InetAddress bind, Path directory, EncryptionKeys keys, boolean isRestoring)
      throws IOException, CommandException {
    AccessRules rules =
        new AccessRules(
            settings,
            bind.isLoopbackAddress(),
            AccessKeys.areLostIn(directory.resolve(DataDirectory.KEYS)),
            !keys.all().isEmpty(),
            isRestoring);
    validate(rules.initialKey(), "initial");
    validate(settings.secrets().monitoringKey(), "monitoring");
    if (settings.member() == null
        && !isRestoring
        && !settings.get(TestSettings.ALLOW_ANONYMOUS)
        && AccessKeys.areRemovedIn(directory.resolve(DataDirectory.KEYS), keys)) {
      throw noKeyRemains();
    }
    if (rules.initialKey() == null
        && rules.requiresKeys()
        && !rules.restoresKeys
        && (settings.isRouterOnly()
            || !AccessKeys.existIn(directory.resolve(DataDirectory.KEYS), keys))) {
      // An initial member that replaces a lost node gets its keys from the cluster, as a joining
      // node does.
      if (!rules.isMultiNode()) {
        throw rules.missingKeys();
      }
      LOGGER.log(
          System.Logger.Level.INFO,
          "no access keys yet; the endpoint stays closed until they arrive from the cluster");
    }
    PlaintextRule.check(
        settings,
        bind,
        settings.get(TestSettings.ALLOW_ANONYMOUS)
            && !AccessKeys.existIn(directory.resolve(DataDirectory.KEYS), keys));
    return rules;
  }

  private static void validate(SecuritySettings.@Nullable InitialKey key, String kind)
      throws CommandException {
    try {
      if (key != null) {
        AccessKeys.validate(key.id(), key.secret());
      }
    } catch (IllegalArgumentException e) {
      throw CommandException.usage("invalid " + kind + " access key: " + e.getMessage());
    }
  }

  /// Whether requests must be signed even if there are no keys.
  private boolean requiresKeys() {
    return hasLostKeys || (!isLoopback && !settings.get(TestSettings.ALLOW_ANONYMOUS));
  }

  /// Returns the endpoint's state until the node has started. A router, or a node with an initial
  /// key, may not have its keys yet, and must not accept anonymous requests meanwhile.
  public Starting starting(
      AccessKeys keys, Supplier<Optional<String>> waitingFor, Diagnostics diagnostics) {
    boolean expectsKeys = requiresKeys() || settings.isRouterOnly() || initialKey() != null;
    return new Starting(
        waitingFor,
        settings.get(SecuritySettings.PRIVATE_MONITORING),
        Principals.ofKeyFile(keys),
        () -> expectsKeys || isClosedBy(keys),
        diagnostics::whileStarting);
  }

  /// Whether requests must be signed.
  public boolean needsSignature(AccessKeys keys) {
    return requiresKeys() || isClosedBy(keys);
  }

  public Gate gate(AccessKeys keys, Database database, Clock clock) {
    Iam iam = database.iam();
    BooleanSupplier needsSignature = () -> needsSignature(keys);
    Authenticator authenticator =
        Authenticator.whenConfigured(needsSignature, iam.credentials(), settings.region(), clock);
    return new Gate(
        (head, body) -> {
          database.storage().peers().trustedTime().onRequest(() -> Authenticator.claimedTime(head));
          return authenticator.authenticate(head, body);
        },
        new Sessions(iam.credentials(), iam.signOuts(), needsSignature, clock),
        iam.dispatcher(),
        settings.get(SecuritySettings.PRIVATE_MONITORING) ? iam.authorizer() : null,
        (origin, action, error) -> iam.authorizer().audit().denial(origin, action, "", error));
  }

  /// Waits for the cluster's keys if the node needs them, and adds the initial key if none arrive.
  ///
  /// @param isNewCluster whether the cluster is known to have no keys that could still arrive
  public void provideKeys(AccessKeys keys, Topology topology, Tasks tasks, boolean isNewCluster)
      throws IOException, CommandException {
    SecuritySettings.@Nullable InitialKey initial = initialKey();
    if (restoresKeys && initial == null) {
      return;
    }
    if (isMultiNode() && (initial == null ? requiresKeys() : !isNewCluster)) {
      awaitKeys(
          keys, topology, tasks, hasKeyFile && initial == null ? RESTORE_POLLS_MAX : KEY_POLLS_MAX);
    }
    if (initial != null && keys.addInitial(initial.id(), initial.secret())) {
      LOGGER.log(System.Logger.Level.INFO, "added the initial access key {0}", initial.id());
      topology.keysChanged();
    }
    if (keys.isEmpty() && requiresKeys()) {
      throw missingKeys();
    }
    SecuritySettings.@Nullable InitialKey monitoring = settings.secrets().monitoringKey();
    if (monitoring != null
        && !settings.isRouterOnly()
        && keys.addForMonitoring(monitoring.id(), monitoring.secret())) {
      LOGGER.log(System.Logger.Level.INFO, "added the monitoring access key {0}", monitoring.id());
      topology.keysChanged();
    }
    if (keys.isEmpty() && settings.get(SecuritySettings.PRIVATE_MONITORING)) {
      LOGGER.log(
          System.Logger.Level.WARNING,
          "private-monitoring has no effect until you add an access key");
    }
    if (keys.isEmpty() && !isLoopback) {
      LOGGER.log(
          System.Logger.Level.WARNING,
          "allow-anonymous is set: anyone who can connect to "
              + settings.bind()
              + " can read and change all data; use this setting only for local tests");
    }
  }

  /// A database that has had keys never opens itself. Its last key can go without anyone intending
  /// that: a restore may not have the secrets, or a node may miss the key that replaced another.
  private boolean isClosedBy(AccessKeys keys) {
    return keys.areConfigured()
        || (keys.haveExisted() && !settings.get(TestSettings.ALLOW_ANONYMOUS));
  }

  /// Fails if the cluster could serve nobody. A single process that begins a restore starts closed
  /// instead, so that the restore proceeds while the operator adds a key.
  public void requireKeysIfEverUsed(AccessKeys keys, Topology topology, Tasks tasks)
      throws IOException, CommandException {
    if (isMultiNode() && isClosedBy(keys)) {
      awaitKeys(keys, topology, tasks, KEY_POLLS_MAX);
    }
    if (keys.isEmpty() && restoresKeys && requiresKeys()) {
      throw missingKeys();
    }
    if (!keys.isEmpty() || !isClosedBy(keys)) {
      return;
    }
    if (settings.member() != null) {
      throw CommandException.failure(
          "all access keys of this cluster have been removed or lost; run 'evenkeel keys add' with the settings of a storage node, and start it again");
    }
    if (!isRestoring) {
      throw noKeyRemains();
    }
  }

  private static CommandException noKeyRemains() {
    return CommandException.failure(
        "the data directory has had access keys, but all have been removed or lost; run 'evenkeel keys add' with this --data-dir, or pass --allow-anonymous to accept any credentials");
  }

  /// A router stores no keys.
  private SecuritySettings.@Nullable InitialKey initialKey() {
    return settings.isRouterOnly() ? null : settings.secrets().initialKey();
  }

  private boolean isMultiNode() {
    @Nullable MemberSettings member = settings.member();
    return member != null && member.isMultiNode();
  }

  /// Waits for the cluster's access keys, which peers send on connection.
  private static void awaitKeys(AccessKeys keys, Topology topology, Tasks tasks, int pollsMax)
      throws IOException {
    try {
      for (int polls = 0; polls < pollsMax && keys.isEmpty(); polls++) {
        tasks.pause(KEY_POLL_INTERVAL);
        if (polls % KEY_POLLS_PER_REQUEST == 0) {
          // A peer responds to an incomplete key list with its own. Repeat the request in case it
          // was lost.
          topology.keysChanged();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("stopped before the access keys arrived", e);
    }
  }

  private CommandException missingKeys() {
    if (hasLostKeys) {
      return CommandException.failure(
          "keys/access-keys.json is missing from the data directory; put it back, or run 'evenkeel keys add' with this --data-dir");
    }
    return CommandException.failure(
        "without access keys, anyone could use a node that listens on "
            + settings.bind()
            + "; add a key first ('evenkeel keys add' with this --data-dir, or --initial-key-id) or listen on 127.0.0.1"
            + (settings.member() == null ? "; for local tests, pass --allow-anonymous" : ""));
  }
}
