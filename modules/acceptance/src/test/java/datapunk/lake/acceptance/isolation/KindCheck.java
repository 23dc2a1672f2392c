package datapunk.lake.acceptance.isolation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import datapunk.lake.acceptance.isolation.Case.Read;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.model.kind.KindGroup;
import io.vertx.core.json.JsonArray;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Asks everything with a key for some kinds, imports records of all other kinds for the same days, and expects the same responses. */
record KindCheck(Household household, Account member) {
    /** Each kind is in three of the keys, and no two kinds in the same three. So for any two, some key has only the first. */
    static final int ROUNDS = 6;

    /** Requests whose responses have scores, counts or periods. A cursor has the score of its result. */
    private static final String ROUTES = """
            /api/search?kind=places,mail,chats,photos,documents,money
            /api/search?q={word}+soup+walk+ticket+page&mode=words&limit=1
            /api/search?q={word}+dinner+bakery+post&limit=1
            /api/search?q=quasimodi
            /api/search?q=who+did+I+write+to+most
            /api/people?sort=recent
            /api/answers?operation=count&subject=days&by=year
            """;

    private static final String TOOLS = """
            get_statistics {'periods':true}
            get_day {'date':'{newYear}-04-01','days':31}
            search {'query':'{word} ticket','limit':1}
            """;

    /** Lists the kinds of one round's key. */
    static List<String> listKinds(int round) {
        int[] rounds = IntStream.range(0, 1 << ROUNDS)
                .filter(mask -> Integer.bitCount(mask) == ROUNDS / 2)
                .toArray();
        // The step spreads the kinds evenly over the rounds.
        KindGroup[] kinds = KindGroup.values();
        return IntStream.range(0, kinds.length)
                .filter(index -> (rounds[index * 3 % rounds.length] & (1 << round)) != 0)
                .mapToObj(index -> kinds[index].code())
                .toList();
    }

    void run(int round) throws IOException {
        List<String> kinds = listKinds(round);
        String key = "{'name':'Round " + round + "','kinds':" + new JsonArray(kinds) + "}";
        member.put("narrowKey", member.own("POST /api/keys", key).at("/key"));
        member.put("newYear", 2001 + round);
        byte[] archive = createArchive(round);
        String[] others = Stream.of(KindGroup.values())
                .map(KindGroup::code)
                .filter(kind -> !kinds.contains(kind))
                .toArray(String[]::new);
        Belongings.load(member, round + ".zip", archive, others);
        household.settle(member);
        Map<Request, String> before = askEverything();
        String all = member.own("GET /api/search?q={word}").body();

        Belongings.load(member, round + ".zip", archive, kinds.toArray(String[]::new));
        household.settle(member);

        assertNotEquals(all, member.own("GET /api/search?q={word}").body());
        Map<Request, String> after = askEverything();
        assertAll(before.keySet().stream()
                .map(request -> () -> assertEquals(before.get(request), after.get(request), request::toString)));
    }

    /** The records are in a new year and a new country, and share some words with the earlier ones. */
    private byte[] createArchive(int round) throws IOException {
        var author = new Account(member.number, household.http, "", "");
        Stream.of("word", "steps", "awayLat", "awayLon", "lastTopic")
                .forEach(name -> author.put(name, member.get(name)));
        author.put("mark", member.get("word") + " Quasimoda" + round);
        author.put("year", 1991 + round);
        author.put("lat", 7.1234 + 3 * round);
        author.put("lon", 5.4321 + 6 * round);
        // Its time has no zone, so the timeline would shift it.
        byte[] chat = author.fill("13/04/" + (2001 + round) + ", 09:15 - Holm: Tea with {mark}\n")
                .getBytes(UTF_8);
        return Life.zip(Map.of("life.zip", Life.archive(author, 2001 + round), "WhatsApp Chat with Holm.txt", chat));
    }

    private Map<Request, String> askEverything() {
        Stream<Request> cases = Case.of(Read.class)
                .map(Read::request)
                .filter(request -> Operation.of(request).access().equals("key"));
        Stream<Request> tools =
                TOOLS.lines().map(line -> line.split(" ", 2)).map(call -> ToolCases.call(call[0], call[1]));
        Stream<Request> routes = ROUTES.lines().map(path -> Request.of("GET " + path));
        Map<Request, String> responses = new LinkedHashMap<>();
        Stream.of(cases, tools, routes, Stream.of(Subject.values()).map(SubjectCheck::ask))
                .flatMap(requests -> requests)
                .map(request -> request.using("narrowKey").about(member))
                .forEach(request ->
                        responses.put(request, household.send(member, request).body()));
        return responses;
    }
}
