package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.data.advice.Advice;
import dev.evenkeel.data.advice.TestRecord;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.text.JsonRecords;
import dev.evenkeel.data.text.SyntaxException;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/// Reads the files in which the test plugins collect one [TestRecord] per line.
final class RecordFiles {
  private RecordFiles() {}

  /// @param question reads the combined records
  static <T> T query(List<Path> files, Function<Advice, T> question) throws CommandException {
    Advice advice = new Advice();
    for (Path file : files) {
      try (BufferedReader lines = Files.newBufferedReader(file)) {
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
          advice.add(JsonRecords.read(TestRecord.class, line));
        }
      } catch (IOException _) {
        throw CommandException.failure(file + " is not a readable file");
      } catch (SyntaxException e) {
        throw CommandException.usage(file + " is not the record of a test run: " + e.reason());
      }
    }
    try {
      return question.apply(advice);
    } catch (ApiException e) {
      throw CommandException.usage(String.valueOf(e.getMessage()));
    }
  }
}
