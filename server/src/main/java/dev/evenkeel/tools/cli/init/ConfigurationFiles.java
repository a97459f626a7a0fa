package dev.evenkeel.tools.cli.init;

import static java.util.stream.Collectors.joining;

import dev.evenkeel.config.ServerSettings;
import dev.evenkeel.frontend.auth.AccessKey;
import dev.evenkeel.tools.cli.init.Machine.Role;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;

/// The text of the configuration files for nodes, routers and clients.
record ConfigurationFiles(Inventory inventory) {
  private static final Pattern PLAIN = Pattern.compile("[\\w./:@+-]+");
  private static final Pattern UNQUOTED = Pattern.compile("[\\w./:@+,${}\\[\\]-]+");
  private static final String WILDCARD = "0.0.0.0";

  /// @param joins whether a node joins a running cluster instead of bootstrapping one
  String server(Machine machine, boolean joins) {
    StringBuilder text =
        new StringBuilder(
            String.format(
                Locale.ROOT,
                """
                # %s of an Evenkeel cluster. ${config-dir} is the directory of this file.

                %s
                # Client connections
                bind=%s
                port=%s
                cert=${config-dir}/tls/server.crt
                key=${config-dir}/tls/server.key

                # TLS between nodes
                node-cert=${config-dir}/tls/node.crt
                node-key=${config-dir}/tls/node.key
                node-ca=${config-dir}/tls/ca.crt

                # Use the same values on all nodes and routers.
                """,
                machine.name(),
                machine.role() == Role.ROUTER ? router(machine) : node(machine, joins),
                machine.host().needsWildcard() ? WILDCARD : machine.host().target(),
                machine.port()));
    inventory.settings().forEach((name, value) -> text.append(property(name, value) + "\n"));
    inventory
        .all(Role.LOAD_BALANCER)
        .forEach(balancer -> text.append("load-balancer=" + balancer.url() + "\n"));
    return text.toString();
  }

  private String node(Machine node, boolean joins) {
    String listen =
        node.host().needsWildcard() ? WILDCARD + ":" + node.nodePort() : node.nodeAddress();
    String members =
        joins
            ? String.format(
                Locale.ROOT,
                "zone=%s\njoin=%s\nadvertise=%s",
                node.zone(),
                joinList(node),
                node.nodeAddress())
            : inventory.all(Role.NODE).stream()
                .map(each -> each.number() + "=" + each.zone() + "@" + each.nodeAddress())
                .collect(joining(",", "nodes=", ""));
    return String.format(
        Locale.ROOT,
        "node=%s\n%s\nlisten=%s\ndata-dir=${config-dir}/data\n",
        node.number(),
        members,
        listen);
  }

  private String router(Machine router) {
    return String.format(
        Locale.ROOT,
        "roles=router\nzone=%s\njoin=%s\nclient-url=%s\n",
        router.zone(),
        joinList(router),
        router.url());
  }

  private String joinList(Machine joining) {
    return inventory.all(Role.NODE).stream()
        .filter(node -> !node.equals(joining))
        .map(Machine::nodeAddress)
        .collect(joining(","));
  }

  /// @param authority the absolute path of the CA's certificate
  String client(AccessKey key, Path authority) {
    return String.format(
        Locale.ROOT,
        """
        # Points the evenkeel CLI, the AWS CLI and AWS SDKs at the cluster. Load it with: . ./env.sh
        # The access key has full access to the cluster, so keep this file secret.
        export AWS_ACCESS_KEY_ID=%1$s
        export AWS_SECRET_ACCESS_KEY=%2$s
        unset AWS_SESSION_TOKEN
        export AWS_REGION=%3$s
        export AWS_DEFAULT_REGION=%3$s
        export EVENKEEL_ENDPOINT=%4$s
        export AWS_ENDPOINT_URL_DYNAMODB=%4$s
        export AWS_ENDPOINT_URL_DYNAMODB_STREAMS=%4$s
        export AWS_ENDPOINT_URL_APPLICATION_AUTO_SCALING=%4$s
        export AWS_ENDPOINT_URL_IAM=%4$s
        export AWS_ENDPOINT_URL_STS=%4$s
        # Update this path if you move the directory.
        export AWS_CA_BUNDLE=%5$s
        """,
        key.id(),
        key.secret(),
        inventory.settings().get(ServerSettings.REGION.name()),
        shellWord(inventory.endpoint()),
        shellWord(authority.toString()));
  }

  static String shellWord(String text) {
    return PLAIN.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
  }

  /// Returns a line of a configuration file.
  static String property(String name, String value) {
    return name
        + "="
        + (UNQUOTED.matcher(value).matches() ? value : '"' + value.replace("\\", "\\\\") + '"');
  }
}
