package dev.evenkeel.data.admin;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The file in which a node of a stopped copy tells `evenkeel fork` what the operator can do. The
/// command responds with the name of a [Way] in another file, so that it needs neither the client
/// port nor an access key.
///
/// @param evidence why the cluster counts as a copy
public record ForkNotice(String evidence, Choice putBack, Choice beside, Choice moved) {
  /// The names of the two files in the data directory.
  public static final String FILE = "copy";

  public static final String REQUEST_FILE = "fork-request";

  /// How a stopped copy continues.
  public enum Way {
    PUT_BACK,
    CLONE,
    MOVED
  }

  /// @param effects what the cluster disables, replaces or loses
  /// @param refusal why the cluster cannot continue in this way, or null
  public record Choice(List<String> effects, @Nullable String refusal) {}

  public Choice choice(Way way) {
    return switch (way) {
      case PUT_BACK -> putBack;
      case CLONE -> beside;
      case MOVED -> moved;
    };
  }
}
