package dev.evenkeel.conformance;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.node.NodeLauncher;
import dev.evenkeel.tools.cli.server.Launcher;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The endpoint under test. Unless a system property names one, it is an in-process node that runs
/// until the JVM exits.
public final class Endpoint {
  private static final String PROPERTY = "conformance.endpoint";
  private static final String REGION_PROPERTY = "conformance.region";

  private Endpoint() {}

  public static URI uri() {
    return Holder.FOUND;
  }

  public static String region() {
    return System.getProperty(REGION_PROPERTY, "local");
  }

  /// Returns an endpoint for clients that require a specific region. This is the endpoint under
  /// test if its region matches, and otherwise a new in-process node. Returns empty if the system
  /// property names an endpoint in a different region.
  public static Optional<URI> of(String region) {
    if (region.equals(region())) {
      return Optional.of(uri());
    }
    return given().isEmpty() ? Optional.of(startNode(region)) : Optional.empty();
  }

  private static final class Holder {
    static final URI FOUND = given().isEmpty() ? startNode(region()) : URI.create(given());
  }

  private static String given() {
    return System.getProperty(PROPERTY, "");
  }

  private static URI startNode(String region) {
    try {
      Path directory = Files.createTempDirectory("evenkeel-conformance");
      Settings settings = SettingsFixture.of(directory, "region=" + region, "index-wait=5000");
      Launcher.Running node = new NodeLauncher().start(settings, _ -> {});
      Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(node, directory)));
      return URI.create("http://127.0.0.1:" + node.address().getPort());
    } catch (CommandException | IOException e) {
      throw new IllegalStateException("no node to test", e);
    }
  }

  private static void stop(Launcher.Running node, Path directory) {
    node.close();
    try (Stream<Path> files = Files.walk(directory)) {
      List<Path> deepestFirst = files.sorted(Comparator.reverseOrder()).toList();
      for (Path file : deepestFirst) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
