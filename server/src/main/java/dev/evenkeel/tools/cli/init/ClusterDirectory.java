package dev.evenkeel.tools.cli.init;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ServerSettings;
import dev.evenkeel.config.SettingsReader;
import dev.evenkeel.frontend.auth.AccessKey;
import dev.evenkeel.frontend.auth.AccessKeys;
import dev.evenkeel.platform.pem.CertificateAuthority;
import dev.evenkeel.platform.pem.CertificateAuthority.Subject;
import dev.evenkeel.platform.pem.PemCertificates;
import dev.evenkeel.platform.pem.PemText;
import dev.evenkeel.tools.cli.init.Machine.Role;
import dev.evenkeel.tools.cli.server.Launcher;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The directory that `evenkeel init` writes. Only a [CaReplacement] replaces private keys.
///
/// ```
/// ca/              ca.key, ca.crt, inventory, origin, the routers' router.key and router.crt, and
///                  the [SharedSecrets]
/// node-N/          evenkeel.properties, archive.keys, install, tls/, and data/ with the access keys
/// router-N/        evenkeel.properties, archive.keys, install, tls/
/// load-balancer/   haproxy.cfg, install, tls/
/// client/          env.sh, ca.crt
/// monitoring/      the [PrometheusFiles]
/// ```
///
/// @param now the time at which certificates are issued
/// @param expiry the time at which they expire
record ClusterDirectory(
    Path root, Inventory inventory, CertificateAuthority authority, Instant now, Instant expiry) {
  static final String CA_KEY = "ca/ca.key";
  static final String CLIENT = "client/env.sh";
  static final String HAPROXY = "load-balancer/haproxy.cfg";
  static final String SETTINGS = "evenkeel.properties";
  static final String INSTALL = "install";

  static final String CLIENT_BUNDLE = "client/ca.crt";
  static final String BUNDLE = "tls/ca.crt";
  static final String CA_CERTIFICATE = "ca/ca.crt";
  private static final String INVENTORY = "ca/inventory";

  /// `install` recognizes the machines of its cluster by their CA, but a [KeptCa] belongs to
  /// several clusters. This file then has a random ID, and every `tls` directory gets a copy.
  private static final String ORIGIN = "ca/origin";

  private static final String SHARED_ROUTER = "ca/router";
  private static final Subject ROUTER = new Subject(List.of("router"), true);
  static final Duration CA_VALIDITY = Duration.ofDays(3653);

  /// Writes the files of a new cluster.
  ///
  /// @param kept the CA of another cluster, or null to create one
  static ClusterDirectory create(
      Path root,
      Inventory inventory,
      Duration validity,
      @Nullable KeptCa kept,
      SharedSecrets secrets,
      Launcher launcher)
      throws IOException, GeneralSecurityException, CommandException {
    requireEmpty(root);
    Instant now = Instant.now();
    CertificateAuthority authority =
        kept == null
            ? CertificateAuthority.create(now, now.plus(CA_VALIDITY))
            : kept.read(now, now.plus(validity));
    ClusterDirectory directory =
        new ClusterDirectory(root, inventory, authority, now, now.plus(validity));
    PrivateFiles.create(root.resolve(".gitignore"), "# This directory contains secrets.\n*\n");
    if (kept == null) {
      // The key of a kept CA may be stored offline, so it is not copied.
      PrivateFiles.create(root.resolve(CA_KEY), PemText.of(authority.key()));
    }
    String trusted = PemText.of(authority.certificate());
    PrivateFiles.create(root.resolve(CA_CERTIFICATE), trusted);
    if (kept != null) {
      PrivateFiles.create(root.resolve(ORIGIN), UUID.randomUUID() + "\n");
    }
    directory.issue(root.resolve(SHARED_ROUTER), ROUTER);
    secrets.writeOriginals(root);
    for (Machine machine : inventory.all()) {
      directory.write(machine, trusted, secrets, null);
    }
    Path bundle = root.resolve(CLIENT_BUNDLE);
    PrivateFiles.create(bundle, trusted);
    PrivateFiles.create(
        root.resolve(CLIENT),
        new ConfigurationFiles(inventory)
            .client(directory.addKey(launcher, null), bundle.toRealPath()));
    PrometheusFiles.create(
        root, inventory, directory.addKey(launcher, AccessKey.Grant.MONITORING), trusted);
    PrivateFiles.create(root.resolve(INVENTORY), inventory.text());
    return directory;
  }

  private static void requireEmpty(Path root) throws IOException, CommandException {
    if (Files.exists(root.resolve(INVENTORY))) {
      throw CommandException.failure(
          root
              + " already contains a cluster; use 'evenkeel init add' or 'evenkeel init renew', or pass another --dir");
    }
    if (Files.exists(root)) {
      try (Stream<Path> entries = Files.isDirectory(root) ? Files.list(root) : Stream.of(root)) {
        if (entries.findAny().isPresent()) {
          throw CommandException.failure(root + " is not an empty directory; pass another --dir");
        }
      }
    }
  }

  /// Opens a directory that [#create] wrote.
  ///
  /// @param movedKey the CA's key, or null if it is still in the directory
  static ClusterDirectory open(Path root, @Nullable Path movedKey, Duration validity)
      throws IOException, GeneralSecurityException, CommandException {
    Inventory inventory = readInventory(root);
    Path key = movedKey == null ? root.resolve(CA_KEY) : movedKey;
    if (!Files.exists(key)) {
      throw CommandException.failure(key + " not found; pass --ca-key with the CA's private key");
    }
    return issuingWith(
        CertificateAuthority.read(root.resolve(CA_CERTIFICATE), key), root, inventory, validity);
  }

  static Inventory readInventory(Path root) throws IOException, CommandException {
    Path file = root.resolve(INVENTORY);
    if (!Files.exists(file)) {
      throw CommandException.failure(
          file + " not found; pass --dir with the directory that 'evenkeel init' wrote");
    }
    try {
      return Inventory.parse(Files.readString(file));
    } catch (CommandException e) {
      throw CommandException.failure(file + " is damaged: " + e.getMessage());
    }
  }

  static ClusterDirectory issuingWith(
      CertificateAuthority authority, Path root, Inventory inventory, Duration validity)
      throws CommandException {
    Instant now = Instant.now();
    Instant end = authority.certificate().getNotAfter().toInstant();
    if (now.plus(validity).isAfter(end)) {
      throw CommandException.failure(
          "the certificates would outlast the CA, which is valid until "
              + LocalDate.ofInstant(end, ZoneOffset.UTC)
              + "; pass fewer --days or see 'evenkeel init replace-ca --help'");
    }
    return new ClusterDirectory(root, inventory, authority, now, now.plus(validity));
  }

  /// Writes the files of processes that were just added to the inventory.
  ///
  /// @return whether servers were added to an existing HAProxy configuration
  boolean add(List<Machine> added, Map<Role, CustomSettings> custom)
      throws IOException, GeneralSecurityException, CommandException {
    for (Machine machine : added) {
      if (Files.exists(of(machine), LinkOption.NOFOLLOW_LINKS)) {
        throw CommandException.failure(of(machine) + " already exists; move it away and retry");
      }
    }
    Path haproxy = root.resolve(HAPROXY);
    List<Machine> backends =
        Files.exists(haproxy)
            ? inventory.backends().stream().filter(added::contains).toList()
            : List.of();
    @Nullable String balanced =
        backends.isEmpty() ? null : HaproxyFile.withServers(Files.readString(haproxy), backends);
    String trusted = trustedByNodes();
    if (added.stream().anyMatch(machine -> machine.role() == Role.LOAD_BALANCER)) {
      var _ = SharedSecrets.provideProxySecret(root, inventory);
    }
    SharedSecrets secrets = SharedSecrets.read(root, inventory);
    for (Machine machine : added) {
      write(machine, trusted, secrets, custom.get(machine.role()));
    }
    PrometheusFiles.update(root, inventory);
    PrivateFiles.replace(root.resolve(INVENTORY), inventory.text());
    if (balanced != null) {
      PrivateFiles.replace(haproxy, balanced);
    }
    return balanced != null;
  }

  /// Writes the HAProxy configuration again, without the processes whose directories are missing.
  ///
  /// @return the copy of the previous file, or null if there was no different one
  static @Nullable Path rewriteHaproxy(Path root, Inventory inventory)
      throws IOException, CommandException {
    if (inventory.all(Role.LOAD_BALANCER).isEmpty()) {
      throw CommandException.failure(
          "the cluster has no load balancer; run 'evenkeel init add --load-balancer HOST'");
    }
    Machine balancer = inventory.all(Role.LOAD_BALANCER).getFirst();
    if (!Files.isDirectory(root.resolve(balancer.name()))) {
      throw CommandException.failure(
          root.resolve(balancer.name()) + " not found; put the directory back and retry");
    }
    List<Machine> servers = inventory.backends(each -> Files.exists(root.resolve(each.name())));
    if (servers.isEmpty()) {
      throw CommandException.failure(
          root + " has no directory of a node or router; put the directories back and retry");
    }
    Path file = root.resolve(HAPROXY);
    String secret = SharedSecrets.provideProxySecret(root, inventory);
    PrivateFiles.replace(root.resolve(INVENTORY), inventory.text());
    // The script of an earlier release would leave the secret readable by all users.
    writeInstaller(root.resolve(balancer.name()));
    String text = HaproxyFile.text(balancer, servers, inventory.usesIpv6(), secret);
    @Nullable Path copy = null;
    if (Files.exists(file) && !Files.readString(file).equals(text)) {
      copy = root.resolve(HAPROXY + ".old");
      PrivateFiles.replace(copy, Files.readString(file));
    }
    PrivateFiles.replace(file, text);
    return copy;
  }

  /// Returns the CAs that the existing nodes trust. There are two during a replacement.
  private String trustedByNodes() throws IOException, GeneralSecurityException, CommandException {
    for (Machine node : inventory.all(Role.NODE).reversed()) {
      Path bundle = of(node).resolve(BUNDLE);
      if (Files.exists(bundle)) {
        if (!PemCertificates.read(bundle).contains(authority.certificate())) {
          throw CommandException.failure(
              bundle
                  + " does not contain the CA in "
                  + root.resolve(CA_CERTIFICATE)
                  + ", so the cluster would reject the new certificates; configure the process with certificates from your own CA");
        }
        return Files.readString(bundle);
      }
    }
    return PemText.of(authority.certificate());
  }

  /// Returns the processes whose directories are present.
  private List<Machine> present() {
    return inventory.all().stream().filter(machine -> Files.exists(of(machine))).toList();
  }

  /// Issues the certificates again. Those of this CA keep their keys, so that a running server
  /// never reads a certificate and a key that do not match.
  ///
  /// @param replaced a CA whose certificates get new keys, or null
  /// @return the certificates of other CAs, which are unchanged
  List<Path> renew(@Nullable X509Certificate replaced)
      throws IOException, GeneralSecurityException, CommandException {
    Map<Path, Subject> subjects = new LinkedHashMap<>();
    subjects.put(root.resolve(SHARED_ROUTER), ROUTER);
    for (Machine machine : present()) {
      subjects.put(of(machine).resolve("tls/server"), serverSubject(machine));
      if (machine.role() != Role.LOAD_BALANCER) {
        subjects.put(
            of(machine).resolve("tls/node"),
            machine.role() == Role.ROUTER ? ROUTER : nodeSubject(machine));
      }
    }
    Map<Path, String> files = new LinkedHashMap<>();
    List<Path> foreign = new ArrayList<>();
    for (Map.Entry<Path, Subject> each : subjects.entrySet()) {
      Path file = certificateFile(each.getKey());
      X509Certificate old = PemCertificates.read(file).getFirst();
      PublicKey key = old.getPublicKey();
      if (replaced != null && isIssuedBy(replaced, old)) {
        KeyPair pair = CertificateAuthority.newKeyPair();
        files.put(Path.of(each.getKey() + ".key"), PemText.of(pair.getPrivate()));
        key = pair.getPublic();
      } else if (!isIssuedBy(authority.certificate(), old)) {
        foreign.add(file);
        continue;
      }
      files.put(file, PemText.of(authority.issue(each.getValue(), key, now, expiry)));
    }
    if (files.keySet().stream().allMatch(file -> file.startsWith(root.resolve("ca")))) {
      throw CommandException.failure(
          "nothing was renewed, because no process in "
              + root
              + " has a certificate from "
              + root.resolve(CA_CERTIFICATE)
              + "; renew the certificates with the CA that issued them");
    }
    for (Map.Entry<Path, String> file : files.entrySet()) {
      PrivateFiles.replace(file.getKey(), file.getValue());
    }
    for (Machine machine : present()) {
      writeInstaller(of(machine));
    }
    return foreign;
  }

  private static boolean isIssuedBy(X509Certificate issuer, X509Certificate certificate) {
    try {
      certificate.verify(issuer.getPublicKey());
      return true;
    } catch (GeneralSecurityException _) {
      return false;
    }
  }

  Path of(Machine machine) {
    return root.resolve(machine.name());
  }

  /// @param custom null if the cluster is new
  private void write(
      Machine machine, String trusted, SharedSecrets secrets, @Nullable CustomSettings custom)
      throws IOException, GeneralSecurityException {
    ConfigurationFiles texts = new ConfigurationFiles(inventory);
    Path tls = of(machine).resolve("tls");
    PrivateFiles.create(of(machine).resolve(BUNDLE), trusted);
    if (Files.exists(root.resolve(ORIGIN))) {
      PrivateFiles.create(tls.resolve("origin"), Files.readString(root.resolve(ORIGIN)));
    }
    issue(tls.resolve("server"), serverSubject(machine));
    if (machine.role() == Role.NODE) {
      issue(tls.resolve("node"), nodeSubject(machine));
    } else if (machine.role() == Role.ROUTER) {
      for (String extension : List.of(".crt", ".key")) {
        PrivateFiles.create(
            tls.resolve("node" + extension),
            Files.readString(root.resolve(SHARED_ROUTER + extension)));
      }
    }
    if (machine.role() == Role.LOAD_BALANCER) {
      PrivateFiles.create(
          root.resolve(HAPROXY),
          HaproxyFile.text(
              machine,
              inventory.backends(),
              inventory.usesIpv6(),
              SharedSecrets.provideProxySecret(root, inventory)));
    } else {
      secrets.writeCopies(of(machine));
      PrivateFiles.create(
          of(machine).resolve(SETTINGS),
          custom == null
              ? texts.server(machine, false)
              : custom.applyTo(texts.server(machine, true)));
    }
    writeInstaller(of(machine));
  }

  /// Replaces the script of an earlier release, which may reject a change of the CAs.
  static void writeInstaller(Path home) throws IOException {
    Files.deleteIfExists(home.resolve(INSTALL));
    try (InputStream script =
        Objects.requireNonNull(ClusterDirectory.class.getResourceAsStream("install.sh"))) {
      PrivateFiles.createExecutable(
          home.resolve(INSTALL), new String(script.readAllBytes(), UTF_8));
    }
  }

  /// Stores the same new access key in the data directory of every node.
  ///
  /// @param grant null for a root key
  private AccessKey addKey(Launcher launcher, AccessKey.@Nullable Grant grant)
      throws IOException, CommandException {
    List<AccessKeys> stores = new ArrayList<>();
    for (Machine node : inventory.all(Role.NODE)) {
      String data = of(node).resolve("data").toAbsolutePath().toString();
      stores.add(
          launcher.accessKeys(
              SettingsReader.readFlags(Map.of(ServerSettings.DATA_DIR.name(), data))));
    }
    AccessKey key = stores.getFirst().add(grant);
    for (AccessKeys other : stores) {
      other.merge(stores.getFirst().merge(""));
    }
    return key;
  }

  /// Writes a new key and its certificate to `stem.key` and `stem.crt`.
  private void issue(Path stem, Subject subject) throws IOException, GeneralSecurityException {
    KeyPair pair = CertificateAuthority.newKeyPair();
    PrivateFiles.create(Path.of(stem + ".key"), PemText.of(pair.getPrivate()));
    PrivateFiles.create(
        certificateFile(stem), PemText.of(authority.issue(subject, pair.getPublic(), now, expiry)));
  }

  private static Path certificateFile(Path stem) {
    return Path.of(stem + ".crt");
  }

  private static Subject nodeSubject(Machine node) {
    return new Subject(List.of(node.name()), true);
  }

  private static Subject serverSubject(Machine machine) {
    return new Subject(machine.host().certifiedNames(), false);
  }
}
