package datapunk.lake.mcp.tool;

import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.search.AnswersApi;
import datapunk.lake.bus.search.QuestionReply;
import datapunk.lake.bus.search.QuotesApi;
import datapunk.lake.bus.search.SearchApi;
import datapunk.lake.bus.search.SearchHit;
import datapunk.lake.bus.search.SearchRequest;
import datapunk.lake.bus.search.SearchResults;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.kind.KindGroup;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Searches, and reads the whole text of a result. The search module restricts both to the caller's kinds. */
public final class SearchTools {
    private static final int DEFAULT_LIMIT = 10;
    private static final int MAX_LIMIT = 50;
    private static final int PAGE_CHARACTERS = 20_000;

    static final String INDEXING = "Some data is still being indexed, so results may be incomplete.";

    /** Finds records by words, meaning and filters. */
    public static final Tool SEARCH = new Tool(
            "search",
            "Search",
            """
            Search the user's emails, notes, documents, appointments, contacts, photos, payments, web history, places and trips \
            by words and by meaning. If the lake has the photo model, photos are also found by what they show, best with \
            kinds=photos; add mode=meaning for less certain ones. Returns excerpts, and counts of all matches by kind and year. Give a query, \
            filters or both. If the result has next_cursor, there are more. Use get_record for a whole text. If the query \
            is a question that the lake understands, the result also has answer or unanswered, as in answer_question, \
            and corrected_question if it had typos. If a question is declined, not_understood has the words to blame \
            and may suggest the nearest one, which asks something else. answer_problem says why it has none of these. A question without an answer may get quotes: \
            verbatim passages that fit it best, but need not answer it.""",
            Tool.ANY_KIND,
            new InputSchema()
                    .text(
                            "query",
                            "Up to 4,000 characters. Any word may match, a \"quoted phrase\" must match, -word"
                                    + " excludes and word* is a prefix. For emails: subject:word, label:name and has:attachment.")
                    .choices(
                            "kinds",
                            kinds(),
                            "Only these kinds of data (such as mail or web) or of records (such as web_visit). listening is the part of watch that is music, podcasts or audiobooks.")
                    .text(
                            "person",
                            "An id from list_people, or part of the name or address of a sender, recipient or participant.")
                    .text(
                            "place",
                            "A country, region, town or named place where the user was at the time. Works for any"
                                    + " record with a time, if the key may read places.")
                    .period()
                    .zone()
                    .text(
                            "like",
                            "The id of a result, to find similar records or pictures instead of matches of a query.")
                    .choice("sort", List.of("relevance", "newest", "oldest"), "Default: relevance.")
                    .choice("mode", List.of("words", "meaning", "hybrid"), "Default: the best for the language.")
                    .flag(
                            "parse",
                            "Whether words such as \"2019\", \"in Tokyo\" or \"from Maren\" in the query become"
                                    + " filters. Default: true, unless mode is given.")
                    .integer("limit", 1, MAX_LIMIT, "Results per page. Default: " + DEFAULT_LIMIT + ".")
                    .text("cursor", "The next_cursor of the previous page. Keep the other arguments the same."),
            SearchTools::search);

    /** Reads the whole text of a result. */
    public static final Tool RECORD = new Tool(
            "get_record",
            "Read a record",
            """
            Read the whole text of one email, note, document or other record, with its people and links. If the result \
            has next_offset, the text continues. It includes the text of attachments, with page numbers.""",
            Tool.ANY_KIND,
            new InputSchema()
                    .text("id", "The id of a search result, or of an item of get_day.")
                    .integer("offset", 0, Integer.MAX_VALUE, "The next_offset of the previous part.")
                    .zone()
                    .required("id"),
            SearchTools::record);

    private SearchTools() {}

    private static List<String> kinds() {
        Stream<String> records = Stream.concat(
                        ObservationKind.ENTRIES.stream(),
                        Stream.of(ObservationKind.CONTACT, ObservationKind.DOCUMENT, ObservationKind.PLACE))
                .map(ObservationKind::code);
        return Stream.of(Stream.of(KindGroup.values()).map(KindGroup::code), records, Stream.of("trip", "listening"))
                .flatMap(codes -> codes)
                .toList();
    }

    private static JsonObject search(LakeView view, Arguments arguments) {
        ZoneId zone = arguments.zone().orElse(Arguments.UTC);
        var mode = arguments.text("mode").map(name -> SearchRequest.Mode.valueOf(name.toUpperCase(Locale.ROOT)));
        var sort = SearchRequest.Sort.valueOf(
                arguments.text("sort").orElse("relevance").toUpperCase(Locale.ROOT));
        var request = new SearchRequest(
                view.owner(),
                view.allowed(),
                arguments.text("query").orElse(""),
                arguments.text("like"),
                mode,
                arguments.flag("parse", mode.isEmpty()),
                new SearchRequest.Filters(
                        arguments.period(zone),
                        arguments.texts("kinds"),
                        arguments.text("person").orElse(""),
                        arguments.text("place").orElse("")),
                new SearchRequest.Page(sort, arguments.integer("limit", DEFAULT_LIMIT), arguments.text("cursor")),
                zone,
                false);
        Future<QuestionReply> asked =
                QuestionReply.ask(view.bus(), new AnswersApi.Interpret(request, 0, true), true, true, view.request());
        SearchResults found =
                view.bus().ask(SearchApi.SEARCH, request, view.request()).await();
        QuestionReply reply = asked.await();
        JsonObject result = RecordJson.write(reply.answer());
        if (!reply.quotes().quotes().isEmpty()) {
            result.put(
                    "quotes",
                    new JsonArray(reply.quotes().quotes().stream()
                            .map(SearchTools::describeQuote)
                            .toList()));
        }
        return result.mergeIn(results(found, zone));
    }

    private static JsonObject describeQuote(QuotesApi.Quote quote) {
        JsonObject result = JsonObject.of("id", quote.id(), "kind", quote.kind(), "text", quote.text());
        quote.date().ifPresent(date -> result.put("date", date.toString()));
        Results.putText(result, "title", quote.title());
        Results.putText(result, "person", quote.person());
        quote.document().ifPresent(document -> putDocument(result, document));
        return result;
    }

    private static void putDocument(JsonObject result, SearchHit.Document document) {
        Results.putText(result, "attachment", document.id().number() == 0 ? "" : document.name());
        document.page().ifPresent(page -> result.put("page", page));
    }

    private static JsonObject results(SearchResults found, ZoneId zone) {
        var kinds = new JsonObject();
        new TreeMap<>(found.counts().kinds()).forEach(kinds::put);
        var years = new JsonObject();
        new TreeMap<>(found.counts().years()).forEach((year, count) -> years.put(year.toString(), count));
        JsonObject result = new JsonObject()
                .put("total", found.counts().total())
                .put("total_by_kind", kinds)
                .put("total_by_year", years)
                .put("mode", found.mode().name().toLowerCase(Locale.ROOT));
        var notices = new JsonArray();
        found.filters()
                .forEach(filter -> notices.add("Part of the query became the " + filter.type() + " filter \""
                        + filter.value() + "\". Set parse to false to search for those words instead."));
        found.unknownOperators()
                .forEach(word -> notices.add("\"" + word + "\" is not an operator, so it was searched as text."));
        found.corrections()
                .forEach(typo ->
                        notices.add("Searched for \"" + typo.suggestion() + "\", not \"" + typo.word() + "\"."));
        found.notice().ifPresent(notices::add);
        found.photoNotice().ifPresent(notices::add);
        if (found.indexing()) {
            notices.add(INDEXING);
        }
        if (!notices.isEmpty()) {
            result.put("notices", notices);
        }
        found.next().ifPresent(cursor -> result.put("next_cursor", cursor));
        return result.put(
                "results",
                new JsonArray(found.hits().stream().map(hit -> hit(hit, zone)).toList()));
    }

    private static JsonObject record(LakeView view, Arguments arguments) {
        ZoneId zone = arguments.zone().orElse(Arguments.UTC);
        var request = new SearchApi.ReadRecord(view.owner(), view.allowed(), arguments.required("id"), false);
        SearchApi.FoundRecord found = view.bus().ask(SearchApi.READ, request).await();
        JsonObject result = JsonObject.of("id", found.id(), "kind", found.kind(), "source", found.source());
        found.time().ifPresent(time -> result.put("time", Results.time(time, zone)));
        Results.putText(result, "title", found.texts().title());
        if (found.isCancelled()) {
            result.put("cancelled", true);
        }
        found.payment().ifPresent(amount -> result.mergeIn(RecordJson.write(amount)));
        found.order().ifPresent(order -> result.mergeIn(RecordJson.write(order)));
        Results.putList(result, "people", found.texts().people(), Results::clip);
        Results.putList(result, "links", found.texts().links(), Results::clip);

        if (found.mayLackTexts()) {
            result.put("notices", JsonArray.of("Some files are still being read, so this text may be incomplete."));
        }

        String text = found.joinTexts();
        int length = text.codePointCount(0, text.length());
        int from = Math.min(arguments.integer("offset", 0), length);
        int to = Math.min(from + PAGE_CHARACTERS, length);
        result.put("total_characters", length);
        if (to < length) {
            result.put("next_offset", to);
        }
        return result.put("text", text.substring(text.offsetByCodePoints(0, from), text.offsetByCodePoints(0, to)));
    }

    private static JsonObject hit(SearchHit hit, ZoneId zone) {
        JsonObject result = JsonObject.of("id", hit.id(), "kind", hit.kind(), "source", hit.source());
        hit.time().ifPresent(time -> result.put("time", Results.time(time, zone)));
        hit.date().ifPresent(date -> result.put("date", date.toString()));
        Results.putText(result, "title", hit.title().value());
        if (hit.isCancelled()) {
            result.put("cancelled", true);
        }
        hit.payment().ifPresent(amount -> result.mergeIn(RecordJson.write(amount)));
        hit.order().ifPresent(order -> result.mergeIn(RecordJson.write(order)));
        Results.putText(result, "snippet", hit.snippet().value());
        hit.document().ifPresent(document -> putDocument(result, document));
        Results.putText(result, "person", hit.person());
        Results.putText(result, "town", hit.where().town());
        Results.putText(result, "country", hit.where().country());
        Results.putText(result, "place_id", hit.where().placeId());
        return result.put("matched_by", hit.match().name().toLowerCase(Locale.ROOT));
    }
}
