package datapunk.lake.acceptance.mail;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.acceptance.support.ApiAccount;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.bus.store.PersonId;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The conversations of a person equal those that the messages themselves give, after any mix of changes. */
class ChatParticipantsIT {
    private static final int STEPS = 18;

    private static final List<String> ADDRESSES = List.of(
            "+491715550101", "+49 171 555-0101", "491715550101", "(0171) 5550102", "+٤٩١٧١٥٥٥٠١٠٣", "Ida@Example.org");

    private static final List<String> NAMES = List.of("Ada", "Zoë Müller", "李雷", "+49 171 5550101");

    private static final List<String> PEOPLE = List.of(
            "+491715550101",
            "491715550101",
            "01715550102",
            "+491715550103",
            "ida@example.org",
            "whatsapp:Ada",
            "whatsapp:Zoë Müller",
            "whatsapp:李雷");

    private static final String STORED = "select participant, conversation from conversation_participant";

    private static final String COMPUTED = """
            select unnest(conversation_participants(feed, people, attributes)), parent
            from (select distinct on (parent) * from current_item where parent is not null order by parent, t desc) i
            join stream s on s.id = i.stream
            """;

    private final Random random = new Random(7);
    private final List<String> imports = new ArrayList<>();
    private final List<String> hidden = new ArrayList<>();
    private final Set<String> found = new HashSet<>();
    private int minutes;
    private Path folder;
    private LakeUnderTest lake;
    private LakeHttp http;

    @BeforeEach
    void start(@TempDir Path temporary) {
        folder = temporary;
        lake = LakeUnderTest.fresh(folder.resolve("data"));
        http = new LakeHttp(lake);
    }

    @AfterEach
    void stop() {
        lake.close();
    }

    @Test
    void theyFollowImportsUndoHidingRestoringDeletionAndRereading() throws IOException {
        List<Integer> changes = new ArrayList<>(
                IntStream.range(0, STEPS).map(i -> i % 6).boxed().toList());
        Collections.shuffle(changes, random);
        load();
        load();
        for (int change : changes) {
            switch (change) {
                case 0 -> load();
                case 1 -> hidden.add(change("hide", chooseItem()));
                case 2 -> change("delete", chooseItem());
                case 3 -> restore();
                case 4 -> reread();
                default -> {
                    load();
                    hidden.forEach(id -> change("restore", id));
                    hidden.clear();
                    lake.client.undo(imports.removeFirst());
                }
            }
            compare();
        }
        assertEquals(Set.copyOf(PEOPLE), found);
    }

    private <T> T choose(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    /** No two messages have the same time, so each conversation has one last message. */
    private Instant inventTime() {
        return Instant.parse("2021-01-13T00:00:00Z")
                .plus(Duration.ofDays(random.nextInt(15)))
                .plusSeconds(60L * ++minutes);
    }

    /** Imports text messages and a group. Those that the user has sent name the other side only as an address. */
    private void load() throws IOException {
        var texts = new StringBuilder("<smses count=\"6\">");
        var group = new TreeMap<Instant, String>();
        for (int i = 0; i < 6; i++) {
            texts.append("<sms address=\"%s\" date=\"%d\" type=\"%d\" body=\"Text %d\" />"
                    .formatted(choose(ADDRESSES), inventTime().toEpochMilli(), 1 + random.nextInt(2), minutes));
            group.put(inventTime(), choose(NAMES) + ": Line " + minutes + "\n");
        }
        var lines = new StringBuilder();
        var clock =
                DateTimeFormatter.ofPattern("dd/MM/yyyy, HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);
        group.forEach((time, line) -> lines.append(clock.format(time) + " - " + line));
        Path export = Files.createTempDirectory(folder, "export");
        imports.add(lake.load(
                        Files.writeString(export.resolve("sms.xml"), texts + "</smses>"),
                        Files.writeString(export.resolve("WhatsApp Chat with " + choose(NAMES) + ".txt"), lines))
                .getString("id"));
    }

    /** Chooses a conversation or its last message, which decides who its participants are. */
    private String chooseItem() {
        JsonArray all = http.json("/api/chats?limit=200").getJsonArray("conversations");
        JsonObject chat = all.getJsonObject(random.nextInt(all.size()));
        return (random.nextInt(3) == 0 ? chat : chat.getJsonObject("last")).getString("id");
    }

    private String change(String action, String id) {
        post("/api/items/" + action, JsonObject.of("ids", List.of(id)));
        return id;
    }

    private void restore() {
        if (hidden.isEmpty()) {
            hidden.add(change("hide", chooseItem()));
            compare();
        }
        change("restore", hidden.removeLast());
    }

    private void reread() {
        hidden.forEach(id -> change("restore", id));
        hidden.clear();
        String id = post("/api/imports/" + choose(imports) + "/reread?zone=Asia/Tokyo", new JsonObject())
                .getString("id");
        Await.until(
                "the files were read again",
                () -> http.json("/api/imports/" + id).getString("status").equals("done"));
    }

    private JsonObject post(String path, JsonObject body) {
        var response = http.post(path, body);
        assertEquals(2, response.statusCode() / 100, response::body);
        return new JsonObject(response.body());
    }

    private void compare() {
        Await.until(
                "the conversations are current",
                () -> lake.database()
                        .queryText("select bool_and(conversations_current(shard_key)) from account")
                        .equals("t"));
        assertEquals(
                "null",
                lake.database()
                        .queryText("select json_agg(d) from ((%1$s except %2$s) union all (%2$s except %1$s)) d"
                                .formatted(STORED, COMPUTED)));
        List<JsonObject> messages = new JsonArray(lake.database().queryText("""
                        select json_agg(attributes || jsonb_build_object('chat', parent, 'people', people, 'service', feed)
                                        order by t desc)
                        from item i join stream s on s.id = i.stream where parent is not null
                        """))
                .stream().map(JsonObject.class::cast).toList();
        for (String person : PEOPLE) {
            String id = URLEncoder.encode(person, StandardCharsets.UTF_8);
            var response = http.send(lake.request("/api/people/" + id.replace("+", "%20") + "/aliases"));
            if (response.statusCode() != 404) {
                List<String> expected =
                        listChats(messages, ApiAccount.list(new JsonObject(response.body()), "aliases", "id"));
                assertEquals(
                        expected,
                        ApiAccount.list(http.json("/api/chats?limit=200&person=" + id), "conversations", "id"),
                        person);
                expected.forEach(_ -> found.add(person));
            }
        }
    }

    /** Applies the rules to every message, the latest first. */
    private static List<String> listChats(List<JsonObject> messages, List<String> aliases) {
        Map<String, Boolean> chats = new LinkedHashMap<>();
        for (JsonObject message : messages) {
            boolean isLast = !chats.containsKey(message.getString("chat"));
            List<String> addresses = parse(Stream.concat(
                    Stream.ofNullable(message.getValue("senderAddress")),
                    isLast ? message.getJsonArray("addresses", JsonArray.of()).stream() : Stream.empty()));
            boolean hasOnlyName = !message.containsKey("senderAddress") && !message.containsKey("addresses");
            Stream<Object> names = Stream.concat(
                    Stream.ofNullable(hasOnlyName ? message.getValue("sender") : null),
                    isLast && addresses.isEmpty() ? message.getJsonArray("people").stream() : Stream.empty());
            chats.merge(
                    message.getString("chat"),
                    Stream.concat(addresses.stream(), names.map(name -> message.getString("service") + ":" + name))
                            .anyMatch(aliases::contains),
                    Boolean::logicalOr);
        }
        return chats.keySet().stream().filter(chats::get).toList();
    }

    private static List<String> parse(Stream<Object> addresses) {
        return addresses
                .flatMap(one -> PersonId.parseAddress((String) one).stream())
                .map(PersonId::text)
                .toList();
    }
}
