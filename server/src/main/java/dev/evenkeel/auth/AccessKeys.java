package dev.evenkeel.auth;

import dev.evenkeel.environment.Clock;
import dev.evenkeel.environment.Tasks;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The access keys of a server, kept in files that a running server and the command line share.
public final class AccessKeys {
  private static final System.Logger LOG = System.getLogger(AccessKeys.class.getName());
  private static final Pattern ID = Pattern.compile("\\w{4,128}");
  private static final Pattern SECRET = Pattern.compile("[\\x21-\\x7E]{16,128}");
  private static final String ID_PREFIX = "AKIA";
  private static final String ID_ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
  private static final int ID_CHARS = 20;
  private static final String SECRET_ALPHABET =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
  private static final int SECRET_CHARS = 40;

  private final KeyFiles files;
  private final Clock clock;
  private final SecureRandom random;
  private final ReentrantLock lock = new ReentrantLock();

  /// What the file held when it was last read.
  private volatile KeyRing ring = KeyRing.NONE;

  /// The keys of that, by id, in their order.
  private volatile Map<String, AccessKey> keys = Map.of();

  /// Of the file when it was last read; guarded by `lock`.
  private @Nullable Object version;

  private AccessKeys(KeyFiles files, Clock clock, SecureRandom random) {
    this.files = files;
    this.clock = clock;
    this.random = random;
  }

  /// Reads the keys in `folder`. A folder that does not exist holds none, and is created by the
  /// first [#add()].
  ///
  /// @throws IOException with a text for the operator when the files cannot be used
  public static AccessKeys open(Path folder, Clock clock) throws IOException {
    SecureRandom random = new SecureRandom();
    AccessKeys keys = new AccessKeys(new KeyFiles(folder, random), clock, random);
    keys.refresh();
    return keys;
  }

  /// Whether there is any key in `folder`.
  ///
  /// @throws IOException as [#open]
  public static boolean areIn(Path folder) throws IOException {
    return !new KeyFiles(folder, new SecureRandom()).read().keys().isEmpty();
  }

  /// Adds a key with a new id (`AKIA` and 16 characters) and a new secret of 40 characters.
  public AccessKey add() throws IOException {
    String id = ID_PREFIX + random(ID_ALPHABET, ID_CHARS - ID_PREFIX.length());
    return add(id, random(SECRET_ALPHABET, SECRET_CHARS));
  }

  /// Adds a key that the caller chose.
  ///
  /// @param id 4 to 128 letters, digits and underscores
  /// @param secret 16 to 128 visible ASCII characters
  /// @throws IllegalArgumentException with a text for the operator when either has another form or
  ///   the id exists
  public AccessKey add(String id, String secret) throws IOException {
    require(ID.matcher(id).matches(), "an access key id has 4 to 128 letters, digits or _");
    require(SECRET.matcher(secret).matches(), "a secret has 16 to 128 visible ASCII characters");
    Instant now = Instant.ofEpochSecond(Math.floorDiv(clock.wallMillis(), 1_000L));
    AccessKey key = new AccessKey(id, secret, now);
    change(all -> {
      require(!all.keys().containsKey(id), "there is an access key " + id + " already");
      return all.with(key, clock.wallMillis());
    });
    return key;
  }

  /// All keys in the order in which they were added.
  public List<AccessKey> list() {
    return new ArrayList<>(keys.values());
  }

  /// Removes a key; false when there is none of that id.
  public boolean remove(String id) throws IOException {
    return change(all -> all.keys().containsKey(id) ? all.without(id, clock.wallMillis()) : all);
  }

  public boolean isEmpty() {
    return keys.isEmpty();
  }

  KeyRing ring() {
    return ring;
  }

  /// There is one from the first change on. Blocks on the disk.
  byte[] masterKey() throws IOException {
    return files.masterKey();
  }

  /// The key of that id, or null.
  public @Nullable AccessKey find(String id) {
    return keys.get(id);
  }

  /// Joins what is known here with what another node knows. Blocks on the disk.
  ///
  /// @param others in the form that this method returns; empty for nothing
  /// @return all that both know
  /// @throws IOException when the files cannot be used, or the text has another form
  public String join(String others) throws IOException {
    KeyRing theirs;
    try {
      theirs = KeyRing.parse(others);
    } catch (IllegalArgumentException e) {
      throw new IOException("access keys in a form that this program does not know", e);
    }
    if (!ring.joined(theirs).equals(ring)) {
      change(all -> all.joined(theirs));
    }
    return ring.toString();
  }

  /// Reads the file again when it was replaced since; true when it was. Blocks on the disk.
  ///
  /// @throws IOException when the files cannot be used; the keys stay as they were
  public boolean refresh() throws IOException {
    lock.lock();
    try {
      Object current = files.version();
      if (Objects.equals(current, version)) {
        return false;
      }
      KeyRing read = files.read();
      ring = read;
      keys = read.keys();
      version = current;
      return true;
    } finally {
      lock.unlock();
    }
  }

  /// Refreshes now and then, on a virtual thread, until the environment shuts down.
  ///
  /// @param changed called when there was something new
  public void watch(Tasks tasks, Duration every, Runnable changed) {
    tasks.fork(
        "access-keys",
        () -> {
          while (paused(tasks, every)) {
            if (refreshOrLog()) {
              changed.run();
            }
          }
        });
  }

  /// False when the environment shuts down.
  private static boolean paused(Tasks tasks, Duration time) {
    try {
      tasks.pause(time);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private boolean refreshOrLog() {
    try {
      boolean isNew = refresh();
      if (isNew) {
        LOG.log(System.Logger.Level.INFO, "access keys changed, there are now {0}", keys.size());
      }
      return isNew;
    } catch (IOException e) {
      LOG.log(System.Logger.Level.ERROR, "access keys stay as they were", e);
      return false;
    }
  }

  /// @return whether there was something to change
  private boolean change(UnaryOperator<KeyRing> change) throws IOException {
    boolean[] changed = new boolean[1];
    lock.lock();
    try {
      files.exclusively(() -> {
        refresh();
        KeyRing next = change.apply(ring);
        changed[0] = !next.equals(ring);
        if (changed[0]) {
          files.write(next);
          refresh();
        }
      });
    } finally {
      lock.unlock();
    }
    return changed[0];
  }

  private static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new IllegalArgumentException(otherwise);
    }
  }

  private String random(String alphabet, int chars) {
    StringBuilder text = new StringBuilder(chars);
    for (int at = 0; at < chars; at++) {
      text.append(alphabet.charAt(random.nextInt(alphabet.length())));
    }
    return text.toString();
  }
}
