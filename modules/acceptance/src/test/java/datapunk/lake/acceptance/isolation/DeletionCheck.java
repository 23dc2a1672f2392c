package datapunk.lake.acceptance.isolation;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestDatabase;
import io.vertx.core.Vertx;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Deletes a member who has data of every kind, and searches the tables, the data folder and Redis for what is left. */
record DeletionCheck(Household household, Account member) {
    private static final String TABLES = """
            select string_agg(relname, ' ') from pg_class
            where relkind = 'r' and relnamespace = current_schema()::regnamespace and relname <> 'spatial_ref_sys'
            """;

    private static final String STEPS = """
            <HealthData locale='en_GB'>
            <Record type='HKQuantityTypeIdentifierStepCount' sourceName='Watch of {word}' unit='count'
             startDate='2019-04-03 10:00:00 +0000' endDate='2019-04-03 10:50:00 +0000' value='{steps}'/>
            </HealthData>
            """;

    void run() {
        Account other = household.othersThan(member).getFirst();
        refill();
        household.settle(member);
        Map<String, String> before = household.settle(other);
        Set<String> present = findRemains();
        for (String expected : expectedBefore()) {
            assertTrue(present.stream().anyMatch(found -> found.startsWith(expected)), () -> expected + ": " + present);
        }

        String path = "/api/accounts/" + member.number;
        Reply counted = household.administrator.own("GET " + path + "/contents");
        for (String kind : List.of("points", "measurements", "items", "edits", "imports", "devices", "uploadedBytes")) {
            assertTrue(counted.json().getJsonObject("contents").getLong(kind) > 0, counted::toString);
        }
        household.administrator.own("POST " + path + "/delete", "{'name':'Member " + member.number + "'}");
        assertEquals(401, member.send(Request.of("GET /api/summary")).status());
        database().execute("update account set deleted = deleted - interval '10 seconds'");
        Await.until(
                "the account is no longer listed",
                () -> !household.administrator.own("GET /api/accounts").text().contains("deleting"));

        awaitNoRemains();
        assertEquals(Set.of(), household.storage.changedSince(before, other));
        assertTrue(other.own("GET /api/search?q=soup").text().contains(other.get("word")));
        assertTrue(other.own("GET /api/places").text().contains(other.get("town")));
    }

    /** The deletion was dated back, so background work that it would have waited for may be left to a later pass. */
    private void awaitNoRemains() {
        try {
            Await.until("nothing is left", () -> findRemains().isEmpty());
        } catch (AssertionError e) {
            throw new AssertionError("Left: " + findRemains(), e);
        }
    }

    private TestDatabase database() {
        return household.database();
    }

    /** Adds what earlier tests have removed, and what expires by itself. */
    private void refill() {
        Belongings.load(member, "export.xml", member.fill(STEPS).getBytes(UTF_8));
        member.own("GET /api/places");
        member.own("GET /api/search?q=soup");
        database().execute("""
                insert into alert values (gen_random_uuid(), 'consumer-lagging', '%d/search', '{}', now(), now(), '{}', 1)
                """.formatted(member.number));
    }

    /** The beginnings of remains that show that the search can find each sort. */
    private List<String> expectedBefore() {
        Stream<String> always = Stream.of(
                "rows in block",
                "rows in alert",
                "text in item",
                "text in locality",
                "file uploads/" + member.number + "/",
                "file uploads/account-" + member.number + "/",
                "file search/" + member.number + "/",
                "text in file uploads/");
        return Stream.concat(
                        always,
                        household.redisUrl.stream()
                                .flatMap(_ -> Stream.of("key lake:4:", "key lake:" + lakeId() + ":limit:")))
                .toList();
    }

    private Set<String> findRemains() {
        var found = new TreeSet<String>();
        household.storage.checksums(member).forEach((table, checksum) -> {
            if (!Set.of("account", Storage.FILES).contains(table) && !checksum.startsWith("0 rows")) {
                found.add("rows in " + table);
            }
        });
        if (exists("alert where subject like '" + member.number + "/%'")) {
            found.add("rows in alert");
        }
        String texts = member.fill("{word}|{town}|{awayTown}|Member {number}");
        for (String table : database().queryText(TABLES).split(" ", -1)) {
            if (exists(table + " whole where whole::text ~* '" + texts + "'")) {
                found.add("text in " + table);
            }
        }
        findFiles(household.data, found);
        found.addAll(findKeys());
        return found;
    }

    private boolean exists(String rows) {
        return database().queryText("select exists (select from " + rows + ")").equals("t");
    }

    private void findFiles(Path path, Set<String> found) {
        String name = household.data.relativize(path).toString();
        if (name.matches("\\w+/(account-)?" + member.number + "([/.].*)?")) {
            found.add("file " + name);
        }
        String[] children = path.toFile().list();
        if (children != null) {
            Stream.of(children).forEach(child -> findFiles(path.resolve(child), found));
        } else if (hasWord(path)) {
            found.add("text in file " + name);
        }
    }

    /** Empty files are not opened, because closing a lock file would release the lake's lock on it. */
    private boolean hasWord(Path file) {
        try {
            return Files.size(file) > 0
                    && new String(Files.readAllBytes(file), ISO_8859_1)
                            .toLowerCase(Locale.ROOT)
                            .contains(member.get("word").toLowerCase(Locale.ROOT));
        } catch (NoSuchFileException e) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String lakeId() {
        return database().queryText("select id from lake");
    }

    private List<String> findKeys() {
        if (household.redisUrl.isEmpty()) {
            return List.of();
        }
        Vertx vertx = Vertx.vertx();
        try {
            return Redis.createClient(vertx, household.redisUrl.get())
                    .send(io.vertx.redis.client.Request.cmd(Command.KEYS).arg("*" + lakeId() + "*"))
                    .await()
                    .stream()
                    .map(Object::toString)
                    .filter(key -> key.contains("." + member.number + "}") || key.contains(":" + member.number + "/"))
                    .map(key -> "key " + key)
                    .toList();
        } finally {
            vertx.close().await();
        }
    }
}
