package datapunk.lake.search.syntax;

import static datapunk.lake.search.syntax.ParsedQuery.KIND;
import static datapunk.lake.search.syntax.ParsedQuery.NOT;
import static datapunk.lake.search.syntax.ParsedQuery.OPEN;
import static datapunk.lake.search.syntax.ParsedQuery.PERSON;
import static datapunk.lake.search.syntax.ParsedQuery.PLACE;
import static datapunk.lake.search.syntax.ParsedQuery.TIME;
import static datapunk.lake.search.syntax.ParsedQuery.TRIP;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.search.SearchHit.Range;
import datapunk.lake.bus.search.SearchResults.ParsedFilter;
import datapunk.lake.search.syntax.Dates.Days;
import datapunk.lake.search.text.Tokens;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Recognises filters in a query: operators such as {@code in:Tokyo}, and in short queries also plain English and
 * German, such as "emails from Maren in Japan 2019". A name only counts if the user's data has it.
 *
 * <p>A question about a topic, such as "what did the hotel in Porto cost", is filtered only by its operators, because
 * the invoice may have arrived elsewhere and earlier. Its place and dates become preferences.
 */
public final class FilterParser {
    private static final int MAX_NAME_WORDS = 4;
    private static final Set<String> DURING =
            Set.of("in", "on", "from", "during", "between", "im", "am", "vom", "von", "aus", "zwischen");
    private static final Set<String> BOUNDS =
            Set.of("since", "seit", "ab", "after", "nach", "before", "vor", "until", "bis");
    private static final Set<String> THROUGH = Set.of("to", "and", "until", "bis", "und", "-", "–");
    private static final Set<String> ABOUT = Set.of("about", "of", "for", "on", "uber", "zu", "zum", "zur");
    private static final Set<String> FROM = Set.of("from", "with", "von", "mit");
    private static final Set<String> ON_TRIP =
            Set.of("from", "on", "during", "von", "vom", "aus", "auf", "im", "wahrend");
    private static final Set<String> POSSESSIVE = Set.of("my", "all", "meine", "alle");
    private static final String MESSAGES = "message,chat";
    private static final Map<String, String> PLURALS = kinds(Map.ofEntries(
            Map.entry("message", "emails e-mails mails"),
            Map.entry(MESSAGES, "messages nachrichten"),
            Map.entry("chats", "chats"),
            Map.entry("posts", "posts"),
            Map.entry("call", "calls anrufe"),
            Map.entry("note", "notes notizen"),
            Map.entry("search", "searches suchen suchanfragen"),
            Map.entry("media", "photos pictures fotos bilder"),
            Map.entry("event", "appointments events termine"),
            Map.entry("task", "tasks aufgaben"),
            Map.entry("contact", "contacts kontakte"),
            Map.entry("document", "documents dokumente"),
            Map.entry("web_visit", "pages websites webseiten"),
            Map.entry("purchase", "purchases kaufe einkaufe"),
            Map.entry("workout", "workouts trainings"),
            Map.entry("trip", "trips reisen")));

    /** Filters only before a preposition, as in "email from Maren" but not "email address". */
    private static final Map<String, String> SINGULARS = kinds(Map.of(
            "message",
            "email e-mail mail",
            MESSAGES,
            "message nachricht",
            "note",
            "note notiz",
            "media",
            "photo picture foto bild",
            "event",
            "appointment termin",
            "place",
            "places orte"));

    /** Filters also after other words, as in "beach photos" but not "release notes". */
    private static final Set<String> TRAILING =
            Set.of("photos", "pictures", "fotos", "bilder", "emails", "e-mails", "mails", "appointments", "termine");

    /** Filters only if the user has such records and no other text follows, as in "films 2022" but not "music school". */
    private static final Map<String, String> MEDIA = kinds(Map.of(
            "films",
            "films movies filme serien",
            "listening",
            "music musik",
            "post",
            "tweets beitrage",
            "payment",
            "payments zahlungen umsatze",
            "booking",
            "bookings buchungen"));

    /** More words that name a kind after {@code kind:}. */
    private static final Map<String, String> OPERANDS = kinds(Map.of(
            "payment", "payments zahlung zahlungen umsatze", "money", "geld", "booking", "bookings buchung buchungen"));

    /** What a question about visits is answered with. */
    private static final String VISITED = "place,trip";

    private final List<Part> parts;
    private final List<String> words;
    private final Names names;
    private final Dates dates;
    private final TripPhrase trips;
    private final List<ParsedFilter> filters = new ArrayList<>();
    private final boolean isQuestion;
    private boolean hasPeriod;
    private boolean startsWithKind;
    private boolean asksForListening;

    /** The names in the user's data. */
    public interface Names {
        /** Whether the user has been to a country, region or town of this name. */
        boolean isArea(String name);

        /** Whether a visited place has this name. */
        boolean isPlace(String name);

        /** Whether a trip has this whole title. */
        boolean isTripTitle(String name);

        /** Finds the days of the trips with this title, or to an area of this name, in order. */
        List<Days> findTrips(String name);

        /** Whether this is part of a person's name or address. */
        boolean isPerson(String name);

        /** Whether a photo has these words. */
        boolean isInPhotos(String phrase);

        /** Whether there is any record of the kind with this code. */
        boolean hasKind(String code);
    }

    private FilterParser(List<Part> parts, boolean isQuestion, Names names, ZonedDateTime now) {
        this.parts = parts;
        this.isQuestion = isQuestion;
        this.words = parts.stream().map(Part::word).toList();
        this.names = names;
        this.trips = new TripPhrase(parts, names);
        this.dates = new Dates(now.toLocalDate(), now.getZone());
    }

    /** Splits a query; fault {@code search-invalid} if an operator has a value that it cannot take. */
    public static ParsedQuery parse(String query, Names names, ZonedDateTime now) {
        var parser = new FilterParser(Part.split(query, true), QuestionForm.isQuestion(query), names, now);
        List<Part> rest = new ArrayList<>();
        for (int at = 0; at < parser.parts.size(); ) {
            int next = parser.filter(at);
            if (next == at) {
                rest.add(parser.parts.get(next++));
            }
            at = next;
        }
        List<String> unknown = rest.stream()
                .filter(part -> parser.parts.size() <= Part.MAX_TYPED && part.isUnknownOperator())
                .map(part -> query.substring(part.start(), part.end()))
                .toList();
        List<Part> text = parser.dropPlaceOfPhotos(parser.dropFillers(rest));
        var parsed = new ParsedQuery(query, text, parser.filters, unknown, List.of());
        boolean namesKind =
                parser.filters.stream().anyMatch(filter -> filter.type().equals(KIND) && !parser.isOperator(filter));
        return parser.isQuestion && (parser.parts.size() > Part.MAX_TYPED || (!namesKind && Fillers.hasTopic(text)))
                ? parser.turnIntoPreferences(parsed.keepOnlyOperators())
                : parsed;
    }

    private ParsedQuery turnIntoPreferences(ParsedQuery explicit) {
        Stream<ParsedFilter> dates =
                filters.stream().filter(filter -> filter.type().equals(TIME));
        Stream<ParsedFilter> place = filters.stream()
                .filter(filter -> Set.of(PLACE, TRIP).contains(filter.type()))
                .limit(1);
        return new ParsedQuery(
                explicit.query(),
                explicit.parts(),
                explicit.filters(),
                explicit.unknownOperators(),
                Stream.concat(dates.limit(2), place)
                        .filter(filter -> !isOperator(filter))
                        .toList());
    }

    private boolean isOperator(ParsedFilter filter) {
        return parts.stream()
                .anyMatch(
                        part -> part.isFilter() && part.start() == filter.span().start());
    }

    /** "When was I last in Tokyo" has no text, and asks for places and trips unless it names a kind. "Where was I yesterday" has none either. */
    private List<Part> dropFillers(List<Part> rest) {
        if (!(has(PLACE) || has(TRIP)) || !Fillers.isQuestion(rest)) {
            if (isQuestion && !filters.isEmpty() && !has(KIND) && Fillers.isOnlyFrame(rest)) {
                return List.of();
            }
            return startsWithKind ? Fillers.withoutConnectives(rest) : rest;
        }
        if (!has(KIND)) {
            int first = parts.indexOf(rest.getFirst());
            add(
                    KIND,
                    VISITED,
                    first,
                    first
                            + (int) parts.stream()
                                    .skip(first)
                                    .takeWhile(rest::contains)
                                    .count());
        }
        return List.of();
    }

    /** "Beach photos" are those from a place of that name, if no photo has the word. */
    private List<Part> dropPlaceOfPhotos(List<Part> rest) {
        boolean isForPhotos = filters.stream()
                .anyMatch(filter -> filter.type().equals(KIND) && filter.value().equals("media"));
        int from = Collections.indexOfSubList(parts, rest);
        String name = isForPhotos && !has(PLACE) && from >= 0 ? name(from, from + rest.size()) : "";
        if (name.isEmpty() || !names.isPlace(name) || names.isInPhotos(name)) {
            return rest;
        }
        add(PLACE, name, from, from + rest.size());
        return List.of();
    }

    private boolean has(String type) {
        return filters.stream().anyMatch(filter -> filter.type().equals(type));
    }

    /** Reads a filter at a part. Like the other steps, returns the part after it, or the same if there is none. */
    private int filter(int at) {
        Part part = parts.get(at);
        if (part.isFilter()) {
            return operator(at, part);
        }
        if (parts.size() > Part.MAX_TYPED && !isQuestion) {
            return at;
        }
        if (asksForListening && ListeningPhrase.PARTICIPLES.contains(word(at))) {
            return at + 1;
        }
        int next = at == 0 ? kind() : trailingKind(at);
        next = next == at ? trip(at) : next;
        next = next == at ? time(at) : next;
        next = next == at ? place(at) : next;
        return next == at ? person(at) : next;
    }

    private int operator(int at, Part part) {
        String folded = Tokens.fold(part.value());
        return switch (part.operator()) {
            case "kind" -> add(KIND, kindNamed(folded), at, at + 1);
            case "in", "place" -> add(PLACE, part.value(), at, at + 1);
            case "trip" -> {
                TripPhrase.Found found = trips.readOperator(at);
                yield add(TRIP, found.format(), at, found.end());
            }
            case "subject", "label", "service", "-subject", "-label", "-service" ->
                add(part.operator().replace("-", NOT), part.value(), at, at + 1);
            case "has", "-has" -> add(part.operator().replace("-", NOT), "attachment", at, at + 1);
            case "before", "after" -> {
                Days days = dates.parse(folded)
                        .orElseThrow(() -> Fault.user(
                                        "search-invalid",
                                        "Invalid date \"" + part.value() + "\" after " + part.operator()
                                                + ":. Use YYYY, YYYY-MM or YYYY-MM-DD.")
                                .exception());
                yield add(TIME, bounded(part.operator(), days), at, at + 1);
            }
            default -> add(PERSON, part.value(), at, at + 1);
        };
    }

    private int kind() {
        int phrase = ListeningPhrase.length(words);
        if (phrase > 0 && names.hasKind("listening")) {
            asksForListening = true;
            return add(KIND, "listening", 0, phrase);
        }
        int photographing = PhotographingPhrase.countWords(words);
        if (photographing > 0) {
            return add(KIND, "media", 0, photographing);
        }
        int at = POSSESSIVE.contains(word(0)) ? 1 : 0;
        String next = word(at + 1);
        boolean hasPreposition = DURING.contains(next) || FROM.contains(next) || ABOUT.contains(next);
        String kind = PLURALS.getOrDefault(word(at), hasPreposition ? SINGULARS.getOrDefault(word(at), "") : "");
        String medium = MEDIA.get(word(at));
        if (medium != null && (endsText(at) || word(at + 1).equals("auf")) && names.hasKind(medium)) {
            kind = medium;
            if (word(at).equals("tweets")) {
                add(ParsedQuery.SERVICE, "X", 0, endOfKind(at));
            }
        }
        if (kind.isEmpty()) {
            return 0;
        }
        startsWithKind = true;
        return add(KIND, kind, 0, endOfKind(at));
    }

    private static String kindNamed(String word) {
        String kind = PLURALS.getOrDefault(word, SINGULARS.getOrDefault(word, ""));
        return kind.isEmpty() ? OPERANDS.getOrDefault(word, word) : kind;
    }

    /** Whether only other filters or a topic follow a word. */
    private boolean endsText(int at) {
        String next = word(at + 1);
        return next.isEmpty()
                || Stream.of(DURING, BOUNDS, FROM, ABOUT).anyMatch(prepositions -> prepositions.contains(next))
                || date(at + 1, false).isPresent();
    }

    private int trailingKind(int at) {
        return TRAILING.contains(word(at)) && (endsText(at) || countsPhotos(at)) && !has(KIND)
                ? add(KIND, PLURALS.getOrDefault(word(at), ""), at, endOfKind(at))
                : at;
    }

    /** "How many photos show dogs" is about photos, but "what photos do I need for the visa" is about a text. */
    private boolean countsPhotos(int at) {
        return "media".equals(PLURALS.get(word(at)))
                && String.join(" ", words.subList(0, at)).matches("(?:how many|wie ?viele)(?: \\S+)?");
    }

    private int endOfKind(int at) {
        boolean hasTopic = ABOUT.contains(word(at + 1)) && date(at + 2, true).isEmpty();
        return at + (hasTopic ? 2 : 1);
    }

    /**
     * "From the Japan trip" and "Japan trip photos" mean its days. "Tickets for the Japan trip" were bought before it,
     * and "Japan trip" alone looks for the trip, so both stay text. A title that is also a date remains a date.
     */
    private int trip(int at) {
        boolean hasPreposition = ON_TRIP.contains(word(at));
        int start = hasPreposition ? at + 1 : at;
        boolean isOfKind = followsKind(at)
                && (!ABOUT.contains(word(at - 1)) || Set.of("of", "on").contains(word(at - 1)));
        boolean mayPrecedeKind = at == 0 && words.stream().anyMatch(TRAILING::contains);
        if (!hasPreposition && !isOfKind && !mayPrecedeKind) {
            return at;
        }
        return trips.read(start)
                .filter(found -> hasPreposition || isOfKind || TRAILING.contains(word(found.end())))
                .filter(found ->
                        start + date(start, true).map(Dates.Found::words).orElse(0) < found.end())
                .map(found -> add(TRIP, found.format(), at, found.end()))
                .orElse(at);
    }

    private int time(int at) {
        boolean isBound = BOUNDS.contains(word(at));
        int start = isBound || DURING.contains(word(at)) ? at + 1 : at;
        Optional<Dates.Found> found = date(start, start > at);
        if (found.isEmpty() || (hasPeriod && !isBound)) {
            return at;
        }
        Days days = found.get().days();
        int end = start + found.get().words();
        if (isBound) {
            return add(TIME, bounded(word(at), days), at, end);
        }
        Optional<Dates.Found> last = date(end + 1, true)
                .filter(other ->
                        THROUGH.contains(word(end)) && other.days().last().isAfter(days.first()));
        hasPeriod = true;
        return add(
                TIME,
                days.first() + "/" + last.map(Dates.Found::days).orElse(days).last(),
                at,
                end + last.map(other -> 1 + other.words()).orElse(0));
    }

    private Optional<Dates.Found> date(int at, boolean isExpected) {
        return dates.at(words.subList(Math.min(at, words.size()), words.size()), isExpected);
    }

    private static String bounded(String preposition, Days days) {
        return switch (preposition) {
            case "after", "nach" -> days.last().plusDays(1) + "/" + OPEN;
            case "before", "vor" -> OPEN + "/" + days.first().minusDays(1);
            case "until", "bis" -> OPEN + "/" + days.last();
            default -> days.first() + "/" + OPEN;
        };
    }

    /** "Photos from Japan" is a filter, but "flight from Japan" is not. */
    private int place(int at) {
        boolean isArea = word(at).equals("in")
                || (followsKind(at) && Set.of("from", "aus").contains(word(at)))
                || (asksForListening && followsKind(at) && word(at).equals("to"))
                || (Set.of("visit", "visited", "to").contains(word(at))
                        && Fillers.isQuestion(parts.subList(0, at + 1)));
        if (isArea || word(at).equals("at") || word(at).equals("bei")) {
            int start = Set.of("the", "der", "den").contains(word(at + 1)) ? at + 2 : at + 1;
            for (int end = Math.min(parts.size(), start + MAX_NAME_WORDS); end > at + 1; end--) {
                for (int first = at + 1; first <= start && first < end; first++) {
                    String name = name(first, end);
                    if (!name.isEmpty() && (isArea ? names.isArea(name) : names.isPlace(name))) {
                        return add(PLACE, name, at, end);
                    }
                }
            }
        }
        return at;
    }

    /** Only capitalised words are names, except after a kind: "ramen with pork" has no person. */
    private int person(int at) {
        if (FROM.contains(word(at)) || (followsKind(at) && Set.of("to", "an").contains(word(at)))) {
            for (int end = Math.min(parts.size(), at + MAX_NAME_WORDS); end > at + 1; end--) {
                String name = name(at + 1, end);
                boolean isName = followsKind(at)
                        || name.contains("@")
                        || parts.subList(at + 1, end).stream()
                                .allMatch(part -> part.value().matches("\\p{Lu}.*"));
                if (!name.isEmpty()
                        && isName
                        && !TripPhrase.isDeterminer(name)
                        && names.isPerson(name)
                        && !names.isArea(name)) {
                    return add(PERSON, name, at, end);
                }
            }
        }
        return at;
    }

    private boolean followsKind(int at) {
        return at > 0
                && !filters.isEmpty()
                && filters.getLast().type().equals(KIND)
                && filters.getLast().span().end() == parts.get(at - 1).end();
    }

    private String name(int from, int to) {
        return Part.joinNames(parts.subList(from, to));
    }

    private String word(int at) {
        return at < words.size() ? words.get(at) : "";
    }

    private int add(String type, String value, int from, int to) {
        filters.add(new ParsedFilter(
                type,
                value,
                new Range(parts.get(from).start(), parts.get(to - 1).end())));
        return to;
    }

    private static Map<String, String> kinds(Map<String, String> wordsByKind) {
        Map<String, String> kinds = new HashMap<>();
        wordsByKind.forEach((kind, all) -> List.of(all.split(" ")).forEach(word -> kinds.put(word, kind)));
        return Map.copyOf(kinds);
    }
}
