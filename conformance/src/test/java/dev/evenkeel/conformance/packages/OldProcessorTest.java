package dev.evenkeel.conformance.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.conformance.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the x64 package on an emulated processor without AVX. Neither AOT cache may contain machine
/// code for the processor that built it.
@Tag("packages")
class OldProcessorTest {
  private static final String EMULATOR = "qemu-x86_64-static";
  private static final String OPTIONS = "EVENKEEL_JAVA_OPTIONS";
  private static final String REQUIRE_CACHE = "-XX:AOTMode=on";

  @TempDir private Path directory;

  @Test
  void serverAndClientRunWithTheirCaches() throws Exception {
    Tool tool = Tool.in(directory).with(OPTIONS, REQUIRE_CACHE);
    tool.require("it needs qemu-user-static", Dist.TIMEOUT, List.of(EMULATOR, "--version"));
    Image.untar(Dist.packageEndingWith("-linux-x64.tar.gz"), directory, tool);
    Path home = directory.resolve("evenkeel-" + Dist.version() + "-linux-x64");
    emulate(home.resolve("runtime/bin/java"));
    String launcher = home.resolve("evenkeel").toString();

    // A Container stops the child of the process that it has started.
    ProcessBuilder start =
        new ProcessBuilder(
            "timeout", "--foreground", "600", launcher, "start", "--port=0", "--zones=1");
    start.directory(directory.toFile()).environment().put(OPTIONS, REQUIRE_CACHE);
    try (Container server = Container.start(start);
        Places places = new Places(server.endpoint())) {
      places.createAndPut();
      places.assertItemExists();
      List<String> tables = List.of(launcher, "tables", "--endpoint=" + server.endpoint());
      assertThat(tool.run(Dist.TIMEOUT, tables).orFail().output()).contains("places");
    }
  }

  private static void emulate(Path program) throws Exception {
    Files.move(program, Path.of(program + ".real"));
    Files.writeString(
        program, "#!/bin/sh\nexec " + EMULATOR + " -cpu Nehalem \"$0.real\" \"$@\"\n");
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
  }
}
