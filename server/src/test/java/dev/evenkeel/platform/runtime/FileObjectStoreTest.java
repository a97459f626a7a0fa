package dev.evenkeel.platform.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.platform.environment.ObjectStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the file-based object store.
class FileObjectStoreTest extends ObjectStoreContract {
  @TempDir private Path directory;

  @Override
  ObjectStore create() {
    return new FileObjectStore(directory.resolve("archive"), 0);
  }

  @Test
  void ignoresPartialFiles() throws IOException {
    ObjectStore objects = create();
    objects.put("log/1", new byte[] {1});
    Files.write(directory.resolve("archive/log/2-0.part"), new byte[] {1});
    assertThat(objects.list("log/", "")).isEqualTo(List.of("log/1"));
  }

  @Test
  void deletesTheDirectoriesThatItEmpties() throws IOException {
    ObjectStore objects = create();
    objects.put("log/1/a/1", new byte[] {1});
    objects.put("log/2/1", new byte[] {1});
    objects.put("log/2/2", new byte[] {1});

    objects.delete(List.of("log/1/a/1", "log/2/1"));

    assertThat(directory.resolve("archive/log/1")).doesNotExist();
    assertThat(objects.list("log/", "")).containsExactly("log/2/2");
  }

  @Test
  void severalNodesCanDeleteTheSameObjects() throws Exception {
    Path backup = directory.resolve("backup");
    for (int run = 0; run < 500; run++) {
      Files.createFile(Files.createDirectories(backup.resolve("run-" + run)).resolve("0"));
    }
    Callable<Boolean> delete =
        () -> {
          new FileObjectStore(directory, 0).deleteAll("backup/");
          return Files.exists(backup);
        };
    try (ExecutorService nodes = Executors.newCachedThreadPool()) {
      for (Future<Boolean> remains : nodes.invokeAll(Collections.nCopies(8, delete))) {
        assertThat(remains.get()).isFalse();
      }
    }
  }

  @Test
  void enforcesItsSizeLimit() throws IOException {
    Files.createDirectories(directory.resolve("archive"));
    Files.write(directory.resolve("archive/other"), new byte[3 << 20]);
    ObjectStore objects = new FileObjectStore(directory.resolve("archive"), 5 << 20);
    objects.put("log/1", new byte[1 << 20]);
    assertThatThrownBy(() -> objects.put("log/2", new byte[2 << 20]))
        .hasMessage("the directory is full: its limit is 5 MB (--archive-max)");
    objects.put("log/3", new byte[1 << 20]);
    assertThat(objects.list("log/", "")).containsExactly("log/1", "log/3");
  }

  @Test
  void rejectsNamesOutsideTheDirectory() {
    ObjectStore objects = create();
    assertThatThrownBy(() -> objects.put("../out", new byte[0]))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> objects.deleteAll("/")).isInstanceOf(IllegalArgumentException.class);
  }
}
