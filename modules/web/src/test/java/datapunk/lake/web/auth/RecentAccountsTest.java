package datapunk.lake.web.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.store.StoreApi.Account;
import datapunk.lake.model.Owner;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RecentAccountsTest {
    private final AtomicLong now = new AtomicLong();
    private final InstantSource clock = () -> Instant.ofEpochMilli(now.get());
    private final AtomicLong changes = new AtomicLong();
    private final RecentAccounts recent = new RecentAccounts(clock, changes::get);
    private final Account anna = new Account(new Owner(7), "anna");

    @Test
    void anAccountIsKeptForSomeSecondsAndAskedForBefore() {
        recent.add(recent.startLookup("hash"), anna);
        assertFalse(recent.isDue("hash"));
        now.set(2_000);
        assertTrue(recent.isDue("hash"));
        assertFalse(recent.isDue("hash"), "one look-up is enough");
        now.set(3_999);
        assertEquals(Optional.of(anna), recent.of("hash"));
        now.set(4_000);
        assertEquals(Optional.empty(), recent.of("hash"));
    }

    @Test
    void aChangeOfCredentialsAlsoVoidsALookupThatIsUnderWay() {
        recent.add(recent.startLookup("hash"), anna);
        RecentAccounts.Lookup underWay = recent.startLookup("hash");
        changes.incrementAndGet();
        recent.add(underWay, anna);
        assertEquals(Optional.empty(), recent.of("hash"));
        assertEquals(Optional.empty(), recent.ofWhileAway("hash"));
    }

    @Test
    void theOldestAccountIsRemovedWhenFull() {
        for (int i = 0; i <= 256; i++) {
            recent.add(recent.startLookup("hash" + i), anna);
        }
        assertEquals(Optional.empty(), recent.of("hash0"));
        assertEquals(Optional.of(anna), recent.of("hash1"));
        assertEquals(Optional.of(anna), recent.of("hash256"));
    }

    @Test
    void aClockThatIsSetBackKeepsNoEndedSessionAlive() {
        now.set(3_600_000);
        recent.add(recent.startLookup("hash"), anna);
        now.set(0);
        assertEquals(Optional.empty(), recent.of("hash"));
        assertFalse(recent.remembers("hash"));
    }
}
