package datapunk.lake.mcp.tool;

import datapunk.lake.bus.search.SearchApi;
import datapunk.lake.bus.store.EntryQuestions.Listening;
import datapunk.lake.model.kind.KindGroup;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;

/** Sums up what the user listened to in a period or at a place. */
public final class ListeningTool {
    private static final int DEFAULT_LIMIT = 10;

    /** The tool. */
    public static final Tool TOOL = new Tool(
            "get_listening",
            "Show top artists and tracks",
            """
            List the artists, tracks and shows (podcasts and audiobooks) that the user played most, in a period, at a \
            place or both. For "what did I listen to in Japan", use place Japan. A play that several services recorded \
            counts once. Plays shorter than 30 seconds count only as skipped, and seconds leaves out the \
            plays_without_length. For single plays, use search with the kind listening, or get_day.""",
            Set.of(KindGroup.WEB),
            new InputSchema()
                    .period()
                    .text(
                            "place",
                            "A country, region, town or named place where the user was at the time, if the key may"
                                    + " read places.")
                    .zone()
                    .integer("limit", 1, Listening.MAX_LIMIT, "Rows in each list. Default: " + DEFAULT_LIMIT + "."),
            ListeningTool::summarise);

    private ListeningTool() {}

    private static JsonObject summarise(LakeView view, Arguments arguments) {
        ZoneId zone = arguments.zone().orElse(Arguments.UTC);
        var anywhere = new Listening(
                view.owner(), List.of(arguments.period(zone)), arguments.integer("limit", DEFAULT_LIMIT), zone.getId());
        JsonObject found = view.query(arguments
                .text("place")
                .map(place -> new SearchApi.ReadVisits(view.owner(), view.allowed(), place))
                .map(request -> anywhere.within(
                        view.bus().ask(SearchApi.VISITS, request).await().periods()))
                .orElse(anywhere));
        JsonObject result = Results.pick(found, "plays", "seconds", "plays_without_length", "skipped", "sources");
        for (String list : List.of("artists", "tracks", "shows")) {
            List<JsonObject> rows = Results.objects(found, list).stream()
                    .map(row -> Results.pick(row, "name", "artist", "plays", "seconds"))
                    .toList();
            result.mergeIn(Results.pick(found, "total_" + list)).put(list, new JsonArray(rows));
        }
        return result;
    }
}
