package datapunk.lake.mcp.tool;

import static datapunk.lake.bus.search.HistoryQueryReader.listCodes;

import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.search.AnswersApi;
import datapunk.lake.bus.search.AnswersApi.Asker;
import datapunk.lake.bus.search.AnswersApi.Compute;
import datapunk.lake.bus.search.AnswersApi.SubjectSummary;
import datapunk.lake.bus.search.ComparedSides;
import datapunk.lake.bus.search.HistoryConditions.Channel;
import datapunk.lake.bus.search.HistoryConditions.Direction;
import datapunk.lake.bus.search.HistoryConditions.Mode;
import datapunk.lake.bus.search.HistoryConditions.Service;
import datapunk.lake.bus.search.HistoryConditions.Sport;
import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.search.HistoryQuery.Operation;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.bus.search.HistoryQueryReader;
import io.vertx.core.json.JsonObject;
import java.time.DayOfWeek;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Answers a structured question. The search module restricts it to the caller's kinds. */
public final class AnswerTool {
    private static final int MAX_ROWS = 200;

    private static final String DESCRIPTION = """
            Compute an exact answer about the user's history: where, when first, last or next, how often, how much, \
            which most or least, or a comparison. Prefer this to adding up pages of other tools. The subjects, with \
            their measures and own arguments:
            SUBJECTS
            Most take place, weekdays, from, to, hours, min, max, without, the measure days, and by hour, day, week, \
            month, year, weekday, place, town or country. For example, days in each country are operation=rank \
            subject=days by=country, the longest run is operation=largest subject=workouts sport=run measure=distance, \
            and days with over 12000 steps are operation=count subject=steps measure=days min=12001. The average steps on days with a \
            run are operation=average subject=steps relation=same-day related={"subject":"workouts","sport":"run"}. Days are local to \
            where the user was. The unit m is metres and s is seconds. Tell the user about days_without_data, \
            records_without_value, ties (others with the winning value) and from_photos (days known only from photos). \
            Money is in amounts, one for each currency: never add or convert them, and mention sources, scans_pending and payments_without_place. \
            A result with unanswered is not zero; if a name or anchor is ambiguous, call again with a candidate's interpretation.""";

    /** The name of the tool. */
    public static final String NAME = "answer_question";

    private AnswerTool() {}

    static Tool create(List<SubjectSummary> subjects) {
        String description = DESCRIPTION.replace("SUBJECTS", SubjectList.write(subjects));
        return new Tool(NAME, "Answer a question", description, Tool.ANY_KIND, describeInput(), AnswerTool::answer);
    }

    private static InputSchema describeInput() {
        var schema = new InputSchema()
                .choice(
                        "operation",
                        listCodes(Operation.class),
                        "rank lists groups, largest first; smallest with by lists them in reverse. list gives records,"
                                + " newest first or sorted by the measure. compare needs sides.")
                .choice("subject", listCodes(Subject.class), "What the question is about.")
                .choice(
                        "measure",
                        listCodes(Measure.class),
                        "What is added up or compared. Each subject has a default.")
                .choice(
                        "by",
                        listCodes(Grouping.class),
                        "The groups of a rank, the different things to count, or the interval of an average."
                                + " With largest or smallest, day finds the day with that sum.")
                .period()
                .text("time", "The local time as HH:mm, for at.");
        addConditions(schema);
        addLimits(schema);
        addRelation(schema);
        return schema.objects(
                        "sides",
                        2,
                        ComparedSides.MAX_SIDES,
                        "For compare, the arguments in which each side differs, such as [{\"mode\":\"cycle\"},"
                                + "{\"mode\":\"car\"}]. The operation of a side is total, or else count or average.")
                .zone()
                .integer("limit", 1, MAX_ROWS, "Rows per page. Default: 10, or all countries or stays.")
                .integer("offset", 0, Integer.MAX_VALUE, "The number of rows to skip, of total_rows.")
                .required("operation", "subject");
    }

    private static void addConditions(InputSchema schema) {
        schema.text("place", "A country, region, town or named place.")
                .text("place_id", "An id from list_places, or the ISO code of a country.")
                .text("person", "A person's name.")
                .text("person_id", "An id from list_people.")
                .choice("channel", listCodes(Channel.class), "written is email and chat together. Default: all.")
                .choice("service", listCodes(Service.class), "The service that the records come from.")
                .choice("direction", listCodes(Direction.class), "The direction of contact or moves.")
                .choice("mode", listCodes(Mode.class), "The mode of moves.")
                .choice("sport", listCodes(Sport.class), "The sport of workouts.")
                .text("artist", "The artist of plays.")
                .text("track", "The title of a track.")
                .choices("weekdays", listCodes(DayOfWeek.class), "Only these days of the week.")
                .text(
                        "kind",
                        "For health, a series such as weight, heart_rate, resting_heart_rate, active_energy or floors."
                                + " For sleep: deep_sleep, rem_sleep, light_sleep or awake. For watches: film or episode."
                                + " For visits and days, a kind of place such as museum or hotel."
                                + " For purchases: hotel, flight, train, bus, car, event, restaurant, order or booking.")
                .text("title", "Words of a title, series, counterparty or purchase.")
                .text("currency", "For spending and purchases, a code such as EUR.")
                .text(
                        "shows",
                        "For a count of photos, what they show, such as dogs. The result is approximate: say \"about\", and \"none found\" instead of zero.");
    }

    private static void addLimits(InputSchema schema) {
        schema.text(
                        "hours",
                        "Local times such as 15:00-18:00 or 22:00-05:00. A count goes by the start, and a duration is"
                                + " cut to the hours.")
                .number("min", "The smallest amount of a record that counts, in the unit of bounded.")
                .number("max", "The largest amount of a record that counts.")
                .choice(
                        "bounded",
                        listCodes(Measure.class),
                        "The measure of min and max. Default: that of the question or subject. count limits a day's"
                                + " steps or number of records. With operation=count measure=days by=day, they limit"
                                + " each day's total.")
                .flag("without", "With count, counts the days that have no matching record.");
    }

    private static void addRelation(InputSchema schema) {
        schema.object(
                        "related",
                        "Limits the question to the time of other records, the anchors. It has the arguments of a"
                                + " question, such as {\"subject\":\"workouts\",\"sport\":\"run\"}. All its records count,"
                                + " or one with the operation first, last, next, largest or smallest.")
                .choice(
                        "relation",
                        HistoryQueryReader.listRelations(),
                        "How the records lie relative to an anchor. since includes its first day.")
                .text(
                        "related_days",
                        "A day such as 1 or a range such as 1-7, counted from each anchor, for before and after; 0 is"
                                + " the rest of its own day. For same-day, they count from its first day, or are last.")
                .flag("related_unique", "Whether several anchors are returned as candidates instead of used together.")
                .text("related_start", "The start of the chosen anchor, from a candidate.");
    }

    private static JsonObject answer(LakeView view, Arguments arguments) {
        var reader = new HistoryQueryReader(name -> readParameter(arguments, name));
        var asker = new Asker(view.owner(), view.allowed(), arguments.zone().orElse(Arguments.UTC), 0);
        int limit = arguments.integer("limit", 0);
        var request = new Compute(
                asker,
                reader.read(),
                arguments.integer("offset", 0),
                limit == 0 ? OptionalInt.empty() : OptionalInt.of(limit));
        return RecordJson.write(
                view.bus().ask(AnswersApi.COMPUTE, request, view.request()).await());
    }

    /** A blank text and an empty list are absent. */
    private static Optional<String> readParameter(Arguments arguments, String name) {
        Object value = arguments.values().get(name);
        if (value == null || value instanceof String) {
            return arguments.text(name);
        }
        return Optional.of(HistoryQueryReader.toParameter(value)).filter(text -> !text.isEmpty());
    }
}
