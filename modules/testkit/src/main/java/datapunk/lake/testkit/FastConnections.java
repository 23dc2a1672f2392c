package datapunk.lake.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import datapunk.lake.servers.PostgresFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Makes connections to a temporary PostgreSQL cheap, because the tests open thousands.
 */
final class FastConnections {
    private static final String SALT = "lake-test-server";
    private static final List<String> LIBRARIES = List.of("pg_stat_statements", "postgis-3");

    private FastConnections() {}

    /** Makes the server of this run load PostGIS once, not in each session. Call it before the server starts. */
    static void configureServer() {
        RunFolder.prepare("postgres", folder -> {
            var server = new PostgresFolder(folder);
            Path libraries = server.programs().resolve("../lib");
            // Autovacuum would connect to each database every minute, long after its test has ended.
            var parameters = new ArrayList<>(List.of("autovacuum_naptime=1d"));
            if (LIBRARIES.stream().allMatch(name -> Files.exists(libraries.resolve(name + ".so")))) {
                parameters.add("shared_preload_libraries=" + String.join(",", LIBRARIES));
            }
            server.setParameters(parameters);
        });
    }

    /**
     * Stores the role's password as a SCRAM verifier with one iteration in place of 4,096 (RFC 5802, section 3), and returns
     * the database. The password is random, so stretching it adds no protection.
     */
    static TestDatabase skipKeyStretching(TestDatabase admin) {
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
