package dev.evenkeel.platform.encryption;

import java.security.InvalidAlgorithmParameterException;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.Security;
import java.security.spec.AlgorithmParameterSpec;
import javax.crypto.KDFParameters;
import javax.crypto.KDFSpi;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/// Stands in for a faulty JDK: while it is installed, HKDF returns another key each time.
public final class FaultyKeyDerivation extends KDFSpi {
  private static final String NAME = "faulty";

  public FaultyKeyDerivation(@Nullable KDFParameters parameters)
      throws InvalidAlgorithmParameterException {
    super(parameters);
  }

  static void install() {
    Provider provider = new Provider(NAME, "1", "") {};
    provider.put("KDF.HKDF-SHA256", FaultyKeyDerivation.class.getName());
    Security.insertProviderAt(provider, 1);
  }

  static void remove() {
    Security.removeProvider(NAME);
  }

  @Override
  protected @Nullable KDFParameters engineGetParameters() {
    return null;
  }

  @Override
  protected SecretKey engineDeriveKey(String algorithm, AlgorithmParameterSpec spec) {
    return new SecretKeySpec(engineDeriveData(spec), algorithm);
  }

  @Override
  protected byte[] engineDeriveData(AlgorithmParameterSpec spec) {
    byte[] key = new byte[EncryptionKey.BYTES];
    new SecureRandom().nextBytes(key);
    return key;
  }
}
