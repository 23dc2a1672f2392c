package datapunk.lake.web.api;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.EntryQuestions;
import datapunk.lake.bus.store.LifePart;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.Question.Series.Step;
import datapunk.lake.bus.store.vitals.VitalQuestions;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.web.problem.AddressCheck;
import datapunk.lake.web.request.Params;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.vertx.core.MultiMap;
import io.vertx.ext.web.Router;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The addresses of all questions about the lake, and how their parameters are read. */
public final class QuestionRoutes {
    private static final Pattern TILE_INDEX = Pattern.compile("\\d{1,6}");
    private static final Pattern DATE = Pattern.compile("\\d{4}-\\d{2}-\\d{2}");

    private static final List<Route> ROUTES = List.of(
            new Route("/api/summary", (owner, params) -> new Question.Summary(owner)),
            new Route("/api/tiles/:z/:x/:y.mvt", QuestionRoutes::tile),
            new Route("/api/ways/:z/:x/:y.mvt", QuestionRoutes::ways),
            new Route("/api/points", QuestionRoutes::points),
            new Route("/api/days", QuestionRoutes::days),
            new Route("/api/days/:day", QuestionRoutes::day),
            new Route("/api/nearest", QuestionRoutes::nearest),
            new Route("/api/shapes", QuestionRoutes::shapes),
            new Route("/api/entries", QuestionRoutes::entries),
            new Route("/api/entries/:id", QuestionRoutes::entry),
            new Route("/api/viewing-profiles", (owner, _) -> new EntryQuestions.ViewingProfiles(owner)),
            new Route("/api/entry-days", (owner, params) -> new EntryQuestions.EntryDays(owner, params.zone())),
            new Route("/api/histogram", QuestionRoutes::histogram),
            new Route("/api/devices", (owner, params) -> new Question.Devices(owner)),
            new Route("/api/sources", (owner, params) -> new Question.Sources(owner)),
            new Route("/api/series", QuestionRoutes::series),
            new Route("/api/vitals", (owner, params) -> new VitalQuestions.Kinds(owner, params.zone())),
            new Route("/api/vitals/days", (owner, params) -> new VitalQuestions.Days(owner, params.zone())),
            new Route("/api/vitals/series", QuestionRoutes::vitals),
            new Route("/api/vitals/workouts", QuestionRoutes::workouts),
            new Route("/api/vitals/workouts/:id", QuestionRoutes::workout),
            new Route("/api/vitals/sleep", QuestionRoutes::sleep),
            new Route("/api/life", (owner, params) -> new Question.Overview(owner, Optional.of(params.zone()))),
            new Route("/api/places/:id", QuestionRoutes::place),
            new Route("/api/moves/similar", QuestionRoutes::parseSimilarMoves),
            life(LifePart.STAYS),
            life(LifePart.MOVES),
            life(LifePart.DIARY),
            life(LifePart.UNASSIGNED),
            life(LifePart.NIGHTS),
            life(LifePart.TRIPS),
            life(LifePart.YEARS),
            life(LifePart.PLACES),
            life(LifePart.UNNAMED),
            life(LifePart.STATEMENTS),
            life(LifePart.RULES),
            life(LifePart.CARRIED),
            life(LifePart.NOTES),
            life(LifePart.OUTLIERS),
            life(LifePart.CORRECTIONS));

    private static final int MAX_ZOOM = 16;
    private static final int MAX_WAYS_ZOOM = 14;
    private static final int MAX_CURSOR_LENGTH = 256;
    private static final int MAX_SLEEP_DAYS = 366;

    private QuestionRoutes() {}

    /**
     * The address of one question.
     *
     * @param path each part of it that begins with a colon is a parameter, like those of the query
     * @param question reads the question from the parameters
     */
    private record Route(String path, Pattern pattern, BiFunction<Owner, Params, Question> question) {
        Route(String path, BiFunction<Owner, Params, Question> question) {
            this(path, Pattern.compile(path.replace(".", "\\.").replaceAll(":(\\w+)", "(?<$1>[^/]+)")), question);
        }
    }

    /** Adds a route for each question. */
    public static void add(Router router, AnswerSender answerSender) {
        for (Route route : ROUTES) {
            router.get(route.path()).handler(ctx -> answerSender.answer(ctx, route.question()));
        }
    }

    /**
     * Reads the question from an address of this API, such as {@code /api/tiles/5/16/10.mvt?from=2020-01-01}; fault
     * {@code parameter-malformed} when the address is not that of a question.
     */
    public static Question question(Owner owner, String address) {
        if (AddressCheck.problem(address).isPresent()) {
            throw unknown(address);
        }
        String path;
        MultiMap query = MultiMap.caseInsensitiveMultiMap();
        try {
            var decoder = new QueryStringDecoder(address);
            path = decoder.path();
            decoder.parameters().forEach(query::add);
        } catch (IllegalArgumentException e) {
            throw unknown(address);
        }
        for (Route route : ROUTES) {
            Matcher matcher = route.pattern().matcher(path);
            if (matcher.matches()) {
                var parts = new HashMap<String, String>();
                matcher.namedGroups().forEach((name, group) -> parts.put(name, matcher.group(group)));
                return route.question().apply(owner, new Params(parts, query));
            }
        }
        throw unknown(path);
    }

    private static RuntimeException unknown(String address) {
        return Fault.user(
                        "parameter-malformed",
                        "Parameter path must be the path of a tile or query, such as /api/tiles/5/16/10.mvt or"
                                + " /api/days/2024-05-01, not \"" + Params.brief(address) + "\".")
                .exception();
    }

    private static Question tile(Owner owner, Params params) {
        int z = index("z", params, MAX_ZOOM);
        int last = (1 << z) - 1;
        return new Question.Tile(owner, z, index("x", params, last), index("y", params, last), PeriodParser.of(params));
    }

    private static Question ways(Owner owner, Params params) {
        int z = index("z", params, MAX_WAYS_ZOOM);
        int last = (1 << z) - 1;
        return new Question.Ways(
                owner,
                z,
                index("x", params, last),
                index("y", params, last),
                PeriodParser.of(params),
                params.text("place"));
    }

    private static int index(String name, Params params, int max) {
        String text = params.text(name).orElse("");
        if (TILE_INDEX.matcher(text).matches() && Integer.parseInt(text) <= max) {
            return Integer.parseInt(text);
        }
        throw Params.malformed(
                name,
                "must be a whole number from 0 to " + max + " for this tile, not \"" + Params.brief(text) + "\".");
    }

    private static Question points(Owner owner, Params params) {
        Optional<String> device = params.text("device").map(text -> text.toLowerCase(Locale.ROOT));
        if (device.isPresent() && !device.get().matches("[0-9a-f]{1,16}")) {
            throw Params.malformed("device", "must be an ID from /api/devices (up to 16 hex digits).");
        }
        int limit = params.integer("limit", 5_000, 1, 50_000);
        return new Question.Points(
                owner,
                AreaParser.of(params),
                PeriodParser.of(params),
                device,
                limit,
                after(params),
                PeriodParser.asOf(params));
    }

    private static Optional<String> after(Params params) {
        Optional<String> after = params.text("after");
        if (after.isPresent() && after.get().length() > MAX_CURSOR_LENGTH) {
            throw Params.malformed("after", "must be the \"next\" value of a previous response.");
        }
        return after;
    }

    private static Question place(Owner owner, Params params) {
        String id = params.text("id").orElse("");
        if (!id.matches("[0-9a-z]{1,16}")) {
            throw Params.malformed("id", "must be an ID from /api/places.");
        }
        return new Question.PlaceVisits(owner, id);
    }

    private static Question parseSimilarMoves(Owner owner, Params params) {
        for (String name : List.of("from", "to")) {
            if (params.text(name).isEmpty()) {
                throw Params.malformed(name, "is required. Set from and to to the times of a move.");
            }
        }
        return new Question.SimilarMoves(owner, PeriodParser.of(params), limit(params));
    }

    private static Question day(Owner owner, Params params) {
        return new Question.Day(
                owner, PeriodParser.day("day", params.text("day").orElse("")));
    }

    private static Question days(Owner owner, Params params) {
        return new Question.Days(owner, AreaParser.of(params), PeriodParser.of(params));
    }

    private static Question nearest(Owner owner, Params params) {
        double lon = params.degrees("lon", 180);
        double lat = params.degrees("lat", 90);
        return new Question.Nearest(owner, lon, lat, params.integer("limit", 10, 1, 1_000), PeriodParser.of(params));
    }

    private static Route life(LifePart part) {
        return new Route(
                "/api/" + part.code(),
                (owner, params) ->
                        new Question.Life(owner, part, PeriodParser.of(params), limit(params), after(params)));
    }

    private static int limit(Params params) {
        return params.integer("limit", 1_000, 1, 10_000);
    }

    private static Question shapes(Owner owner, Params params) {
        String kind = params.text("kind").map(QuestionRoutes::sparse).orElse("");
        String order = params.text("order").orElse("oldest");
        if (!order.equals("oldest") && !order.equals("newest")) {
            throw Params.malformed("order", "must be oldest or newest, not \"" + Params.brief(order) + "\".");
        }
        return new Question.Shapes(
                owner,
                AreaParser.of(params),
                PeriodParser.of(params),
                kind,
                order.equals("newest"),
                limit(params),
                after(params));
    }

    private static Question entries(Owner owner, Params params) {
        return new EntryQuestions.Entries(owner, PeriodParser.of(params), params.zone());
    }

    private static Question entry(Owner owner, Params params) {
        return new EntryQuestions.Entry(owner, params.text("id").orElse(""), params.zone());
    }

    private static String sparse(String kind) {
        Predicate<ObservationKind> sparse = known -> known != ObservationKind.FIX && !known.isMeasured();
        return ObservationKind.of(kind)
                .filter(sparse)
                .map(ObservationKind::code)
                .orElseThrow(() -> kindUnknown(sparse));
    }

    private static Question series(Owner owner, Params params) {
        String kind = params.text("kind").orElse("");
        String by = params.text("by").orElse("day");
        return new Question.Series(
                owner,
                ObservationKind.of(kind)
                        .filter(ObservationKind::isMeasured)
                        .orElseThrow(() -> kindUnknown(ObservationKind::isMeasured)),
                PeriodParser.of(params),
                Arrays.stream(Step.values())
                        .filter(step -> step.name().equalsIgnoreCase(by))
                        .findAny()
                        .orElseThrow(() -> Params.malformed("by", "must be none, minute, quarter, hour or day.")),
                params.zone());
    }

    /** A period of local days, which cannot have a time of day. */
    private static Period dates(Params params) {
        for (String name : List.of("from", "to")) {
            if (!params.text(name).map(DATE.asMatchPredicate()::test).orElse(true)) {
                throw Params.malformed(name, "must be a date such as 2020-01-02.");
            }
        }
        return PeriodParser.of(params);
    }

    private static Question sleep(Owner owner, Params params) {
        Period dates = dates(params);
        if (params.text("from").isEmpty()
                || params.text("to").isEmpty()
                || dates.endDay() - dates.firstDay() > MAX_SLEEP_DAYS) {
            throw Params.malformed("to", "must be 1 to " + MAX_SLEEP_DAYS + " days after from. Both are required.");
        }
        return new VitalQuestions.Sleep(owner, dates, params.zone(), true, true);
    }

    private static Question workout(Owner owner, Params params) {
        String unit = params.text("unit").orElse("km");
        if (!unit.equals("km") && !unit.equals("mi")) {
            throw Params.malformed("unit", "must be km or mi, not \"" + Params.brief(unit) + "\".");
        }
        return new VitalQuestions.Workout(owner, params.text("id").orElse(""), unit.equals("mi"), params.zone());
    }

    private static Question vitals(Owner owner, Params params) {
        Period dates = dates(params);
        String by = params.text("by").orElse("day");
        return new VitalQuestions.Values(
                owner,
                params.text("kind")
                        .map(kind -> ObservationKind.of(kind)
                                .filter(VitalQuestions::isSeries)
                                .orElseThrow(() -> kindUnknown(VitalQuestions::isSeries))),
                dates,
                Arrays.stream(VitalQuestions.Interval.values())
                        .filter(interval -> interval.name().equalsIgnoreCase(by))
                        .findAny()
                        .orElseThrow(() -> Params.malformed("by", "must be day, month or year.")),
                params.zone());
    }

    private static Question workouts(Owner owner, Params params) {
        return new VitalQuestions.Workouts(
                owner, PeriodParser.of(params), params.integer("limit", 20, 1, 200), after(params), params.zone());
    }

    private static RuntimeException kindUnknown(Predicate<ObservationKind> wanted) {
        return Params.malformed(
                "kind",
                "must be one of "
                        + Arrays.stream(ObservationKind.values())
                                .filter(wanted)
                                .map(ObservationKind::code)
                                .collect(Collectors.joining(", "))
                        + ".");
    }

    private static Question histogram(Owner owner, Params params) {
        String by = params.text("by").orElse("month");
        return switch (by) {
            case "month", "day" -> new Question.Histogram(owner, by.equals("day"), PeriodParser.of(params));
            default -> throw Params.malformed("by", "must be month or day, not \"" + Params.brief(by) + "\".");
        };
    }
}
