package datapunk.lake.store.account;

import static datapunk.lake.store.query.KnownLake.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.SessionApi.CreateCode;
import datapunk.lake.bus.store.SessionApi.CreateHandover;
import datapunk.lake.bus.store.SessionApi.EndSessions;
import datapunk.lake.bus.store.SessionApi.ListSessions;
import datapunk.lake.bus.store.SessionApi.OpenSession;
import datapunk.lake.bus.store.SessionApi.Session;
import datapunk.lake.bus.store.StoreApi.Account;
import datapunk.lake.bus.store.StoreApi.CreateAccount;
import datapunk.lake.bus.store.StoreApi.FindAccount;
import datapunk.lake.bus.store.StoreApi.RenewToken;
import datapunk.lake.store.query.KnownLake;
import io.vertx.core.Future;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integrity")
class BrowserSessionsIT {
    private static final Duration SHORT = Duration.ofMinutes(15);
    private static KnownLake lake;
    private static Accounts accounts;
    private static BrowserSessions sessions;

    @BeforeAll
    static void start() throws SQLException {
        lake = new KnownLake();
        accounts = new Accounts(lake.pool, lake.writes);
        sessions = new BrowserSessions(lake.pool, lake.writes);
    }

    @AfterAll
    static void close() {
        lake.close();
    }

    private static Account account(String name) {
        return await(accounts.create(new CreateAccount(name, "token-" + name)));
    }

    private static void open(String key, String secret) {
        await(sessions.open(new OpenSession(key, secret, "Firefox on Linux", "offered-" + secret)));
    }

    private static boolean works(String secret) {
        try {
            await(accounts.find(new FindAccount(secret)));
            return true;
        } catch (FaultException e) {
            assertEquals("token-unknown", e.fault().code());
            return false;
        }
    }

    private static List<Session> list(Account account, String secret) {
        return await(sessions.list(new ListSessions(account.owner(), secret))).sessions();
    }

    private static void execute(String sql) {
        await(lake.pool.query(sql).execute());
    }

    @Test
    void aTokenOpensSessionsThatAreListedAndEndedOneByOneOrAllAtOnce() {
        Account anna = account("anna");
        account("bob");
        open("token-anna", "a1");
        open("token-anna", "a2");
        open("token-anna", "a3");
        open("token-bob", "b1");
        assertEquals(anna, await(accounts.find(new FindAccount("a1"))));
        List<Session> all = list(anna, "a2");
        assertEquals(3, all.size());
        assertEquals("Firefox on Linux", all.getFirst().browser());
        assertEquals(1, all.stream().filter(Session::current).count());
        var current = all.stream().filter(Session::current).findFirst().orElseThrow();
        await(sessions.end(new EndSessions(anna.owner(), Optional.of(current.id()), Optional.empty())));
        assertFalse(works("a2"));
        await(sessions.end(new EndSessions(anna.owner(), Optional.empty(), Optional.of("a1"))));
        assertFalse(works("a1"));
        assertTrue(works("a3"));
        await(sessions.end(new EndSessions(anna.owner(), Optional.empty(), Optional.empty())));
        assertFalse(works("a3"));
        assertTrue(works("b1"), "the sessions of others go on");
        assertTrue(works("token-anna"));
    }

    @Test
    void aCodeOpensOneSessionAlsoWhenManyShowItAtOnce() {
        Account cora = account("cora");
        await(sessions.createCode(new CreateCode(cora.owner(), "code", SHORT)));
        long opened = IntStream.range(0, 8)
                .mapToObj(i -> sessions.open(new OpenSession("code", "c" + i, "Chrome", "offered-" + i)))
                .toList()
                .stream()
                .filter(BrowserSessionsIT::succeeds)
                .count();
        assertEquals(1, opened);
        assertEquals(1, list(cora, "").size());
    }

    @Test
    void aHandoverReplacesTheSecretOfItsSessionAndEndsWithIt() {
        Account hugo = account("hugo");
        open("token-hugo", "h1");
        handOver(hugo, "h1", "handover");
        assertFalse(await(sessions.open(new OpenSession("handover", "h2", "Chrome", "offered")))
                .tokenIssued());
        assertFalse(works("h1"));
        assertTrue(works("h2"));
        assertEquals(1, list(hugo, "").size());
        assertThrows(FaultException.class, () -> open("handover", "h3"));
        assertThrows(FaultException.class, () -> handOver(hugo, "token-hugo", "by-token"));

        handOver(hugo, "h2", "late");
        await(sessions.end(new EndSessions(hugo.owner(), Optional.empty(), Optional.of("h2"))));
        assertThrows(FaultException.class, () -> open("late", "h4"));
        assertEquals(List.of(), list(hugo, ""));
    }

    private void handOver(Account account, String secretHash, String codeHash) {
        await(sessions.createHandover(
                new CreateHandover(secretHash, new CreateCode(account.owner(), codeHash, SHORT))));
    }

    private static boolean succeeds(Future<?> future) {
        try {
            await(future);
            return true;
        } catch (FaultException e) {
            return false;
        }
    }

    @Test
    void anExpiredCodeAndAnUnusedSessionOpenNothing() {
        Account dora = account("dora");
        await(sessions.createCode(new CreateCode(dora.owner(), "old-code", SHORT)));
        execute("update sign_in_code set expires = now() - interval '1 second' where code_hash = 'old-code'");
        assertThrows(FaultException.class, () -> open("old-code", "d1"));
        assertThrows(FaultException.class, () -> open("no-code", "d1"));
        open("token-dora", "d2");
        execute("update session set used = now() - interval '91 days' where secret_hash = 'd2'");
        assertFalse(works("d2"));
        assertEquals(List.of(), list(dora, "d2"));
    }

    @Test
    void theLastUseIsNotedOnceAnHour() {
        Account emil = account("emil");
        open("token-emil", "e1");
        execute("update session set used = now() - interval '2 hours' where secret_hash = 'e1'");
        Instant before = list(emil, "e1").getFirst().used();
        assertTrue(works("e1"));
        while (list(emil, "e1").getFirst().used().equals(before)) {
            Thread.onSpinWait();
        }
        Instant noted = list(emil, "e1").getFirst().used();
        assertTrue(works("e1"));
        assertEquals(noted, list(emil, "e1").getFirst().used());
    }

    @Test
    void aNewTokenEndsAllSessionsAndCodes() {
        Account fred = account("fred");
        open("token-fred", "f1");
        await(sessions.createCode(new CreateCode(fred.owner(), "code-of-fred", SHORT)));
        await(accounts.renew(new RenewToken(fred.owner(), "token-new")));
        assertFalse(works("f1"));
        assertThrows(FaultException.class, () -> open("code-of-fred", "f2"));
        assertTrue(works("token-new"));
    }
}
