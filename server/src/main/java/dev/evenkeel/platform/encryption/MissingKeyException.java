package dev.evenkeel.platform.encryption;

import java.io.IOException;

/// Something intact cannot be read or written, because this process does not have its key.
public final class MissingKeyException extends IOException {
  private static final long serialVersionUID = 1;

  private final String keyId;

  public MissingKeyException(String subject, String id) {
    this(subject, id, "--encryption-keys");
  }

  /// @param setting the flag that names the key file
  public MissingKeyException(String subject, String id, String setting) {
    super(subject + " is encrypted with key " + id + ", which is missing from " + setting);
    this.keyId = id;
  }

  public String keyId() {
    return keyId;
  }
}
