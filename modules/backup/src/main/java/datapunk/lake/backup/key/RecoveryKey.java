package datapunk.lake.backup.key;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The passphrase of everything that leaves the data folder: 160 random bits, written in Crockford's Base32 so that a
 * person can copy them from paper.
 *
 * @param text eight groups of four characters, joined by hyphens
 */
public record RecoveryKey(String text) {
    private static final String ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    private static final int CHARACTERS = 32;
    private static final int ID_DIGITS = 8;
    private static final String HMAC = "HmacSHA256";
    private static final SecureRandom RANDOM = new SecureRandom();

    /** Creates a new key. */
    public static RecoveryKey generate() {
        return group(RANDOM.ints(CHARACTERS, 0, ALPHABET.length())
                .mapToObj(digit -> ALPHABET.substring(digit, digit + 1))
                .collect(Collectors.joining()));
    }

    /** Reads a key as a person types it: in any case, with any separators, and with O for 0 and I or L for 1. */
    public static Optional<RecoveryKey> parse(String typed) {
        String characters = typed.toUpperCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N}]", "")
                .replace('O', '0')
                .replace('I', '1')
                .replace('L', '1');
        return characters.length() == CHARACTERS && characters.chars().allMatch(one -> ALPHABET.indexOf(one) >= 0)
                ? Optional.of(group(characters))
                : Optional.empty();
    }

    private static RecoveryKey group(String characters) {
        return new RecoveryKey(characters.replaceAll("(.{4})(?=.)", "$1-"));
    }

    /** Names the key in public, so that a wrong key can be told from a damaged file. */
    public String id() {
        return disguise("id").substring(0, ID_DIGITS);
    }

    /** The HMAC of a name, in hex. A plain checksum would show which known files a backup holds. */
    public String disguise(String name) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(text.getBytes(StandardCharsets.US_ASCII), HMAC));
            return HexFormat.of().formatHex(mac.doFinal(name.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has " + HMAC, e);
        }
    }

    /** Never the key itself. */
    @Override
    public String toString() {
        return "RecoveryKey[" + id() + "]";
    }
}
