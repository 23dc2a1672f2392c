package datapunk.lake.web.password;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;

/** Hashes passwords with Argon2id (RFC 9106) into PHC strings. The settings are such a string without its digest. */
final class Argon2id {
    /** The minimum of OWASP's Password Storage Cheat Sheet: 19 MiB, two passes and one lane. */
    private static final String COST = "$argon2id$v=19$m=19456,t=2,p=1$";

    private static final Pattern SETTINGS =
            Pattern.compile("\\$argon2id\\$v=19\\$m=(\\d{1,5}),t=([1-9]),p=([1-9])\\$([A-Za-z0-9+/]{11,64})");
    private static final int MAX_KIBIBYTES = 65_536;
    private static final int SALT_BYTES = 16;
    private static final int DIGEST_BYTES = 32;
    private static final Base64.Encoder BASE64 = Base64.getEncoder().withoutPadding();
    private static final SecureRandom RANDOM = new SecureRandom();

    private Argon2id() {}

    /** Settings with a new random salt. */
    static String createSettings() {
        byte[] salt = new byte[SALT_BYTES];
        RANDOM.nextBytes(salt);
        return COST + BASE64.encodeToString(salt);
    }

    /** Computes a hash. Keyboards compose the same characters differently, so the password is normalised. Blocks. */
    static String hash(String password, String settings) {
        Matcher parts = SETTINGS.matcher(settings);
        if (!parts.matches() || Integer.parseInt(parts.group(1)) > MAX_KIBIBYTES) {
            throw new IllegalArgumentException("The settings of a stored password hash are not supported.");
        }
        var generator = new Argon2BytesGenerator();
        generator.init(new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
                .withVersion(Argon2Parameters.ARGON2_VERSION_13)
                .withMemoryAsKB(Integer.parseInt(parts.group(1)))
                .withIterations(Integer.parseInt(parts.group(2)))
                .withParallelism(Integer.parseInt(parts.group(3)))
                .withSalt(Base64.getDecoder().decode(parts.group(4)))
                .build());
        byte[] digest = new byte[DIGEST_BYTES];
        generator.generateBytes(
                Normalizer.normalize(password, Normalizer.Form.NFKC).getBytes(StandardCharsets.UTF_8), digest);
        return settings + "$" + BASE64.encodeToString(digest);
    }
}
