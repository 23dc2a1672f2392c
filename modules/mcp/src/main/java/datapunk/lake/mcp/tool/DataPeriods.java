package datapunk.lake.mcp.tool;

import datapunk.lake.bus.search.SearchRequest.Sort;
import datapunk.lake.bus.store.vitals.VitalQuestions;
import datapunk.lake.model.kind.KindGroup;
import io.vertx.core.json.JsonObject;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the first and last day of each kind of data that the caller may read. */
final class DataPeriods {
    private DataPeriods() {}

    /** Search knows which kind a record counts as. It has neither points nor measurements, so those are added. */
    static JsonObject find(LakeView view, JsonObject summary) {
        var periods = new JsonObject();
        for (KindGroup kind : new TreeSet<>(view.allowed())) {
            var days = new TreeSet<LocalDate>();
            Stream.of(Sort.OLDEST, Sort.NEWEST)
                    .forEach(sort -> findDay(view, kind, sort).ifPresent(days::add));
            if (kind == KindGroup.PLACES) {
                addEnds(summary, days);
            } else if (kind == KindGroup.HEALTH) {
                Results.objects(view.query(new VitalQuestions.Kinds(view.owner(), "UTC")), "kinds").stream()
                        .filter(series -> view.allowsKind(series.getString("kind")))
                        .forEach(series -> addEnds(series, days));
            }
            if (!days.isEmpty()) {
                periods.put(
                        kind.code(),
                        JsonObject.of(
                                "first",
                                days.first().toString(),
                                "last",
                                days.last().toString()));
            }
        }
        return periods;
    }

    private static void addEnds(JsonObject source, Set<LocalDate> days) {
        for (String end : List.of("first", "last")) {
            if (source.getValue(end) instanceof String time) {
                days.add(LocalDate.parse(time.replaceFirst("T.*", "")));
            }
        }
    }

    private static Optional<LocalDate> findDay(LakeView view, KindGroup kind, Sort sort) {
        return view.searchFirst(kind.code(), sort).hits().stream()
                .findFirst()
                .flatMap(hit -> hit.date().or(() -> hit.time().map(time -> LocalDate.ofInstant(time, Arguments.UTC))));
    }
}
