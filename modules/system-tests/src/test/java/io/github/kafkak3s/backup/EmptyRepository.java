package io.github.kafkak3s.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.crypto.engines.AESEngine;
import org.bouncycastle.crypto.generators.SCrypt;
import org.bouncycastle.crypto.macs.Poly1305;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.crypto.params.ParametersWithIV;

/**
 * Writes an empty restic repository whose key is cheap to derive. {@code restic init} calibrates
 * scrypt so that every later command takes half a second of CPU time, and has no option for less.
 */
public final class EmptyRepository {
  public static final String PASSWORD = BackupCluster.PASSWORD;

  private static final SecureRandom RANDOM = new SecureRandom();

  private EmptyRepository() {}

  public static void write(Path directory) throws IOException, GeneralSecurityException {
    for (String name : List.of("data", "index", "keys", "locks", "snapshots")) {
      Files.createDirectories(directory.resolve(name));
    }
    byte[] master = randomBytes(64);
    byte[] salt = randomBytes(64);
    String masterJson = """
        {"encrypt":"%s","mac":{"k":"%s","r":"%s"}}""".formatted(
            base64(Arrays.copyOfRange(master, 0, 32)),
            base64(Arrays.copyOfRange(master, 32, 48)),
            base64(Arrays.copyOfRange(master, 48, 64)));
    byte[] derived = SCrypt.generate(PASSWORD.getBytes(UTF_8), salt, 2, 1, 1, 64);
    String key = """
        {"kdf":"scrypt","N":2,"r":1,"p":1,"salt":"%s","data":"%s"}""".formatted(base64(salt), base64(seal(derived, masterJson)));
    byte[] keyId = MessageDigest.getInstance("SHA-256").digest(key.getBytes(UTF_8));
    Files.writeString(directory.resolve("keys/" + HexFormat.of().formatHex(keyId)), key);
    String config = """
        {"version":2,"id":"%s","chunker_polynomial":"2ff20812129059"}""".formatted(HexFormat.of().formatHex(randomBytes(32)));
    Files.write(directory.resolve("config"), seal(master, config));
  }

  /** Returns the nonce, the AES-256-CTR ciphertext and its Poly1305-AES MAC. */
  private static byte[] seal(byte[] key, String text) throws GeneralSecurityException {
    byte[] nonce = randomBytes(16);
    byte[] plain = text.getBytes(UTF_8);
    byte[] sealed = Arrays.copyOf(nonce, plain.length + 32);
    Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
    cipher.init(
        Cipher.ENCRYPT_MODE, new SecretKeySpec(key, 0, 32, "AES"), new IvParameterSpec(nonce));
    cipher.doFinal(plain, 0, plain.length, sealed, 16);
    // restic stores k before r, and Bouncy Castle expects r first.
    byte[] macKey = Arrays.copyOfRange(key, 48, 80);
    System.arraycopy(key, 32, macKey, 16, 16);
    Poly1305 mac = new Poly1305(AESEngine.newInstance());
    mac.init(new ParametersWithIV(new KeyParameter(macKey), nonce));
    mac.update(sealed, 16, plain.length);
    mac.doFinal(sealed, 16 + plain.length);
    return sealed;
  }

  private static byte[] randomBytes(int count) {
    byte[] bytes = new byte[count];
    RANDOM.nextBytes(bytes);
    return bytes;
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }
}
