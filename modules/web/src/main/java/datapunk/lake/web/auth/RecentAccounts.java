package datapunk.lake.web.auth;

import datapunk.lake.bus.store.StoreApi.Account;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A bounded cache of accounts by the hash of a token or session secret. Each is valid for some seconds, so that a session
 * which another process has ended is soon refused, and for longer while the database is away. A change of credentials in
 * this process empties it. Not thread-safe.
 */
final class RecentAccounts {
    private static final int MAX_ACCOUNTS = 256;
    private static final Duration VALIDITY = Duration.ofSeconds(4);
    /** Longer than a lookup may take, so that requests do not wait for a database that does not respond. */
    private static final Duration EXTENSION_WHILE_AWAY = Duration.ofSeconds(10);

    private static final Duration VALIDITY_WHILE_AWAY = Duration.ofMinutes(10);
    private static final Duration ASKED_AGAIN = Duration.ofSeconds(2);
    private final InstantSource clock;
    private final Map<String, Found> found = new LinkedHashMap<>();
    private final LongSupplier changes;
    private long changesSeen;

    RecentAccounts(InstantSource clock, LongSupplier changes) {
        this.clock = clock;
        this.changes = changes;
    }

    /** A question to the database, whose answer is as old as the question. */
    record Lookup(String secretHash, long at, long changes) {}

    /** @param at when the database named the account @param until valid before @param next when to ask again */
    private record Found(Account account, long at, long until, long next) {
        /** Whether it is not yet that time. After the clock was set back, nobody knows how long ago this was found. */
        boolean isBefore(long end, long now) {
            return at <= now && now < end;
        }
    }

    Optional<Account> of(String secretHash) {
        Found known = find(secretHash);
        return known == null || !known.isBefore(known.until, clock.millis())
                ? Optional.empty()
                : Optional.of(known.account);
    }

    /** Whether it is time to ask the database again; true for one caller every few seconds. */
    boolean isDue(String secretHash) {
        Found known = find(secretHash);
        long now = clock.millis();
        if (known == null || known.isBefore(known.next, now)) {
            return false;
        }
        found.put(secretHash, new Found(known.account, known.at, known.until, now + ASKED_AGAIN.toMillis()));
        return true;
    }

    /** Whether {@link #ofWhileAway} would find an account. */
    boolean remembers(String secretHash) {
        Found known = find(secretHash);
        return known != null && known.isBefore(known.at + VALIDITY_WHILE_AWAY.toMillis(), clock.millis());
    }

    /** The account while the database is away; if it was found recently, it is valid for some seconds more. */
    Optional<Account> ofWhileAway(String secretHash) {
        Found known = find(secretHash);
        if (known == null || !remembers(secretHash)) {
            return Optional.empty();
        }
        long now = clock.millis();
        found.put(
                secretHash,
                new Found(
                        known.account, known.at, now + EXTENSION_WHILE_AWAY.toMillis(), now + ASKED_AGAIN.toMillis()));
        return Optional.of(known.account);
    }

    Lookup startLookup(String secretHash) {
        return new Lookup(secretHash, clock.millis(), changes.getAsLong());
    }

    /** Keeps the result of a lookup, unless credentials have changed since it began. */
    void add(Lookup lookup, Account account) {
        forgetIfChanged();
        if (lookup.changes != changesSeen) {
            return;
        }
        found.remove(lookup.secretHash);
        if (found.size() >= MAX_ACCOUNTS) {
            found.remove(found.keySet().iterator().next());
        }
        long at = lookup.at;
        found.put(lookup.secretHash, new Found(account, at, at + VALIDITY.toMillis(), at + ASKED_AGAIN.toMillis()));
    }

    private @Nullable Found find(String secretHash) {
        forgetIfChanged();
        return found.get(secretHash);
    }

    private void forgetIfChanged() {
        long current = changes.getAsLong();
        if (current != changesSeen) {
            found.clear();
            changesSeen = current;
        }
    }

    void removeAll(Owner owner) {
        found.values().removeIf(known -> known.account.owner().equals(owner));
    }

    void remove(String secretHash) {
        found.remove(secretHash);
    }
}
