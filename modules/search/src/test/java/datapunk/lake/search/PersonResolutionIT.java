package datapunk.lake.search;

import static datapunk.lake.search.PeopleExports.FROM_USER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.search.LinkedPerson.Alias;
import datapunk.lake.bus.search.PeopleApi;
import datapunk.lake.bus.search.PeopleApi.Order;
import datapunk.lake.bus.search.PersonHistory;
import datapunk.lake.bus.search.SearchHit;
import datapunk.lake.bus.search.SearchRequest.Filters;
import datapunk.lake.bus.store.Period;
import datapunk.lake.model.Owner;
import datapunk.lake.model.correction.Correction.LinkPerson;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.pg.Database;
import datapunk.lake.search.Exports.Visit;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.testkit.TestServers;
import datapunk.lake.testkit.TimeLimit;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which records are one person's, from the exports to the list, the history and search. */
@TimeLimit(seconds = 300)
class PersonResolutionIT {
    private static final String MAJA = "Maja Holm\nEMAIL:maja@example.org\nTEL:+49 170 1234567";
    private static SearchLake lake;
    private static PeopleExports files;

    @TempDir
    static Path folder;

    private final Owner owner = lake.newAccount();
    private Set<KindGroup> allowed = Set.of(KindGroup.values());

    @BeforeAll
    static void start() throws Exception {
        lake = new SearchLake(
                TestServers.copyLake("migrated", empty -> Schema.prepare(Database.at(empty.url()))), folder, false);
        files = new PeopleExports(new Exports(folder));
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    @Test
    void findsSixOfSixRecordsAndNoneOfANamesake() throws Exception {
        load(
                files.writeCards(MAJA),
                files.writeEmails(
                        "From: MAJA@example.org",
                        "From: Maja Holm <other@example.com>",
                        "From: maja@example.org\nX-Gmail-Labels: Spam"),
                files.writeAppointment(2016, "ATTENDEE:mailto:maja@example.org"),
                files.writeText("01701234567", false),
                files.writeWhatsApp("Maja Holm", "Maja Holm"),
                files.writeWhatsApp("Maja", "Maja"),
                files.writeMessenger("Maja Holm"),
                files.writePhoto("maja hölm 🌻"),
                files.exports()
                        .locations(List.of(
                                new Visit("2019-03-20T00:00", "2019-04-03T08:00", 12.5683, 55.6761),
                                new Visit("2019-04-04T00:00", "2019-04-07T02:00", 135.7681, 35.0116),
                                new Visit("2019-04-07T18:00", "2019-04-20T00:00", 12.5683, 55.6761))));
        PersonHistory maja = read("Maja Holm");
        assertEquals(6, maja.records());
        assertEquals(
                List.of(2015, 2016, 2017, 2018, 2019, 2020),
                maja.years().stream().map(PersonHistory.YearTotal::year).toList());
        assertEquals(Optional.of(Instant.parse("2015-06-01T10:00:00Z")), maja.first());
        assertEquals(Optional.of(Instant.parse("2020-06-01T10:00:00Z")), maja.last());
        assertEquals(List.of(new PersonHistory.PhotoPlace("Kyoto", "JP", 1)), maja.places());
        assertEquals(
                List.of("Kyoto"),
                maja.trips().stream().map(PersonHistory.PhotoTrip::title).toList());
        assertEquals(
                List.of("other@example.com NAME", "whatsapp:Maja FIRST_NAME"),
                describe(maja.person().suggestions()));
        String id = maja.person().id();
        assertEquals(Map.of("message", 1L, "event", 1L, "chat", 3L, "media", 1L), search("", id));
        assertEquals(
                Map.of("message", 1L, "event", 1L, "chat", 3L, "media", 1L, "contact", 1L),
                search("with Maja Holm", ""));
        assertEquals(Map.of("event", 1L), search("appointments with Maja Holm", ""));
        assertEquals(search("", id), search("", "maja@example.org"));
        assertEquals(Map.of(), search("", "nobody@nowhere.example"));

        allowed = Set.of(KindGroup.CONTACTS, KindGroup.PHOTOS);
        PersonHistory limited = read(id);
        assertEquals(
                List.of("photos:maja hölm 🌻 NAME"), describe(limited.person().aliases()));
        assertEquals(limited.first(), limited.last());
        assertEquals(
                List.of(List.of(), List.of(), List.of()),
                List.of(limited.trips(), limited.places(), limited.person().suggestions()));
        assertEquals("person-unknown", refuse("whatsapp:Maja Holm"));
        allowed = Set.of(KindGroup.CHATS);
        assertEquals("person-unknown", refuse(id));
        assertEquals(Map.of("chat", 2L), search("", "Maja Holm"));
    }

    @Test
    void twoFormsOfOneMobileNumberAreOnePersonWithAndWithoutACard() throws Exception {
        load(
                files.writeCards("Bia Luz\nTEL:+55 31 99555 0144"),
                files.writeWhatsApp("Team", "+55 31 9555-0144", "+52 1 55 5555 0142", "+52 1 33 5555 0142"),
                files.writeText("+525555550142", true),
                files.writeText("5555550142", false));
        assertEquals(1, read("Bia Luz").records());
        assertEquals(3, read("+525555550142").records());
        assertEquals(
                read("+525555550142").person().id(),
                read("+5215555550142").person().id());
        assertEquals(1, read("+5213355550142").records());
    }

    @Test
    void anAmbiguousNameCountsOnlyAfterAnEdit() throws Exception {
        load(
                files.writeCards(MAJA, "Maja Holm\nEMAIL:other@example.com", "Ida"),
                files.writeWhatsApp("Maja Holm", "Maja Holm"),
                files.writeWhatsApp("Ida", "Ida"));
        String one = read("maja@example.org").person().id();
        String other = read("other@example.com").person().id();
        assertEquals("person-ambiguous", refuse("Maja Holm"));
        assertEquals(
                List.of("whatsapp:Ida FIRST_NAME"),
                describe(read("Ida").person().suggestions()));
        assertEquals(
                List.of("whatsapp:Maja Holm NAME", other + " NAME"),
                describe(read(one).person().suggestions()));

        link(one, other, true);
        assertEquals(
                List.of("whatsapp:Maja Holm NAME"),
                describe(read(other).person().aliases()));
        link(one, "whatsapp:Maja Holm", false);
        assertEquals(Map.of("contact", 2L), search("", "Maja Holm"));
        link(one, other, false);
        assertEquals(List.of(), read(one).person().suggestions());

        link(other, "whatsapp:Maja Holm", true);
        link(one, "whatsapp:Maja Holm", true);
        load(files.writeCards("Maja Berg\nEMAIL:maja@example.org\nNOTE:" + "A much longer card. ".repeat(5)));
        assertNotEquals(one, read(one).person().id());
        assertEquals(List.of("Maja Berg 1", "Ida 0", "Maja Holm 0"), list(Order.FREQUENT));
    }

    @Test
    void listsThePeopleWrittenToButNoNewsletters() throws Exception {
        load(
                files.writeEmails(
                        FROM_USER
                                + "To: Ida Brandt <ida@example.org>, news@example.com, talk@example.net, no-reply@example.com",
                        "From: Ida Brandt <ida@example.org>\nTo: talk@example.net\nList-Post: <mailto:talk@lists.example.net>\nPrecedence: bulk",
                        "From: Shop <news@example.com>\nlist-unsubscribe: <https://example.com>",
                        "From: Stranger <who@example.com>\nTo: jan@example.org",
                        "From: work@example.org\nSender: relay@example.org\nTo: Boss <boss@example.org>"),
                files.writeText("+4915112345678", false),
                files.writeText("015112345678", true),
                files.writeText("7777", true),
                files.writeWhatsApp("Tom", "Tom", "Jan"),
                files.writeWhatsApp("Family", "Jan", "Eva", "Max", "Tom"));
        assertEquals(List.of("Tom 3", " 2", "Ida Brandt 2"), list(Order.RECENT));
        assertEquals(
                List.of("jan@example.org SENT", "whatsapp:Jan SENT"),
                describe(read("me").person().aliases()));
        PersonHistory.KindTotal chats = read("Tom").kinds().getFirst();
        assertEquals(List.of(1, 2), List.of(chats.sent(), chats.received()));
        assertEquals("Stranger", read("who@example.com").person().name());

        link("me", "work@example.org", true);
        link("whatsapp:Tom", "+4915112345678", true);
        assertEquals(List.of("Boss 1", "Ida Brandt 2", "Tom 5"), list(Order.NAME));
        link("me", "jan@example.org", false);
        load(files.writeCards("Thomas Berg\nTEL:0151 12345678"));
        assertEquals(List.of("Boss 1", "Thomas Berg 5"), list(Order.NAME));
    }

    @Test
    void aMemberWhoseAddressHasTheNameOfAListIsAPerson() throws Exception {
        String list = "\nList-Post: <mailto:talk@example.net>";
        load(files.writeEmails(
                FROM_USER + "To: talk@example.net, talk@ida.example" + list,
                "From: Ida <talk@ida.example>" + list,
                "From: Eva via Talk <talk@example.net>" + list));
        assertEquals(List.of("Ida 2"), list(Order.NAME));
    }

    @Test
    void searchStillFindsTheEmailsOfAContactWithoutAnAddress() throws Exception {
        load(
                files.writeCards("Ida Brandt"),
                files.writeEmails("From: Ida Brandt <ida@example.org>", "From: Ida Brandt <other@example.org>"));
        link(read("Ida Brandt").person().id(), "other@example.org", false);
        assertEquals(Map.of("message", 1L, "contact", 1L), search("", "Ida Brandt"));
    }

    @Test
    void tooManyRecipientsRefuseOnlyTheList() throws Exception {
        load(files.writeEmails(IntStream.range(0, 101)
                .mapToObj(email -> IntStream.range(0, 500)
                        .mapToObj(i -> email + "x" + i + "@a.example")
                        .collect(Collectors.joining(",\n ", FROM_USER + "To: ", "")))
                .toArray(String[]::new)));
        assertEquals(
                "people-too-many",
                assertThrows(FaultException.class, () -> list(Order.NAME))
                        .fault()
                        .code());
        assertEquals(1, read("100x499@a.example").records());
        link("me", "jan@example.org", false);
        assertEquals(List.of(), list(Order.NAME));
    }

    @Test
    void cancelledFutureAndRemovedRecordsAreNoContact() throws Exception {
        String maja = "ATTENDEE:mailto:maja@example.org";
        load(
                files.writeCards(MAJA),
                files.writeAppointment(2099, maja),
                files.writeAppointment(2016, maja + "\nSTATUS:CANCELLED"));
        UUID chat = load(files.writeMessenger("Maja Holm"));
        assertEquals(List.of("Maja Holm 3"), list(Order.NAME));
        lake.undo(owner, chat);
        lake.settle(owner);
        assertEquals(List.of("Maja Holm 2"), list(Order.NAME));
        assertEquals(Optional.empty(), read("Maja").last());
    }

    @Test
    void theMostFrequentAddressOfALargeMailboxIsTheUsers() throws Exception {
        load(files.writeEmails(IntStream.range(0, 60)
                .mapToObj(i -> i == 0
                        ? "From: jan@example.org\nTo: Ida <p1@example.org>"
                        : "From: p" + i + "@example.org\nTo: jan@example.org")
                .toArray(String[]::new)));
        assertEquals(
                List.of("jan@example.org FREQUENT"),
                describe(read("me").person().aliases()));
        assertEquals(List.of("Ida 2"), list(Order.NAME));
    }

    private UUID load(Path... exports) throws InterruptedException {
        UUID id = lake.load(owner, exports);
        lake.settle(owner);
        return id;
    }

    private void link(String person, String other, boolean isSame) {
        lake.correct(owner, new LinkPerson(person, other, isSame));
    }

    private PersonHistory read(String person) {
        return lake.ask(PeopleApi.HISTORY, new PeopleApi.ReadPerson(owner, allowed, person, ZoneOffset.UTC));
    }

    private String refuse(String person) {
        return assertThrows(FaultException.class, () -> read(person)).fault().code();
    }

    private List<String> list(Order order) {
        return lake
                .ask(PeopleApi.LIST, new PeopleApi.ListPeople(owner, allowed, "", order, 0, 100, ZoneOffset.UTC))
                .people()
                .stream()
                .map(person -> person.name() + " " + person.records())
                .toList();
    }

    private Map<String, Long> search(String text, String person) {
        Request request = Request.automatic(owner, text)
                .allowed(allowed.toArray(KindGroup[]::new))
                .filters(new Filters(Period.ALWAYS, List.of(), person, ""));
        return lake.search(request).hits().stream()
                .collect(Collectors.groupingBy(SearchHit::kind, Collectors.counting()));
    }

    private static List<String> describe(List<Alias> aliases) {
        return aliases.stream().map(alias -> alias.id() + " " + alias.reason()).toList();
    }
}
