package datapunk.lake.acceptance.isolation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.acceptance.isolation.Case.Scope;
import datapunk.lake.acceptance.isolation.Case.Write;
import datapunk.lake.testkit.Await;
import java.util.Map;
import java.util.Set;

/** Sends writes while one member, the witness, does nothing. Its rows and files must stay as they are. */
final class WriteCheck {
    private final Household household;
    private final Account witness;
    private Map<String, String> checksums;

    /** Waits until the witness has no background work left. */
    WriteCheck(Household household, Account witness) {
        this.household = household;
        this.witness = witness;
        this.checksums = household.settle(witness);
    }

    /** Sends a write. Any ID in it is the holder's. */
    void send(Account sender, Write write, Account holder) {
        boolean isOwn = write.scope() == Scope.OWN || write.scope() == Scope.ADMINISTRATOR;
        Request request = write.request().about(isOwn ? sender : holder);
        boolean isAdministrator = sender.equals(household.administrator);
        boolean succeeds = switch (write.scope()) {
            case BY_ID, BY_ID_OR_IGNORED -> sender.equals(holder);
            case FORBIDDEN -> false;
            case OWN -> !isAdministrator;
            case ADMINISTRATOR -> isAdministrator;
        };
        try {
            if (succeeds) {
                sendWithEffect(sender, request, write.table());
            } else {
                Reply reply = household.send(sender, request);
                if (write.scope() != Scope.OWN && write.scope() != Scope.BY_ID_OR_IGNORED) {
                    assertEquals(4, reply.status() / 100, reply::toString);
                }
            }
        } finally {
            assertUnchanged(request.line() + " of " + sender);
        }
    }

    private void sendWithEffect(Account sender, Request request, String table) {
        Storage storage = household.storage;
        // Some writes are refused while an import runs.
        Await.until(
                "the imports have ended",
                () -> !household.workOf(sender).readBacklog().contains("imports"));
        Map<String, String> before = storage.checksums(sender);
        SessionSources.assertListedIfUsed(
                household.database(),
                request,
                () -> household.send(sender, request).succeeded());
        if (!table.isEmpty()) {
            Await.until(request.line() + " has changed " + table, () -> {
                // A query starts the compaction of live data.
                sender.own("GET /api/sources");
                return storage.changedSince(before, sender).contains(table);
            });
        }
    }

    /** Fails if the witness has changed. The next call reports only later changes. */
    void assertUnchanged(String cause) {
        Set<String> changed = household.storage.changedSince(checksums, witness);
        if (!changed.isEmpty()) {
            checksums = household.storage.checksums(witness);
        }
        assertEquals(Set.of(), changed, () -> cause + " has changed these tables of " + witness);
    }
}
