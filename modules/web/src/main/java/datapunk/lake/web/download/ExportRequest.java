package datapunk.lake.web.download;

import datapunk.lake.bus.store.LifePart;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.export.ExportApi;
import datapunk.lake.bus.store.removal.SelectionApi;
import datapunk.lake.model.Item;
import datapunk.lake.model.Observation;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.model.export.RecordShape;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.model.kind.PlaceRecords;
import datapunk.lake.web.api.PeriodParser;
import datapunk.lake.web.export.RecordFormat;
import datapunk.lake.web.request.Params;
import io.vertx.core.MultiMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a request to {@code /api/export} asks for. */
sealed interface ExportRequest {
    /** The name of the file, without its date and extension. */
    String name();

    /** The file extension. */
    String extension();

    /** Stored records of some kinds. */
    record Records(String name, Set<ObservationKind> kinds, Period period, RecordFormat format)
            implements ExportRequest {
        @Override
        public String extension() {
            return format.code();
        }

        /** Whether it includes a stream. A group of kinds also selects by source. */
        boolean includes(ExportApi.StreamSize stream) {
            return kinds.contains(
                    KindGroup.of(name).isPresent() ? KindGroup.selectAs(stream.kind(), stream.feed()) : stream.kind());
        }

        /** Whether it includes a record of such a stream. No other group has what belongs to places. */
        boolean includesRecord(Observation record) {
            boolean isAboutPlaces = record instanceof Item item && PlaceRecords.include(item);
            return !isAboutPlaces || KindGroup.of(name).isEmpty();
        }
    }

    /** A list of the timeline. */
    record TimelineList(LifePart part, Period period, String extension) implements ExportRequest {
        @Override
        public String name() {
            return part.code();
        }

        /** The query for one page. */
        Question.Life firstPage(Owner owner) {
            return new Question.Life(owner, part, period, 2_000, Optional.empty());
        }
    }

    /** The whole account, or its records and timeline in a period. */
    record Archive(boolean originals, Period period) implements ExportRequest {
        @Override
        public String name() {
            return period.always() ? "export" : "period";
        }

        @Override
        public String extension() {
            return "zip";
        }
    }

    /** The items of a selection: a ZIP file, unless there is a format. */
    record Selected(UUID id, Optional<RecordFormat> format, boolean originals) implements ExportRequest {
        @Override
        public String name() {
            return "selection";
        }

        @Override
        public String extension() {
            return format.map(RecordFormat::code).orElse("zip");
        }
    }

    /** Reads a query. An unknown parameter is refused, because a mistyped filter would export more than intended. */
    static ExportRequest parse(MultiMap query) {
        for (String name : query.names()) {
            if (!List.of("kind", "from", "to", "format", "originals", "link", "selection")
                    .contains(name)) {
                throw Params.malformed(
                        Params.brief(name), "is unknown. Use kind, from, to, trip, selection, format or originals.");
            }
        }
        var params = new Params(query);
        Optional<String> format = params.text("format").map(text -> text.toLowerCase(Locale.ROOT));
        String originals = params.text("originals").orElse("false");
        if (!originals.matches("true|false")) {
            throw Params.malformed("originals", "must be true or false.");
        }
        if (query.contains("selection")) {
            return parseSelected(query, format.orElse("zip"), originals.equals("true"));
        }
        Period period = PeriodParser.of(params);
        if (!query.contains("kind")) {
            if (!format.orElse("zip").equals("zip")) {
                throw Params.malformed("kind", "is needed for a format other than zip. " + kindNames());
            }
            return new Archive(params.text("originals").map("true"::equals).orElse(period.always()), period);
        }
        if (originals.equals("true")) {
            throw Params.malformed("originals", "applies only to the whole account, a period or a trip. Omit kind.");
        }
        return parse(params.text("kind").orElse("").toLowerCase(Locale.ROOT), period, format.orElse("ndjson"));
    }

    private static Selected parseSelected(MultiMap query, String format, boolean originals) {
        if (Stream.of("kind", "from", "to").anyMatch(query::contains)) {
            throw Params.malformed("selection", "cannot be combined with kind, from, to or trip.");
        }
        requireFormat("a selection", format, List.of("zip", "ndjson", "csv", "geojson", "parquet"));
        if (originals && !format.equals("zip")) {
            throw Params.malformed("originals", "needs the format zip.");
        }
        String id =
                new Params(query).text("selection").filter(Params::isId).orElseThrow(SelectionApi.UNKNOWN::exception);
        return new Selected(
                UUID.fromString(id),
                Optional.of(format)
                        .filter(code -> !code.equals("zip"))
                        .map(code -> RecordFormat.valueOf(code.toUpperCase(Locale.ROOT))),
                originals);
    }

    private static ExportRequest parse(String kind, Period period, String format) {
        for (LifePart part : LifePart.values()) {
            if (part.code().equals(kind)) {
                requireFormat(kind, format, List.of("ndjson", "csv", "geojson", "gpx", "kml"));
                return new TimelineList(part, period, format);
            }
        }
        Set<ObservationKind> kinds = Stream.of(RecordShape.values())
                .filter(shape -> shape.code().equals(kind))
                .findAny()
                .map(RecordShape::kinds)
                .or(() -> ObservationKind.of(kind).map(Set::of))
                .or(() -> KindGroup.of(kind).map(group -> KindGroup.kinds(List.of(group))))
                .orElseThrow(
                        () -> Params.malformed("kind", "\"" + Params.brief(kind) + "\" is unknown. " + kindNames()));
        requireFormat(
                kind,
                format,
                Stream.of(RecordFormat.values())
                        .filter(known -> known.fits(kinds))
                        .map(RecordFormat::code)
                        .toList());
        return new Records(kind, kinds, period, RecordFormat.valueOf(format.toUpperCase(Locale.ROOT)));
    }

    private static void requireFormat(String kind, String format, List<String> fitting) {
        if (!fitting.contains(format)) {
            throw Params.malformed(
                    "format",
                    "\"" + Params.brief(format) + "\" is not available for " + kind + ". Use "
                            + String.join(", ", fitting) + ".");
        }
    }

    private static String kindNames() {
        return Stream.of(
                        Stream.of(RecordShape.values()).map(RecordShape::code),
                        Stream.of(LifePart.values()).map(LifePart::code),
                        Stream.of(KindGroup.values()).map(KindGroup::code),
                        Stream.of(ObservationKind.values()).map(ObservationKind::code))
                .flatMap(names -> names)
                .distinct()
                .collect(Collectors.joining(", ", "The kinds are ", "."));
    }
}
