package datapunk.lake.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Makes connections to a temporary PostgreSQL cheap. SCRAM lets a client hash the password 4,096 times for each
 * connection, and tests open thousands. The password is random, so one round protects it equally well.
 */
final class FastConnections {
    private static final String SALT = "lake-test-server";

    private FastConnections() {}

    /** Stores the role's password as a verifier with one iteration (RFC 5802, section 3), and returns the database. */
    static TestDatabase enable(TestDatabase admin) {
        try {
            byte[] salted = hmac(admin.password().getBytes(UTF_8), SALT + "\0\0\0\1");
            byte[] storedKey = MessageDigest.getInstance("SHA-256").digest(hmac(salted, "Client Key"));
            String verifier = "SCRAM-SHA-256$1:%s$%s:%s"
                    .formatted(encode(SALT.getBytes(UTF_8)), encode(storedKey), encode(hmac(salted, "Server Key")));
            // Without the lock, one of two JVMs fails with "tuple concurrently updated".
            admin.execute("select pg_advisory_xact_lock(0); alter role current_user password '" + verifier + "'");
            return admin;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static byte[] hmac(byte[] key, String message) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        return mac.doFinal(message.getBytes(UTF_8));
    }

    private static String encode(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
