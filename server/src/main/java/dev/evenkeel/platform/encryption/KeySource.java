package dev.evenkeel.platform.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Where a process gets its key file.
public sealed interface KeySource {
  int BYTES_MAX = 1 << 20;

  /// Blocks.
  EncryptionKeys load() throws IOException;

  default Duration reloadInterval() {
    return Duration.ofSeconds(2);
  }

  /// No key file is configured.
  record None() implements KeySource {
    @Override
    public EncryptionKeys load() {
      return EncryptionKeys.NONE;
    }
  }

  /// A file, which the server never writes.
  record File(Path path) implements KeySource {
    @Override
    public EncryptionKeys load() throws IOException {
      if (!Files.isReadable(path) || Files.isDirectory(path)) {
        throw new IOException(
            "the key file "
                + path
                + (Files.exists(path) ? " is not a readable file" : " does not exist"));
      }
      try (InputStream in = Files.newInputStream(path)) {
        return EncryptionKeys.parse(path.toString(), in.readNBytes(BYTES_MAX));
      }
    }
  }

  /// A shell command that prints the file.
  record Command(String line) implements KeySource {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int ERROR_CHARS_MAX = 300;

    @Override
    public Duration reloadInterval() {
      return Duration.ofMinutes(1);
    }

    @Override
    public EncryptionKeys load() throws IOException {
      Process process = new ProcessBuilder("/bin/sh", "-c", line).start();
      try {
        process.getOutputStream().close();
        Future<byte[]> errors = read(process.getErrorStream());
        byte[] output = read(process.getInputStream()).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        int status = process.onExit().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS).exitValue();
        if (status != 0) {
          throw new IOException(
              "the key command exited with status "
                  + status
                  + ": "
                  + summary(errors.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS)));
        }
        return EncryptionKeys.parse("the output of the key command", output);
      } catch (ExecutionException | TimeoutException e) {
        throw new IOException(
            "the key command did not finish within " + TIMEOUT.toSeconds() + " s", e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("the key command was interrupted", e);
      } finally {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.toHandle().destroyForcibly();
      }
    }

    /// Omits long words, which may be keys or tokens.
    private static String summary(byte[] errors) {
      String text =
          new String(errors, UTF_8)
              .replaceAll("[\\w+/=-]{24,}", "…")
              .replaceAll("\\s+", " ")
              .strip();
      return text.substring(0, Math.min(text.length(), ERROR_CHARS_MAX));
    }

    private static Future<byte[]> read(InputStream pipe) {
      FutureTask<byte[]> bytes =
          new FutureTask<>(() -> {
            try (pipe) {
              return pipe.readNBytes(BYTES_MAX);
            }
          });
      Thread.ofPlatform().name("key-command").daemon().start(bytes);
      return bytes;
    }

    /// The command may contain a token.
    @Override
    public String toString() {
      return "Command";
    }
  }
}
