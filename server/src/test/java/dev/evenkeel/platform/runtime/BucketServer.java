package dev.evenkeel.platform.runtime;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Runs S3Proxy, an S3-compatible server, in a separate process on loopback. Its buckets are
/// directories.
public final class BucketServer implements AutoCloseable {
  public static final String ACCESS_KEY = "builder";
  public static final String SECRET = "a secret of the tests";

  /// The build puts the JAR here. The path is relative to the module directory in which tests run.
  private static final Path JAR = Path.of("..", "server", "target", "s3proxy.jar");

  private static final Pattern LISTEN_ADDRESS = Pattern.compile("\\{127\\.0\\.0\\.1:([0-9]+)}");

  private final Process process;
  private final Path buckets;
  private final URI endpoint;

  private BucketServer(Process process, Path buckets, URI endpoint) {
    this.process = process;
    this.buckets = buckets;
    this.endpoint = endpoint;
  }

  /// Starts the server and returns once it is listening.
  ///
  /// @param directory a directory for the server's exclusive use
  public static BucketServer start(Path directory) throws IOException {
    return start(directory, false);
  }

  /// @param allowsSessions whether to ignore unknown headers, one of which is the session token
  public static BucketServer start(Path directory, boolean allowsSessions) throws IOException {
    // S3Proxy lists nothing if its base directory is a relative path.
    Path buckets = Files.createDirectories(directory.toAbsolutePath().resolve("buckets"));
    Path settings =
        Files.write(
            directory.resolve("s3proxy.conf"),
            List.of(
                "s3proxy.endpoint=http://127.0.0.1:0",
                "s3proxy.authorization=aws-v2-or-v4",
                "s3proxy.identity=" + ACCESS_KEY,
                "s3proxy.credential=" + SECRET,
                "s3proxy.ignore-unknown-headers=" + allowsSessions,
                "jclouds.provider=filesystem-nio2",
                "jclouds.filesystem.basedir=" + buckets));
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Process process =
        new ProcessBuilder(
                java, "-Xmx256m", "-jar", JAR.toString(), "--properties", settings.toString())
            .redirectErrorStream(true)
            .start();
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    BufferedReader log = process.inputReader();
    StringBuilder output = new StringBuilder();
    for (String line = log.readLine(); line != null; line = log.readLine()) {
      output.append(line).append('\n');
      Matcher port = LISTEN_ADDRESS.matcher(line);
      if (port.find()) {
        Thread.startVirtualThread(() -> log.lines().forEach(_ -> {}));
        return new BucketServer(process, buckets, URI.create("http://127.0.0.1:" + port.group(1)));
      }
    }
    throw new IOException("S3Proxy does not start:\n" + output);
  }

  public URI endpoint() {
    return endpoint;
  }

  public void createBucket(String name) throws IOException {
    Files.createDirectory(buckets.resolve(name));
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
