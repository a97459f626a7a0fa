package dev.evenkeel.node.directory;

import dev.evenkeel.platform.deletion.Candidate;
import dev.evenkeel.platform.deletion.Mark;
import dev.evenkeel.platform.deletion.MarkStore;
import dev.evenkeel.platform.deletion.MemoryMarks;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Keeps the marks of a node's files across restarts, while there are any. The first line is the
/// running time in ms, and each other line has the time at which a file is due and its name.
///
/// If the file is lost or damaged, the waits only begin again. Earlier releases ignore it.
record MarkFile(Path directory) {
  static final String NAME = "damaged.marks";
  private static final Pattern TIME = Pattern.compile("[0-9]{1,18}");
  private static final Pattern MARK = Pattern.compile("([0-9]{1,18}) (.+)");

  MarkStore read() throws IOException {
    MarkStore marks = new MemoryMarks();
    Path file = directory.resolve(NAME);
    List<String> lines =
        Files.exists(file) ? Files.readAllLines(file, StandardCharsets.ISO_8859_1) : List.of();
    if (!lines.isEmpty() && TIME.matcher(lines.getFirst()).matches()) {
      var _ = marks.changeRunningMillis(_ -> Long.parseLong(lines.getFirst()));
      for (String line : lines) {
        Matcher mark = MARK.matcher(line);
        if (mark.matches()) {
          String id = mark.group(2);
          Mark.Step step = new Mark.Step(Candidate.WHOLE, Long.parseLong(mark.group(1)));
          var _ = marks.replace(id, null, new Mark(id, id, Mark.State.WAITING, List.of(step)));
        }
      }
    }
    return marks;
  }

  void write(MarkStore marks) throws IOException {
    if (marks.all().isEmpty()) {
      Files.deleteIfExists(directory.resolve(NAME));
      return;
    }
    StringBuilder text = new StringBuilder().append(marks.runningMillis());
    marks
        .all()
        .forEach(mark -> text.append('\n').append(mark.dueMillis()).append(' ').append(mark.id()));
    DataDirectory.write(directory, NAME, text.toString());
  }
}
