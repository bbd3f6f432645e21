package io.nodewright.operator.certificates;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;

/// Checks that a private key matches a public key.
public final class KeyPairs {

  private static final byte[] TEST_MESSAGE = "anything".getBytes(StandardCharsets.UTF_8);

  private KeyPairs() {}

  /// Whether the public key verifies what the private key signs.
  public static boolean match(PublicKey publicKey, PrivateKey privateKey) {
    String algorithm =
        switch (publicKey.getAlgorithm()) {
          case "EC" -> "SHA256withECDSA";
          case "EdDSA", "Ed25519", "Ed448" -> "EdDSA";
          default -> "SHA256withRSA";
        };
    try {
      Signature signing = Signature.getInstance(algorithm);
      signing.initSign(privateKey);
      signing.update(TEST_MESSAGE);
      byte[] signature = signing.sign();
      signing.initVerify(publicKey);
      signing.update(TEST_MESSAGE);
      return signing.verify(signature);
    } catch (GeneralSecurityException e) {
      return false;
    }
  }
}
