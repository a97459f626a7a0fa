package dev.evenkeel.suite;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class PublishedResultsTest {
  @Test
  void theDocumentationShowsTheResultsFile() throws IOException {
    PublishedResults.generate(Path.of(".."))
        .forEach((file, expected) ->
            assertThat(file)
                .as("edit bench/results.tsv, and run 'make figures'")
                .content(UTF_8)
                .isEqualTo(expected));
  }
}
