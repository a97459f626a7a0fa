package dev.evenkeel.platform.encryption;

import java.io.IOException;

/// Something intact cannot be read or written, because this process does not have its key.
public final class MissingKeyException extends IOException {
  private static final long serialVersionUID = 1;

  public MissingKeyException(String subject, String id) {
    super(subject + " is encrypted with key " + id + ", which is missing from --encryption-keys");
  }
}
