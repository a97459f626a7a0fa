package dev.evenkeel.tools.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.runtime.ExternalCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the generated `install` script against a directory that stands in for a machine. Scripts
/// replace `ssh` and the commands that need root.
class InstallScriptTest {
  @TempDir private Path directory;
  private Path cluster;
  private Path config;

  @BeforeEach
  void prepareMachine() throws Exception {
    cluster = directory.resolve("cluster");
    config = directory.resolve("machine/etc/evenkeel/evenkeel.properties");
    InitRun.init(cluster, "h1 h2 h3 --router h4 --load-balancer db").orFail();
    ExternalCommand.run(
            directory,
            """
            mkdir -p bin machine/etc/evenkeel machine/etc/haproxy
            cp "$1" machine/etc/evenkeel
            echo global >machine/etc/haproxy/haproxy.cfg
            fake() { printf '#!/bin/sh\\n%s\\n' "$2" >bin/$1; chmod +x bin/$1; }
            fake ssh 'shift; exec sh -c "$*"'
            fake id 'echo 0'
            fake chown ''
            fake systemctl 'echo "systemctl $*"'
            """,
            Path.of("../packaging/debian/evenkeel.properties").toAbsolutePath().toString())
        .orFail();
  }

  @Test
  void installsANodeForTheService() throws Exception {
    assertThat(install("cluster/node-2").orFail()).contains("systemctl restart evenkeel");
    assertThat(config).content().contains("\nnode=2\n", "\ndata-dir=/var/lib/evenkeel/data\n");
    assertThat(config.resolveSibling("evenkeel.properties.old"))
        .content()
        .contains("bind=127.0.0.1");
    assertThat(config.resolveSibling("tls/node.key"))
        .hasSameTextualContentAs(cluster.resolve("node-2/tls/node.key"));
    assertThat(directory.resolve("machine/var/lib/evenkeel/data/keys/access-keys.json")).exists();
  }

  @Test
  void installsNewEncryptionKeysButNeverRemovesOne() throws Exception {
    Path own = cluster.resolve("node-1/archive.keys");
    Path installed = config.resolveSibling("archive.keys");
    InitRun.evenkeel(Map.of(), "encryption", "new-key", installed.toString()).orFail();
    assertRejected("cluster/node-1", "has other encryption keys");
    Files.delete(installed);
    install("cluster/node-1").orFail();

    InitRun.evenkeel(Map.of(), "encryption", "new-key", own.toString()).orFail();
    install("cluster/node-1").orFail();
    assertThat(installed).hasSameTextualContentAs(own);

    InitRun.evenkeel(Map.of(), "encryption", "new-key", installed.toString()).orFail();
    assertThat(install("cluster/node-1").orFail()).contains("Kept " + installed);
    assertThat(installed).content().hasLineCount(4);
  }

  @Test
  void routerGetsNoDataDirectory() throws Exception {
    install("cluster/router-1").orFail();
    assertThat(config).content().contains("\nroles=router\n");
    assertThat(directory.resolve("machine/var")).doesNotExist();
  }

  @Test
  void secondRunReplacesOnlyCertificates() throws Exception {
    install("cluster/node-1").orFail();
    Files.writeString(config, "tables-max=7\n", StandardOpenOption.APPEND);
    InitRun.init(cluster, "renew").orFail();
    assertThat(install("cluster/node-1").orFail()).doesNotContain("systemctl");
    assertThat(config).content().endsWith("tables-max=7\n");
    assertThat(config.resolveSibling("tls/node.crt"))
        .hasSameTextualContentAs(cluster.resolve("node-1/tls/node.crt"));
  }

  @Test
  void installsEachStepOfACaReplacement() throws Exception {
    install("cluster/node-1").orFail();
    install("cluster/load-balancer").orFail();
    Files.writeString(cluster.resolve("node-1/install"), "exit 1 # from an earlier release");

    for (String step : List.of("trust", "issue", "finish")) {
      InitRun.init(cluster, "replace-ca " + step).orFail();
      install("cluster/node-1").orFail();
      install("cluster/load-balancer").orFail();
    }

    assertThat(config.resolveSibling("tls/ca.crt"))
        .hasSameTextualContentAs(cluster.resolve("ca/ca.crt"));
  }

  @Test
  void rejectsTheMachineOfAnotherNodeOrCluster() throws Exception {
    install("cluster/node-1").orFail();
    InitRun.init(directory.resolve("other"), "h1").orFail();
    for (String source : new String[] {"cluster/node-2", "cluster/router-1", "other/node-1"}) {
      assertRejected(source, "belongs to another node or cluster");
    }
    assertThat(config.resolveSibling("tls/node.crt"))
        .hasSameTextualContentAs(cluster.resolve("node-1/tls/node.crt"));
  }

  @Test
  void distinguishesClustersThatHaveTheSameCa() throws Exception {
    String key = " --ca-key " + cluster.resolve("ca/ca.key");
    for (String name : List.of("second", "third")) {
      InitRun.init(directory.resolve(name), "h1 --ca-cert " + cluster.resolve("ca/ca.crt") + key)
          .orFail();
    }
    String packaged = Files.readString(config);
    install("cluster/node-1").orFail();
    assertRejected("second/node-1", "belongs to another node or cluster");

    Files.writeString(config, packaged);
    Files.delete(config.resolveSibling("archive.keys"));
    install("second/node-1").orFail();
    assertRejected("cluster/node-1", "belongs to another node or cluster");
    assertRejected("third/node-1", "belongs to another node or cluster");
    InitRun.init(directory.resolve("second"), "renew" + key).orFail();
    assertThat(install("second/node-1").orFail()).contains("Replaced the certificates");
  }

  @Test
  void rejectsAMachineWithoutThePackage() throws Exception {
    Files.delete(config);
    assertRejected("cluster/node-1", "install the evenkeel package first");
  }

  @Test
  void rejectsADirectoryWithData() throws Exception {
    Files.createFile(cluster.resolve("node-1/data/evenkeel.format"));
    assertRejected("cluster/node-1", "a node has already run");
  }

  @Test
  void replacesOnlyAnUnusedOrOwnProxyConfiguration() throws Exception {
    Path haproxy = directory.resolve("machine/etc/haproxy/haproxy.cfg");
    Files.writeString(haproxy, "frontend shop\n");
    assertRejected("cluster/load-balancer", "defines other proxies");
    Files.writeString(haproxy, "global\n");
    install("cluster/load-balancer").orFail();
    assertThat(install("cluster/load-balancer").orFail()).contains("reload-or-restart haproxy");
    assertThat(haproxy)
        .content()
        .contains("\n  user haproxy\n", "crt evenkeel/server.crt", "ca-file evenkeel/ca.crt");
    assertThat(haproxy.resolveSibling("evenkeel/server.key")).exists();
    assertThat(Files.getPosixFilePermissions(haproxy))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  private void assertRejected(String source, String message) throws Exception {
    ExternalCommand result = install(source);
    assertThat(result.output()).contains(message);
    assertThat(result.status()).isOne();
  }

  private ExternalCommand install(String source) throws Exception {
    return ExternalCommand.run(
        directory, "PATH=$PWD/bin:$PATH DESTDIR=$PWD/machine $1/install host", source);
  }
}
