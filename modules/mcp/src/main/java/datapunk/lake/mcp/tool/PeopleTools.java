package datapunk.lake.mcp.tool;

import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.search.LinkedPerson;
import datapunk.lake.bus.search.PeopleApi;
import datapunk.lake.bus.search.PersonHistory;
import datapunk.lake.model.kind.KindGroup;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Lists people and describes one of them. The search module restricts both to the caller's kinds. */
public final class PeopleTools {
    private static final Paging PAGING = new Paging(25, 200);
    private static final Set<KindGroup> KINDS =
            Set.of(KindGroup.CONTACTS, KindGroup.MAIL, KindGroup.CHATS, KindGroup.APPOINTMENTS, KindGroup.PHOTOS);

    /** Lists people by name, or by recent or frequent contact. */
    public static final Tool PEOPLE = new Tool(
            "list_people",
            "List people",
            """
            List the user's contacts, and other people whom the user has written to or called. Each has a number of \
            records and the times of the first and last contact. Use get_person for details.""",
            KINDS,
            new InputSchema()
                    .text("query", "Words that a person's names, addresses or contact card must contain.")
                    .choice("sort", List.of("name", "recent", "frequent"), "Default: name.")
                    .zone()
                    .paging(PAGING),
            PeopleTools::list);

    /** Describes one person across all sources. */
    public static final Tool PERSON = new Tool(
            "get_person",
            "Read a person",
            """
            Describe one person across emails, chats, calls, appointments and photos: the first and last contact, \
            counts by kind and year, their aliases, and the trips and towns of their photos. An alias with the reason \
            "name" was matched only by the full name. Suggestions are unconfirmed and are not counted. To read the \
            records, call search with the result's search_arguments, and follow next_cursor.""",
            KINDS,
            new InputSchema()
                    .text(
                            "id",
                            "An id from list_people, an email address, a phone number, a name that only one person has, or \"me\".")
                    .zone()
                    .required("id"),
            PeopleTools::read);

    private PeopleTools() {}

    private static JsonObject list(LakeView view, Arguments arguments) {
        ZoneId zone = arguments.zone().orElse(Arguments.UTC);
        var request = new PeopleApi.ListPeople(
                view.owner(),
                view.allowed(),
                arguments.text("query").orElse(""),
                PeopleApi.Order.valueOf(arguments.text("sort").orElse("name").toUpperCase(Locale.ROOT)),
                arguments.integer("offset", 0),
                arguments.integer("limit", PAGING.standard()),
                zone);
        PeopleApi.PeoplePage page =
                view.bus().ask(PeopleApi.LIST, request, view.request()).await();
        JsonObject result = createResult(page.indexing()).put("total_people", page.total());
        int end = request.offset() + page.people().size();
        if (end < page.total()) {
            result.put("next_offset", end);
        }
        var people = new JsonArray();
        for (PeopleApi.ListedPerson person : page.people()) {
            JsonObject row = pick(person, zone, "id", "name", "records").put("has_card", person.hasCard());
            Results.putList(row, "addresses", person.addresses(), Results::clip);
            people.add(row);
        }
        return result.put("people", people);
    }

    private static JsonObject read(LakeView view, Arguments arguments) {
        ZoneId zone = arguments.zone().orElse(Arguments.UTC);
        var request = new PeopleApi.ReadPerson(view.owner(), view.allowed(), arguments.required("id"), zone);
        PersonHistory history =
                view.bus().ask(PeopleApi.HISTORY, request, view.request()).await();
        LinkedPerson person = history.person();
        JsonObject result =
                createResult(history.indexing()).mergeIn(pick(history, zone, "id", "name", "records", "years"));
        Function<LinkedPerson.Alias, JsonObject> alias =
                one -> pick(one, zone, "id", "name", "sources", "records", "reason");
        Results.putList(
                result, "kinds", history.kinds(), kind -> pick(kind, zone, "kind", "records", "sent", "received"));
        Results.putList(result, "contacts", person.contacts(), contact -> pick(contact, zone, "id", "name"));
        Results.putList(result, "aliases", person.aliases(), alias);
        Results.putList(result, "suggestions", person.suggestions(), alias);
        Results.putList(result, "trips", history.trips(), trip -> pick(trip, zone, "from", "to", "title", "photos"));
        Results.putList(result, "places", history.places(), place -> pick(place, zone, "town", "country", "photos"));
        return result.put(
                "search_arguments", JsonObject.of("person", person.id(), "sort", "newest", "zone", zone.getId()));
    }

    private static JsonObject createResult(boolean isIndexing) {
        return isIndexing ? JsonObject.of("notices", JsonArray.of(SearchTools.INDEXING)) : new JsonObject();
    }

    /** Copies the named fields, and the first and last contact as local times. */
    private static JsonObject pick(Record source, ZoneId zone, String... names) {
        JsonObject json = RecordJson.write(source);
        JsonObject result = Results.pick(json, names);
        for (String name : List.of("first", "last")) {
            Optional.ofNullable(json.getInstant(name)).ifPresent(time -> result.put(name, Results.time(time, zone)));
        }
        return result;
    }
}
