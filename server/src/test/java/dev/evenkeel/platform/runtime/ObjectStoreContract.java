package dev.evenkeel.platform.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.environment.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The tests that every object store implementation must pass.
abstract class ObjectStoreContract {
  private ObjectStore objects;

  /// Creates an empty store.
  abstract ObjectStore create() throws IOException;

  @BeforeEach
  void begin() throws IOException {
    objects = create();
  }

  @Test
  void objectExistsUntilItsPrefixIsDeleted() throws IOException {
    assertThat(objects.get("backups/1/0")).isNull();
    objects.put("backups/1/0", new byte[] {1, 2});
    objects.put("backups/10/0", new byte[] {3});
    assertThat(objects.get("backups/1/0")).containsExactly(1, 2);
    objects.deleteAll("backups/1/");
    objects.deleteAll("backups/1/");
    assertThat(objects.get("backups/1/0")).isNull();
    assertThat(objects.get("backups/10/0")).containsExactly(3);
  }

  @Test
  void putReplacesExistingObject() throws IOException {
    objects.put("nodes/1", new byte[] {1});
    objects.put("nodes/1", new byte[] {2, 3});
    assertThat(objects.get("nodes/1")).containsExactly(2, 3);
    objects.put("nodes/1", new byte[0]);
    assertThat(objects.get("nodes/1")).isEmpty();
  }

  @Test
  void listsNamesInLexicographicOrder() throws IOException {
    for (String name : List.of("log/1/b", "log/1-2/a", "log/1/a/c", "log/2/a", "logs/1")) {
      objects.put(name, new byte[] {1});
    }
    assertThat(objects.list("log/", ""))
        .containsExactly("log/1-2/a", "log/1/a/c", "log/1/b", "log/2/a");
    assertThat(objects.list("log/", "log/1/a/c")).containsExactly("log/1/b", "log/2/a");
    assertThat(objects.list("log/", "log/1/aa")).containsExactly("log/1/b", "log/2/a");
    assertThat(objects.list("log/1/", "")).containsExactly("log/1/a/c", "log/1/b");
    assertThat(objects.list("log/3/", "")).isEmpty();
    assertThat(objects.list("none/", "")).isEmpty();
  }

  @Test
  void paginatesLongListings() throws IOException {
    List<String> names = new ArrayList<>();
    for (int i = 0; i < ObjectStore.LISTED_MAX + 5; i++) {
      names.add(String.format(Locale.ROOT, "many/%d/%04d", i % 3, i));
      objects.put(names.getLast(), new byte[0]);
    }
    List<String> found = new ArrayList<>(objects.list("many/", ""));
    assertThat(found).hasSize(ObjectStore.LISTED_MAX);
    found.addAll(objects.list("many/", found.getLast()));
    assertThat(found).isEqualTo(names.stream().sorted().toList());
  }

  @Test
  void deletesOnlyTheNamedObjects() throws IOException {
    objects.put("log/1", new byte[] {1});
    objects.put("log/2", new byte[] {2});
    objects.delete(List.of("log/1", "log/3"));
    objects.delete(List.of());
    assertThat(objects.list("log/", "")).containsExactly("log/2");
  }
}
