package dev.evenkeel.tools.cli.migrate;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.platform.runtime.Proxies;
import java.io.IOException;
import java.net.Authenticator;
import java.net.PasswordAuthentication;
import java.net.ProxySelector;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Makes the process's connections honour the proxy variables, until it is closed.
final class DefaultProxy implements AutoCloseable {
  private final ProxySelector previous = ProxySelector.getDefault();

  DefaultProxy(Map<String, String> variables) throws CommandException {
    Proxies proxies;
    try {
      proxies = new Proxies(variables);
    } catch (IOException e) {
      throw CommandException.usage(String.valueOf(e.getMessage()));
    }
    if (System.getProperty("https.proxyHost") != null) {
      return;
    }
    ProxySelector.setDefault(proxies);
    Authenticator.setDefault(
        new Authenticator() {
          @Override
          protected @Nullable PasswordAuthentication getPasswordAuthentication() {
            List<String> login = proxies.login(URI.create(getRequestingURL().toString()));
            return getRequestorType() == RequestorType.PROXY && !login.isEmpty()
                ? new PasswordAuthentication(login.getFirst(), login.getLast().toCharArray())
                : null;
          }
        });
  }

  @Override
  public void close() {
    ProxySelector.setDefault(previous);
  }
}
