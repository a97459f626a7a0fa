package dev.evenkeel.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the launcher scripts in a temporary project with stubs for Maven and the JDK. The `java`
/// stub prints its arguments.
@Tag("extended")
class LauncherScriptTest {
  private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
  private static final String WRAPPER = ".mvn/wrapper/maven-wrapper.properties";
  private static final String MAVEN =
      """
      #!/bin/sh
      echo "[INFO] --- maven-compiler-plugin:1:compile"
      test ! -e "$PWD/broken" || exit 1
      for argument; do
        case $argument in -Dapp.directory=*) app=${argument#*=} ;; esac
      done
      mkdir -p "$app/lib"
      date +%N >"$app/evenkeel.jar"
      """;

  @TempDir private Path directory;
  private String maven = "";
  private final Map<String, String> variables = new HashMap<>();

  /// @param out standard output
  /// @param err standard error
  private record Run(int code, String out, String err) {}

  @BeforeEach
  void copy() throws IOException {
    assumeTrue(Files.isExecutable(Path.of("/bin/bash")), "no /bin/bash on this machine");
    Files.createDirectories(directory.resolve("server/src/main"));
    Files.createDirectories(directory.resolve("scripts"));
    for (String file :
        List.of(
            "evenkeel",
            "mvnw",
            WRAPPER,
            ".mvn/wrapper/unzip",
            "pom.xml",
            "server/pom.xml",
            "packaging/run",
            "packaging/rehearse")) {
      Files.createDirectories(directory.resolve(file).getParent());
      Files.copy(PROJECT.resolve(file), directory.resolve(file));
    }
    try (Stream<Path> scripts = Files.list(PROJECT.resolve("scripts"))) {
      for (Path script : scripts.toList()) {
        Files.copy(script, directory.resolve("scripts").resolve(script.getFileName()));
      }
    }
    String version =
        Files.readString(PROJECT.resolve(WRAPPER)).replaceAll("(?s).*/(\\S+)-bin.*", "$1");
    maven = ".m2/wrapper/dists/" + version + "/hash/bin/mvn";
    program(maven, MAVEN);
    program("jdk/bin/java", "#!/bin/sh\necho \"$@\"\n");
    program("jdk/bin/javac", "#!/bin/sh\n");
    program("jdk/bin/jar", "#!/bin/sh\nmkdir -p $4\n: >$4/some.so\n");
    Files.writeString(directory.resolve("jdk/release"), "JAVA_VERSION=\"25.0.1\"\n");
    variables.put("PATH", directory.resolve("bin") + ":/usr/bin:/bin");
    variables.put("JAVA_HOME", directory.resolve("jdk").toString());
    variables.put("HOME", directory.toString());
    variables.put("EVENKEEL_NO_DOWNLOADS", "1");
  }

  private void program(String name, String text) throws IOException {
    Path path = directory.resolve(name);
    Files.createDirectories(path.getParent());
    Files.writeString(path, text);
    assertThat(path.toFile().setExecutable(true)).isTrue();
  }

  private Run run(String... arguments) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(directory.resolve("evenkeel").toString());
    builder.command().addAll(List.of(arguments));
    builder.environment().clear();
    builder.environment().putAll(variables);
    Path out = directory.resolve("out");
    Path err = directory.resolve("err");
    Process process = builder.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
    int code = process.waitFor();
    return new Run(
        code,
        Files.readString(out, StandardCharsets.UTF_8),
        Files.readString(err, StandardCharsets.UTF_8));
  }

  private String program() throws IOException {
    return Files.readString(directory.resolve("server/target/app/evenkeel.jar"));
  }

  private void changeSources() throws IOException {
    Path source = Files.writeString(directory.resolve("server/src/main/Changed.java"), "");
    Files.setLastModifiedTime(source, FileTime.from(Instant.now().plusSeconds(60)));
  }

  private static void assertRejected(Run run, String text) {
    assertThat(run.code()).isEqualTo(1);
    assertThat(run.out()).isEmpty();
    assertThat(run.err()).startsWith("evenkeel: ").contains(text).containsOnlyOnce("\n");
  }

  @Test
  void memorySettingSizesTheHeap() throws Exception {
    assertThat(run("start").out()).contains("-XX:ErgoHeapSizeLimit=1g").doesNotContain("-Xmx");
    Path file = directory.resolve("saved.properties");
    Files.writeString(file, "#memory=9GB\r\nin-memory=false\r\nMemory = \"2 GB\"\r\n");
    assertThat(run("start", "--config=" + file).out()).contains("-Xmx716m -Devenkeel.memory=2048");
    variables.put("EVENKEEL_MEMORY", "500mb");
    assertThat(run("start", "--config", file.toString()).out()).contains("-Xmx175m");
    assertThat(run("start", "--memory", "1GB", "--port", "0").out()).contains("-Xmx358m");
    assertThat(run("start", "--memory=1G", "--in-memory").out()).contains("-Xmx512m");
    assertThat(run("restore", "region", "--memory", "1GB").out())
        .contains("-Xmx358m -Devenkeel.memory=1024");
    assertThat(run("tables").out()).contains("-Xmx1g");
    variables.put("EVENKEEL_HEAP", "2g");
    assertThat(run("start").err()).contains("--memory sets the heap size");
    variables.remove("EVENKEEL_MEMORY");
    assertThat(run("start").out()).contains("-Xmx2g").doesNotContain("evenkeel.memory");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "port=0\rmemory=1GB\rin-memory=true\r",
        "\uFEFFEVENKEEL_IN_MEMORY = TRUE\r\n  EVENKEEL_MEMORY : '1 gb'",
        "memory=9GB\ninMemory true\nmemory 1024MB\n#memory=8GB\n!in-memory=false\n",
        "data-dir=*\nin.memory=\"true\"\nmemory=1G\narchive=file:memory\n"
      })
  void readsMemorySettingsInEveryFormThatTheServerAccepts(String text) throws Exception {
    Path file = Files.writeString(directory.resolve("saved.properties"), text);
    variables.put("EVENKEEL_CONFIG", file.toString());
    assertThat(run("start").out()).contains("-Xmx512m -Devenkeel.memory=1024");
    assertThat(run("start", "--in-memory=false").out()).contains("-Xmx358m");
    variables.put("EVENKEEL_IN_MEMORY", "false");
    assertThat(run("start").out()).contains("-Xmx358m");
    assertThat(run("start", "-inMemory").out()).contains("-Xmx512m");
  }

  @Test
  void passesTheProxyToMavenAndLeavesNoPassword() throws Exception {
    variables.put("HTTPS_PROXY", "http://me:a%40%3C&@proxy.invalid:3128/");
    variables.put("NO_PROXY", "mirror.invalid, .test");
    program(maven, MAVEN + "[ $1 = --settings ] && cp $2 received\n");
    assertThat(run("start").code()).isZero();
    assertThat(directory.resolve("target")).isDirectoryNotContaining("glob:**/proxy*");
    assertThat(directory.resolve("received"))
        .content()
        .contains("<host>proxy.invalid<", "<port>3128<", "<password>a@&lt;&amp;<")
        .contains("|mirror.invalid|", "|*.test<");
  }

  @Test
  void fetchesMavenWithTheWrapperAndChecksItsPinnedChecksum() throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/curl")), "curl is not installed");
    Files.delete(directory.resolve(maven));
    program("bin/mvn", MAVEN);
    Path properties = directory.resolve(WRAPPER);
    String path = Files.readString(properties).replaceAll("(?s).*/maven2/(\\S+).*", "$1");
    program(path, "not the archive that was pinned");
    HttpServer mirror = mirror();
    try {
      variables.put("EVENKEEL_NO_DOWNLOADS", "");
      variables.put("MVNW_REPOURL", "http://127.0.0.1:" + mirror.getAddress().getPort());
      Run run = run("start");
      assertThat(run.code()).isEqualTo(1);
      assertThat(run.err()).contains("Failed to validate Maven distribution SHA-256");
    } finally {
      mirror.stop(0);
    }
  }

  /// Serves the temporary directory on the loopback interface.
  private HttpServer mirror() {
    HttpServer mirror =
        SimpleFileServer.createFileServer(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            directory,
            SimpleFileServer.OutputLevel.NONE);
    mirror.start();
    return mirror;
  }

  @Test
  void startBuildsIfJarIsMissingOrStale() throws Exception {
    Run first = run("start", "--port", "0");
    assertThat(first.code()).as(first.err()).isZero();
    assertThat(first.out()).endsWith("evenkeel.jar start --port 0\n");
    assertThat(first.err()).contains("building");
    String built = program();
    assertThat(run("start").err()).isEmpty();
    changeSources();
    assertThat(run("start").err()).contains("building");
    assertThat(program()).isNotEqualTo(built);
  }

  @ParameterizedTest
  @ValueSource(strings = {"status", "put", "recover", "--help", "a-future-command"})
  void otherCommandsBuildOnlyIfThereIsNoBuild(String command) throws Exception {
    assertThat(run(command).err()).contains("building");
    changeSources();
    Run result = run(command);
    assertThat(result.code()).isZero();
    assertThat(result.out()).endsWith("evenkeel.jar " + command + "\n");
    assertThat(result.err()).isEmpty();
  }

  @Test
  void failedBuildKeepsThePreviousJar() throws Exception {
    run("start");
    String built = program();
    changeSources();
    Files.createFile(directory.resolve("broken"));
    Run failed = run("start");
    assertThat(failed.code()).isEqualTo(1);
    assertThat(failed.err()).contains("the build failed");
    assertThat(program()).isEqualTo(built);
    assertThat(run("status").code()).isZero();
  }

  @Test
  void prefersTheLatestJdkUnlessJavaHomeNamesOne() throws Exception {
    for (String version : List.of("25", "25.0.100", "25.0.99", "26.0.200")) {
      program(".jdks/" + version + "/bin/java", "#!/bin/sh\necho JDK " + version + "\n");
      program(".jdks/" + version + "/bin/javac", "#!/bin/sh\n");
      program(".jdks/" + version + "/release", "JAVA_VERSION=\"" + version + "\"\n");
    }
    assertThat(run("start").out()).endsWith("evenkeel.jar start\n");
    variables.remove("JAVA_HOME");
    assertThat(run("status").out()).isEqualTo("JDK 25.0.100\n");
  }

  @Test
  void reportsMissingToolInOneLine() throws Exception {
    Files.delete(directory.resolve(maven));
    variables.put("PATH", directory.resolve("bin") + ":" + bareTools());
    assertRejected(run("start"), "Maven");
    // Require JDK 99, because the script would find this machine's JDK 25 in a standard location.
    Path search = directory.resolve("scripts/find-java");
    Files.writeString(search, Files.readString(search).replace("wanted=25", "wanted=99"));
    assertRejected(run("start"), "no JDK 99");
  }

  @Test
  void fetchesAMissingJdkAndKeepsOnlyVerifiedDownloads() throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/curl")), "curl is not installed");
    Path search = directory.resolve("scripts/find-java");
    Files.writeString(search, Files.readString(search).replace("wanted=25", "wanted=99"));
    byte[] archive =
        new ProcessBuilder("tar", "-czf", "-", "-C", directory.toString(), "jdk")
            .start()
            .getInputStream()
            .readAllBytes();
    Files.writeString(
        directory.resolve("tool.sha256.txt"),
        HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(archive))
            + "  tool\n");
    HttpServer mirror = mirror();
    try {
      String url = "http://127.0.0.1:" + mirror.getAddress().getPort() + "/tool";
      variables.putAll(Map.of("EVENKEEL_NO_DOWNLOADS", "", "EVENKEEL_JDK_URL", url));
      assertThat(run("start").err()).contains("cannot download");
      Files.write(directory.resolve("tool"), Arrays.copyOf(archive, archive.length / 2));
      assertThat(run("start").err()).contains("does not match its checksum");
      assertThat(directory.resolve(".cache/evenkeel/tools")).isEmptyDirectory();

      Files.write(directory.resolve("tool"), archive);
      assertThat(run("start").err()).contains("no JDK 99 found; downloading");
    } finally {
      mirror.stop(0);
    }
    changeSources();
    assertThat(run("start").out()).endsWith("evenkeel.jar start\n");
  }

  /// Returns a directory with only the tools that the scripts need, excluding Maven and Java.
  private Path bareTools() throws IOException {
    for (String tool : List.of("bash", "dirname", "readlink", "find", "mkdir", "flock", "grep")) {
      program("tools/" + tool, "#!/bin/sh\nexec /usr/bin/" + tool + " \"$@\"\n");
    }
    return directory.resolve("tools");
  }

  @Test
  void reportsUnwritableDirectoryInOneLine() throws Exception {
    // Root ignores permissions, so block the path with a regular file instead.
    Files.createFile(directory.resolve("server/target"));
    assertRejected(run("start"), "server/target is not writable");
  }

  @Test
  void worksWithoutHomeVariable() throws Exception {
    assumeTrue(
        new ProcessBuilder("/bin/bash", "-c", "unset HOME; test -w ~").start().waitFor() == 0,
        "this user has no writable home directory");
    variables.remove("HOME");
    variables.put("MAVEN_USER_HOME", directory.resolve(".m2").toString());
    assertThat(run("start").code()).isZero();
  }

  @Test
  void usesAotCacheOnlyIfItExists() throws Exception {
    assertThat(run("start").out()).doesNotContain("AOTCache");
    Files.createFile(directory.resolve("server/target/app/evenkeel.aot"));
    assertThat(run("start").out()).contains("-XX:AOTCache=").contains("/app/evenkeel.aot ");
  }

  @Test
  void selectsUtf8LocaleIfNoneIsSet() throws Exception {
    assumeTrue(System.getProperty("os.name").equals("Linux"), "elsewhere Java takes UTF-8 always");
    program("jdk/bin/java", "#!/bin/sh\necho \"$LC_ALL $*\"\n");
    variables.put("LC_ALL", "C");
    assertThat(run("start", "x").out()).startsWith("C.UTF-8 ");
    variables.put("LC_ALL", "C.utf8");
    assertThat(run("start", "x").out()).startsWith("C.utf8 ");
  }

  @Test
  void theJvmIsGivenOneCollector() throws Exception {
    assertThat(run("start").out()).contains("-XX:+UseG1GC");
    variables.put("EVENKEEL_JAVA_OPTIONS", "-Dsome=thing -XX:+UseZGC");
    assertThat(run("start").out())
        .contains("-Dsome=thing -XX:+UseZGC")
        .doesNotContain("-XX:+UseG1GC");
  }

  @Test
  void serverCreatesPrivateFiles() throws Exception {
    program("jdk/bin/java", "#!/bin/sh\numask\n");
    for (Map.Entry<String, String> masks : Map.of("022", "0077", "002", "0007").entrySet()) {
      Process process =
          new ProcessBuilder("sh", "-c", "umask " + masks.getKey() + "; packaging/run jdk . start")
              .directory(directory.toFile())
              .start();
      assertThat(process.inputReader().readLine()).isEqualTo(masks.getValue());
    }
  }
}
