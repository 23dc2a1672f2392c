package datapunk.lake.acceptance.isolation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.isolation.Case.Read;
import datapunk.lake.acceptance.isolation.Case.Scope;
import datapunk.lake.acceptance.isolation.Case.Write;
import datapunk.lake.testkit.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Sends every read and write of a member who is fenced, with a point that could not be compacted any more. */
record FenceCheck(Household household, Account member, Consumer<Read> checkRead) {
    private static final Set<Scope> OF_MEMBERS = Set.of(Scope.OWN, Scope.BY_ID, Scope.BY_ID_OR_IGNORED);

    void run() {
        household.settle(member);
        // Makes the reads that follow want to write. The fence then comes in the transaction of the next point.
        household.database().execute("""
            update session set used = now() - interval '2 hours' where shard_key = %1$d;
            update api_key set last_used = null where shard_key = %1$d;
            update share_link set last_used = null where shard_key = %1$d;
            delete from thumbnail where shard_key = %1$d;
            create function fence_now() returns trigger language plpgsql as
                'begin update account set fence = ''leaving'' where shard_key = %1$d; return null; end';
            create trigger fence_now after insert on tail for each row
                when (new.shard_key = %1$d) execute function fence_now()
            """.formatted(member.number));
        sendPoint(member).succeeded();
        household.database().execute("drop function fence_now cascade");
        Map<String, String> before = household.storage.checksums(member);
        Set<String> originals = listOriginals();
        try {
            Case.of(Read.class).forEach(checkRead);
            member.own("POST /api/export/link");
            assertTrue(member.own("GET /api/summary").header("Lake-Stale-Since").isPresent());
            assertTrue(
                    member.own("GET /api/geofences").header("Lake-Stale-Since").isPresent());
            assertEquals(List.of(), findWritesNotRefused());
            try (var mqtt = new MqttCheck(household)) {
                mqtt.assertNotAcknowledged(member);
            }
            Account other = household.othersThan(member).getFirst();
            sendPoint(other).succeeded();
            household.settle(other);
            Set<String> changed = household.storage.changedSince(before, member);
            changed.remove(Storage.FILES); // an unfinished upload was verified
            assertEquals(Set.of(), changed);
            assertEquals(originals, listOriginals());
        } finally {
            household
                    .database()
                    .execute(
                            "set local lake.fence = off; update account set fence = null, epoch = epoch + 1 where shard_key = "
                                    + member.number);
        }
        Await.until("the point is compacted and the thumbnails are made without a request", () -> {
            Set<String> changed = household.storage.changedSince(before, member);
            return changed.containsAll(Set.of("block", "tail", "thumbnail"));
        });
        assertFalse(member.own("GET /api/summary").header("Lake-Stale-Since").isPresent());
    }

    private Set<String> listOriginals() {
        return Set.of(Objects.requireNonNull(
                household.data.resolve("uploads/" + member.number).toFile().list()));
    }

    private static Reply sendPoint(Account sender) {
        return sender.send(
                Request.of("POST /in", Belongings.LOCATION).using("phoneKey").about(sender));
    }

    /** An unfinished upload is only a file, so it goes on until its import is refused. */
    private List<String> findWritesNotRefused() {
        var found = new ArrayList<String>();
        Case.of(Write.class)
                .filter(write -> OF_MEMBERS.contains(write.scope()))
                .filter(write -> !write.table().isEmpty() && !write.table().equals(Storage.FILES))
                .forEach(write -> {
                    Reply reply = member.send(write.request().about(member));
                    if (reply.status() != 503
                            || !reply.body().contains("account-moving")
                            || !reply.header("Retry-After").equals(Optional.of("2"))) {
                        found.add(reply.toString());
                    }
                });
        return found;
    }
}
