package datapunk.lake.search.answer;

import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.search.question.Cue;
import datapunk.lake.search.question.NameLookup;
import datapunk.lake.search.text.Tokens;
import java.time.MonthDay;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The names and titles of a small life, for tests of the parser. */
final class TestNames implements NameLookup {
    private static final Set<String> AREAS = Set.of("italy", "italien", "rome", "rom", "leipzig");
    private static final Map<Cue, List<String>> NAMES = Map.of(
            Cue.PLACE_NAME,
            List.of(
                    "iron gym",
                    "zahnarzt",
                    "dentist",
                    "library",
                    "movies",
                    "first floor bar",
                    "yoga studio nord",
                    "maja s flat",
                    "coffee corner"),
            Cue.PERSON_NAME,
            List.of("maja holm", "jan berg", "ole dam"),
            Cue.ARTIST_NAME,
            List.of("take that", "nina simone"),
            Cue.TRACK_NAME,
            List.of("sinnerman", "last year"));
    private static final Map<Subject, List<String>> TITLES = Map.of(
            Subject.WATCHES,
            List.of("harbour watch season 1", "the last kingdom", "salt roads"),
            Subject.EVENTS,
            List.of(
                    "spanish lessons",
                    "spanish lesson",
                    "lunch",
                    "dentist",
                    "zahnarzt",
                    "yoga class",
                    "flight to lima",
                    "first day at acme",
                    "interview at initech",
                    "knee surgery"),
            Subject.TRIPS,
            List.of("honeymoon", "italy with maja"),
            Subject.WORKOUTS,
            List.of("rome marathon"),
            Subject.SEARCHES,
            List.of("sourdough recipe"),
            Subject.SPENDING,
            List.of("corner market", "rewe markt gmbh", "netflix", "stadtwerke", "rent", "miete"),
            Subject.PURCHASES,
            List.of("usb webcam amazon", "wireless headphones", "kopfhorer", "hotel corvo porto"),
            Subject.PAGES,
            List.of("wikipedia org"));
    private static final Map<String, String> KINDS =
            Map.of("museums", "museum", "museen", "museum", "restaurant", "restaurant", "gym", "gym", "hotel", "hotel");

    @Override
    public Fit test(Cue kind, String text) {
        String name = Tokens.normalise(text);
        if (kind == Cue.PLACE_NAME && AREAS.contains(name)) {
            return Fit.AREA;
        }
        if (NAMES.get(kind).contains(name)) {
            return Fit.WHOLE;
        }
        return kind != Cue.TRACK_NAME && hasPart(NAMES.get(kind), text) ? Fit.PART : Fit.NONE;
    }

    @Override
    public boolean hasTitle(Subject subject, String words) {
        return TITLES.getOrDefault(subject, List.of()).stream()
                .anyMatch(title -> Tokens.sequence(title).containsAll(Tokens.sequence(words)));
    }

    @Override
    public boolean hasCounterparty(String words) {
        return hasTitle(Subject.SPENDING, words) && !words.matches("rent|Miete");
    }

    /** Something is booked, but nothing that leads to a place or has a title. */
    @Override
    public boolean hasAnswer(HistoryQuery query) {
        return !query.conditions().hasPlace() && query.conditions().title().isEmpty();
    }

    @Override
    public boolean hasTripTo(String place) {
        return AREAS.contains(Tokens.normalise(place)) && !place.equals("Leipzig");
    }

    @Override
    public Optional<String> findPlaceKind(String word) {
        return Optional.ofNullable(KINDS.get(Tokens.normalise(word)));
    }

    @Override
    public Optional<MonthDay> findBirthday(String person) {
        return Optional.ofNullable(
                Map.of("", MonthDay.of(9, 30), "Maja", MonthDay.of(2, 29)).get(person));
    }

    @Override
    public Set<String> listSimilarWords(String word) {
        return Stream.concat(AREAS.stream(), NAMES.values().stream().flatMap(List::stream))
                .flatMap(name -> Stream.of(name.split(" ", -1)))
                .collect(Collectors.toSet());
    }

    private static boolean hasPart(List<String> names, String text) {
        return names.stream().anyMatch(name -> (" " + name + " ").contains(" " + Tokens.normalise(text) + " "));
    }
}
