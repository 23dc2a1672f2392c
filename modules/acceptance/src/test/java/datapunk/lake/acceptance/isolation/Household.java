package datapunk.lake.acceptance.isolation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.PendingWork;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.FreePorts;
import datapunk.lake.testkit.ScriptedModel;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestServers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.opentest4j.TestAbortedException;

/** A lake with two members who have data of every kind, an administrator who has none, and a receiver of webhooks. */
final class Household implements AutoCloseable {
    private static final String ANNA =
            "word=Xanthippe year=2016 steps=4321 day=05 tileX=268 tileY=166 indexed=26 zone=Europe/Lisbon town=Bremen lat=53.0793 lon=8.8017"
                    + " awayTown=Lisbon awayCountry=Portugal awayLat=38.7213 awayLon=-9.1393 lastTopic=appointments";
    private static final String BEN =
            "word=Quasimodo year=2017 steps=5678 day=06 tileX=263 tileY=168 indexed=28 zone=Europe/Helsinki town=Utrecht lat=52.0913 lon=5.1219"
                    + " awayTown=Helsinki awayCountry=Finland awayLat=60.1713 awayLon=24.9417 lastTopic=tasks";

    private static final String ADMINISTRATOR = "word=Wenceslas town=Vienna lat=48.2083 lon=16.3731 day=07"
            + " photoLink=none videoLink=none tabletJournal=2019-04-07";

    final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    final int mqttPort = FreePorts.one();

    /** The bodies that the receiver of webhooks has got. */
    final Queue<String> posted = new ConcurrentLinkedQueue<>();

    final Account administrator;
    final Account anna;
    final Account ben;
    final Storage storage;
    final Path data;
    final Optional<String> redisUrl = findRedis();
    private final HttpServer receiver;
    private final ScriptedModel model = new ScriptedModel();
    private final LakeUnderTest lake;

    Household(Path folder) throws IOException, SQLException {
        this(folder, Optional.empty());
    }

    /** One in which only Anna has data, and her items have this word instead of her own. */
    static Household ofAnna(Path folder, String mark) throws IOException, SQLException {
        return new Household(folder, Optional.of(mark));
    }

    private Household(Path folder, Optional<String> mark) throws IOException, SQLException {
        data = folder.resolve("data");
        // The lake generates its sample archive only if there is none, and that would take seconds.
        Files.write(
                Files.createDirectories(data.resolve("sample")).resolve("eleven-years.zip"),
                Life.zip(Map.of("History.json", Life.pageVisit("2019-03-09"))));
        receiver = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0, "/", exchange -> {
            try (exchange) {
                posted.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
                String reply = exchange.getRequestURI().getPath().endsWith("/devicecode")
                        ? "{\"device_code\":\"a\",\"user_code\":\"b\",\"verification_uri\":\"http://127.0.0.1/\"}"
                        : "BEGIN:VCALENDAR\r\nVERSION:2.0\r\nEND:VCALENDAR\r\n";
                exchange.sendResponseHeaders(200, reply.length());
                exchange.getResponseBody().write(reply.getBytes(UTF_8));
            }
        });
        receiver.start();
        lake = LakeUnderTest.withSettings(LakeUnderTest.newDatabase(), data, settings());
        storage = new Storage(lake.database(), data);
        administrator = account(1, lake.token(), ADMINISTRATOR);
        anna = member(2, ANNA);
        ben = member(3, BEN);
        Belongings.addCredentials(administrator);
        model.answerWith(request -> request.contains("tool_call_id")
                ? ScriptedModel.text("See [r1].")
                : ScriptedModel.toolCall("search", "{\"query\":\"ramen\",\"kinds\":[\"mail\"]}"));
        administrator.own("PUT /api/ask/model", "{'url':'{modelUrl}','model':'m'}");
        List<Account> owners = mark.isPresent() ? List.of(anna) : members();
        for (Account member : owners) {
            member.put("mark", mark.orElse(member.get("word")));
            new Belongings(member, lake.database())
                    .add(folder, Files.readString(data.resolve("place")).strip());
        }
        // Only one member has them, because they prevent the removal of a kind of data.
        if (mark.isEmpty()) {
            new Belongings(anna, lake.database()).addPausedImports();
        }
        for (Account member : owners) {
            settle(member);
            Belongings.findIds(member);
        }
    }

    private Map<String, String> settings() {
        var settings = new HashMap<String, String>();
        settings.put("LAKE_MQTT_PORT", Integer.toString(mqttPort));
        settings.put("LAKE_MQTT_OUT", "lake");
        // Slow to refill, so that its keys stay in Redis.
        settings.put("LAKE_LIMIT_KEY", "1000/24h");
        // Every receiver gets an invalid key, and must refuse it for that reason.
        settings.put("LAKE_LIMIT_WRONG", "1000/1m");
        settings.put("LAKE_TRACES_SLOW_MILLIS", "1");
        redisUrl.ifPresent(url -> settings.put("LAKE_REDIS_URL", url));
        return settings;
    }

    /** Without Redis, the cache in memory is still tested. */
    private static Optional<String> findRedis() {
        try {
            return Optional.of(TestServers.redisUrl());
        } catch (TestAbortedException e) {
            return Optional.empty();
        }
    }

    TestDatabase database() {
        return lake.database();
    }

    private Account account(int number, String token, String values) {
        var account = new Account(number, http, lake.url(), token);
        account.put("receiver", "http://127.0.0.1:" + receiver.getAddress().getPort());
        account.put("modelUrl", model.url());
        for (String pair : values.split(" ", -1)) {
            account.put(pair.substring(0, pair.indexOf('=')), pair.substring(pair.indexOf('=') + 1));
        }
        return account;
    }

    private Account member(int number, String values) {
        String token = UUID.randomUUID().toString();
        lake.database()
                .execute("insert into account (shard_key, name, token_hash) values (%d, 'Member %<d', '%s')"
                        .formatted(number, new Sha256().add(token).hex()));
        return account(number, token, values);
    }

    List<Account> members() {
        return List.of(anna, ben);
    }

    /** The other member and the administrator. */
    List<Account> othersThan(Account member) {
        return List.of(member.equals(anna) ? ben : anna, administrator);
    }

    /** Sends a request, and fails if the server fails or reveals a secret of a member other than the sender. */
    Reply send(Account sender, Request request) {
        Reply reply = sender.send(request);
        assertTrue(reply.status() < 500, reply::toString);
        assertNoSecrets(sender, reply.text(), reply);
        return reply;
    }

    /** Fails if a text has a secret of a member other than its reader. */
    void assertNoSecrets(Account reader, String text, Object where) {
        for (Account member : members()) {
            if (!member.equals(reader)) {
                member.assertAbsentFrom(text, where);
            }
        }
    }

    /**
     * Waits until no background work is left for an account, so that only a request can change what it has stored.
     *
     * @return its checksums
     */
    Map<String, String> settle(Account account) {
        return Await.valueWithBackoff("the background work of " + account + " is done", () -> {
            // Listing the audit log writes the entries that are waiting.
            account.own("GET /api/audit?limit=1");
            if (!workOf(account).findPending().isEmpty()) {
                return Optional.empty();
            }
            Map<String, String> checksums = storage.checksums(account);
            boolean settled = workOf(account).findPending().isEmpty()
                    && storage.changedSince(checksums, account).isEmpty();
            return settled ? Optional.of(checksums) : Optional.empty();
        });
    }

    PendingWork workOf(Account account) {
        return new PendingWork(
                database(), account.number, path -> account.own("GET " + path).json());
    }

    @Override
    public void close() throws SQLException {
        http.shutdownNow();
        storage.close();
        lake.close();
        receiver.stop(0);
        model.close();
    }
}
