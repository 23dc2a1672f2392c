package datapunk.lake.connections.secondfactor;

import datapunk.lake.connections.secret.SecretCipher;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The row of an account's second factor.
 *
 * @param enabled empty until the set-up is confirmed
 * @param lastStep the time step of the newest accepted code
 * @param failures wrong codes since the last right one
 * @param sinceFailure the time since the last wrong code
 * @param now the time of the database, so that all processes use one clock
 */
record StoredFactor(
        UUID id,
        String sealedSecret,
        Optional<Instant> enabled,
        long lastStep,
        List<String> recoveryHashes,
        int failures,
        Duration sinceFailure,
        Instant now) {
    /** Precedes the hash of a recovery code that has been used. */
    static final String USED = "used:";

    private static final int FREE_FAILURES = 5;
    private static final Duration FIRST_PAUSE = Duration.ofMinutes(1);
    private static final Duration LONGEST_PAUSE = Duration.ofDays(1);

    static StoredFactor read(ResultSet row) throws SQLException {
        return new StoredFactor(
                row.getObject("id", UUID.class),
                row.getString("sealed_secret"),
                Optional.ofNullable(row.getObject("enabled", OffsetDateTime.class))
                        .map(OffsetDateTime::toInstant),
                row.getLong("last_step"),
                List.of((String[]) row.getArray("recovery_hashes").getArray()),
                row.getInt("failures"),
                Duration.ofSeconds(row.getLong("seconds_since_failure")),
                row.getObject("now", OffsetDateTime.class).toInstant());
    }

    /** Returns the pause after so many wrong codes in a row: a minute after the fifth, doubling up to a day. */
    static Duration computePause(int failures) {
        if (failures < FREE_FAILURES) {
            return Duration.ZERO;
        }
        Duration pause = FIRST_PAUSE.multipliedBy(1L << Math.min(failures - FREE_FAILURES, Short.SIZE));
        return pause.compareTo(LONGEST_PAUSE) < 0 ? pause : LONGEST_PAUSE;
    }

    boolean isEnabled() {
        return enabled.isPresent();
    }

    /** Returns the seconds until the next code is checked, which are not positive if it is checked now. */
    long countWaitSeconds() {
        return computePause(failures).minus(sinceFailure).toSeconds();
    }

    int countRecoveryCodes() {
        return (int)
                recoveryHashes.stream().filter(hash -> !hash.startsWith(USED)).count();
    }

    /** Whether the session with this hash has begun the set-up. No other may learn its secret. */
    boolean isBegunBy(String secretHash, SecretCipher cipher) {
        return !secretHash.isEmpty()
                && cipher.open(id, sealedSecret)
                        .filter(content -> content.contains(secretHash))
                        .isPresent();
    }

    Optional<byte[]> decrypt(SecretCipher cipher) {
        return cipher.open(id, sealedSecret).map(content -> content.getBinary(0));
    }
}
