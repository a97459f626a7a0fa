package dev.evenkeel.platform.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.evenkeel.platform.environment.Bucket;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DirectoryBucketTest {
  @TempDir private Path parent;
  private Bucket bucket;

  @BeforeEach
  void createBucketNextToASecret() throws IOException {
    Path secret =
        Files.writeString(
            Files.createDirectory(parent.resolve("private")).resolve("secret"), "secret");
    bucket = new DirectoryBucket(parent.resolve("bucket"));
    for (String key : List.of("data/a", "data2/b", "data.bak", "other")) {
      bucket.put(key, new byte[] {1});
    }
    Files.createSymbolicLink(parent.resolve("bucket/link"), secret.getParent());
    Files.createSymbolicLink(parent.resolve("bucket/data/link"), secret);
  }

  @Test
  void aPrefixIsPlainTextAndLinksAreNotListed() throws IOException {
    assertThat(bucket.list("data", 10))
        .extracting(Bucket.Entry::key)
        .containsExactlyInAnyOrder("data/a", "data2/b", "data.bak");
    assertThat(bucket.list("data/", 10))
        .extracting(Bucket.Entry::key, Bucket.Entry::bytes)
        .containsExactly(tuple("data/a", 1L));
    assertThat(bucket.list("", 10)).hasSize(4);
    assertThat(bucket.list("missing/", 10)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "../private/secret",
        "data/../../private/secret",
        "/../private/secret",
        "link/secret",
        "data/link",
        "a\0/b"
      })
  void noKeyLeavesTheDirectory(String key) {
    assertThatThrownBy(() -> bucket.open(new Bucket.Entry(key, 6, "")))
        .isInstanceOf(Bucket.RejectedException.class);
    assertThatThrownBy(() -> bucket.put(key, new byte[0]))
        .isInstanceOf(Bucket.RejectedException.class);
    assertThatThrownBy(() -> bucket.list(key + "/", 1))
        .isInstanceOf(Bucket.RejectedException.class);
    assertThat(parent.resolve("private/secret")).hasContent("secret");
  }

  @Test
  void ignoresLeadingAndRepeatedSlashes() throws IOException {
    bucket.put("/daily//a", new byte[] {1});
    assertThat(parent.resolve("bucket/daily/a")).exists();
    assertThat(bucket.list("/daily//", 10))
        .extracting(Bucket.Entry::key)
        .containsExactly("/daily//a");
    assertThatThrownBy(() -> bucket.put("/", new byte[0]))
        .isInstanceOf(Bucket.RejectedException.class);
  }

  @Test
  void aFileThatIsOverwrittenWhileItIsReadFails() throws IOException {
    Path file = Files.writeString(parent.resolve("bucket/items"), "old");
    Files.setLastModifiedTime(file, FileTime.fromMillis(0));
    try (InputStream in = bucket.open(bucket.list("items", 1).getFirst())) {
      assertThat(in.read()).isEqualTo('o');
      Files.writeString(file, "new");
      assertThatThrownBy(in::readAllBytes).hasMessageContaining("items was changed");
    }
  }
}
