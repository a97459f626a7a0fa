package dev.evenkeel.tools.cli.migrate;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.tools.client.Target;
import java.net.Authenticator;
import java.net.PasswordAuthentication;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Applies `HTTPS_PROXY` and `NO_PROXY` to Java's proxy properties, until it is closed. Properties
/// that are already set take precedence.
final class HttpsProxy implements AutoCloseable {
  private final List<String> added = new ArrayList<>();

  HttpsProxy(Map<String, String> variables) throws CommandException {
    String given = variable(variables, "https_proxy");
    if (given.isEmpty() || System.getProperty("https.proxyHost") != null) {
      return;
    }
    @Nullable URI url = Target.endpoint(given.contains("://") ? given : "http://" + given);
    if (url == null || !url.getScheme().equals("http")) {
      throw CommandException.usage(
          "HTTPS_PROXY must be a URL such as http://proxy.example.com:3128, with any password percent-encoded");
    }
    set("https.proxyHost", url.getHost());
    set("https.proxyPort", Integer.toString(url.getPort() < 0 ? 80 : url.getPort()));
    set(
        "http.nonProxyHosts",
        Stream.of(("localhost," + variable(variables, "no_proxy")).split("[,\\s]+", -1))
            .map(host -> host.replaceAll("^\\*?\\.|:\\d+$", ""))
            .filter(host -> !host.isEmpty())
            .map(host -> host + "|*." + host)
            .collect(Collectors.joining("|")));
    if (url.getUserInfo() != null) {
      String[] parts = url.getUserInfo().split(":", 2);
      authenticate(parts[0], parts.length == 2 ? parts[1] : "");
    }
  }

  private static String variable(Map<String, String> variables, String name) {
    return variables.getOrDefault(name, variables.getOrDefault(name.toUpperCase(Locale.ROOT), ""));
  }

  private void authenticate(String user, String password) {
    set("jdk.http.auth.tunneling.disabledSchemes", "");
    set("https.proxyUser", user);
    set("https.proxyPassword", password);
    Authenticator.setDefault(
        new Authenticator() {
          @Override
          protected @Nullable PasswordAuthentication getPasswordAuthentication() {
            return getRequestorType() == RequestorType.PROXY
                ? new PasswordAuthentication(user, password.toCharArray())
                : null;
          }
        });
  }

  private void set(String name, String value) {
    if (System.getProperties().putIfAbsent(name, value) == null) {
      added.add(name);
    }
  }

  @Override
  public void close() {
    added.forEach(System::clearProperty);
  }
}
