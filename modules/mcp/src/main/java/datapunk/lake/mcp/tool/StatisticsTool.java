package datapunk.lake.mcp.tool;

import datapunk.lake.bus.search.SearchRequest.Sort;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.feed.FeedApi;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.kind.ForeignParts;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.model.kind.RecordNoun;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Counts the records that the caller may read, and summarises each year of the timeline. */
public final class StatisticsTool {
    private static final Paging PAGING = new Paging(25, 100);
    private static final List<String> FILES = List.of(ObservationKind.DOCUMENT.code(), ObservationKind.CONTACT.code());

    /** The tool. */
    public static final Tool TOOL = new Tool(
            "get_statistics",
            "Show statistics",
            """
            Show which kinds of data the key may read, and how many records of each kind the lake holds in all. If \
            the key may read places, also summarise each year, newest first: distance (metres) and minutes by travel \
            mode, trips, nights away and countries. To count other records by year, use search. If the result has \
            next_offset, there are more years.""",
            Tool.ANY_KIND,
            new InputSchema()
                    .integer("year", 1, 9998, "Summarise only this year. Record counts are always for all time.")
                    .flag("periods", "Whether to add the first and last day of each kind of data. Default: false.")
                    .paging(PAGING),
            StatisticsTool::statistics);

    private StatisticsTool() {}

    /** The files of chats are counted under their own kinds, but only for a key that may read them. */
    private static void countChatFiles(LakeView view, JsonObject records) {
        Set<ObservationKind> readable = KindGroup.kinds(ForeignParts.listGroupsOfChatFiles(view.allowed()));
        for (String kind : view.listChatFiles().values()) {
            boolean isReadable =
                    ObservationKind.of(kind).filter(readable::contains).isPresent();
            if (view.allowsKind(kind) != isReadable) {
                records.put(kind, records.getLong(kind, 0L) + (isReadable ? 1 : -1));
            }
        }
    }

    /** Only search knows which files are statements or have positions. */
    private static void countFiles(LakeView view, JsonObject records) {
        for (String kind : FILES) {
            if (!view.listWithheld().isEmpty() && records.getLong(kind, 0L) > 0) {
                records.put(kind, view.searchFirst(kind, Sort.NEWEST).counts().total());
            }
        }
    }

    /** Region events and the like are counted under their own kinds, but only for a key that may read places. */
    private static void countPlaceRecords(LakeView view, JsonObject records) {
        boolean hasPlaces = view.allows(KindGroup.PLACES);
        FeedApi.PlaceCounts counts = view.bus()
                .ask(FeedApi.PLACE_COUNTS, new FeedApi.CountPlaces(view.owner()), view.request())
                .await();
        counts.kinds().forEach((kind, count) -> {
            if (view.allowsKind(kind) != hasPlaces) {
                records.put(kind, records.getLong(kind, 0L) + (hasPlaces ? count : -count));
            }
        });
    }

    /** Albums have the kind {@code memory}, but belong to photos. */
    private static void countAlbums(LakeView view, JsonObject records, long albums) {
        String kind = ObservationKind.MEMORY.code();
        long readable = records.getLong(kind, 0L)
                - (view.allowsKind(kind) ? albums : 0)
                + (view.allows(KindGroup.PHOTOS) ? albums : 0);
        if (readable > 0) {
            records.put(kind, readable);
        } else {
            records.remove(kind);
        }
    }

    /** Other records add days, and photos add towns and countries, so only the readable ones count. */
    private static JsonObject readOverview(LakeView view) {
        var question = new Question.Overview(
                view.owner(),
                Optional.of("UTC"),
                view.allowed().stream().sorted().toList());
        return Objects.requireNonNullElse(view.query(question).getJsonObject("life"), JsonObject.of());
    }

    private static JsonObject statistics(LakeView view, Arguments arguments) {
        int only = arguments.integer("year", 0);
        if (only != 0 && !view.allows(KindGroup.PLACES)) {
            throw view.forbidden("places, on which the summary of a year is based");
        }
        JsonObject summary = view.query(new Question.Summary(view.owner()));
        var records = new JsonObject();
        summary.getJsonObject("features").stream()
                .filter(count -> view.allowsKind(count.getKey()))
                .forEach(count -> records.put(count.getKey(), count.getValue()));
        countAlbums(view, records, summary.getJsonObject("counts").getLong(RecordNoun.ALBUM.code(), 0L));
        countPlaceRecords(view, records);
        countChatFiles(view, records);
        countFiles(view, records);
        records.fieldNames().removeIf(kind -> records.getLong(kind) <= 0);
        JsonObject result = JsonObject.of("readable_kinds", new JsonArray(view.allowedCodes()), "records", records);
        if (arguments.flag("periods", false)) {
            result.put("periods", DataPeriods.find(view, summary));
        }
        if (!view.allows(KindGroup.PLACES)) {
            return result;
        }
        JsonObject overview = readOverview(view);
        result.put(
                "location_history",
                JsonObject.of("points", summary.getValue("fixes"))
                        .mergeIn(Results.pick(summary, "first", "last", "days"))
                        .put("countries", Results.objects(overview, "countries").size()));
        List<JsonObject> years = Results.objects(overview, "years").reversed().stream()
                .filter(year -> only == 0 || year.getInteger("year") == only)
                .map(year -> Results.pick(
                        year,
                        "year",
                        "days",
                        "distance_m",
                        "minutes",
                        "trips",
                        "nights_away",
                        "countries",
                        "towns",
                        "places"))
                .toList();
        return PAGING.add(result, "years", years, arguments);
    }
}
