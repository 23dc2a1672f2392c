package datapunk.lake.edge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import datapunk.lake.edge.PasswordLimits.Outcome;
import io.github.bucket4j.TimeMeter;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PasswordLimitsTest {
    private static final String HOME = "203.0.113.9";
    private static final String STRANGER = "198.51.100.7";

    private long nanos;
    private final PasswordLimits limits =
            new PasswordLimits(EdgeConfig.Limits.USUAL.withPasswords("5/5m", "3/3m"), new TimeMeter() {
                @Override
                public long currentTimeNanos() {
                    return nanos;
                }

                @Override
                public boolean isWallClockBased() {
                    return false;
                }
            });

    private void guess(String address, String name, int times) {
        for (int i = 0; i < times; i++) {
            limits.admit(address, name).accept(Outcome.WRONG);
        }
    }

    private Allowance refuse(String address, String name) {
        return assertThrows(LimitException.class, () -> limits.admit(address, name))
                .allowance();
    }

    @Test
    void aNameIsLimitedAcrossAddressesUntilItsBucketRefills() {
        for (int host = 1; host <= 3; host++) {
            guess("198.51.100." + host, "anna", 1);
        }
        assertEquals("password.name", refuse(STRANGER, "anna").limit());
        assertEquals(60, refuse(STRANGER, "anna").resetSeconds());
        nanos += Duration.ofMinutes(1).toNanos();
        guess(STRANGER, "anna", 1);
        assertEquals("password.name", refuse(STRANGER, "anna").limit());
        // The three refusals have cost the address nothing.
        guess(STRANGER, "ben", 3);
        guess(STRANGER, "carl", 1);
        assertEquals("password.address", refuse(STRANGER, "carl").limit());
    }

    @Test
    void anIpv6NetworkIsOneAddress() {
        for (int host = 1; host <= 5; host++) {
            guess("2001:db8::" + host, "name" + host, 1);
        }
        assertEquals("password.address", refuse("2001:db8::99", "anna").limit());
        guess("2001:db8:0:1::1", "anna", 1);
    }

    @Test
    void simultaneousAttemptsCountUntilTheyEndAndOnlyWrongOnesAfterwards() {
        List<Consumer<Outcome>> running =
                Stream.generate(() -> limits.admit(STRANGER, "anna")).limit(3).toList();
        assertEquals(1, refuse(STRANGER, "anna").resetSeconds());
        running.get(0).accept(Outcome.WRONG);
        running.get(1).accept(Outcome.UNKNOWN);
        running.get(2).accept(Outcome.RIGHT);
        guess(HOME, "anna", 2);
        assertEquals("password.name", refuse(HOME, "anna").limit());
    }

    @Test
    void aStrangerCannotLockOutAnAddressThatHasSignedInWhichIsStillLimited() {
        limits.admit(HOME, "anna").accept(Outcome.RIGHT);
        guess(STRANGER, "anna", 3);
        assertEquals("password.name", refuse(STRANGER, "anna").limit());
        guess(HOME, "anna", 3);
        assertEquals("password.name", refuse(HOME, "anna").limit());
    }
}
