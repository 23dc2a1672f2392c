package datapunk.lake.search.subject;

import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.model.Locality;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.index.Columns;
import datapunk.lake.search.subject.Fact.Label;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;

/** When and where an indexed record took place. */
record IndexedMoment(LocalDate day, long time, Site site) {

    /** Reads a document, unless it is far from the period. Its own position overrides the timeline. */
    static Optional<IndexedMoment> read(FactScan scan, Columns document, LongFunction<Locality> localities)
            throws IOException {
        long time = document.time(0);
        if (!scan.around.contains(time)) {
            return Optional.empty();
        }
        Site own = document.cell() != FeedItem.NO_CELL && scan.data.allows(KindGroup.PLACES)
                ? new Site(localities.apply(document.cell()))
                : Site.UNKNOWN;
        if (time == FeedItem.NO_TIME) {
            return Optional.of(new IndexedMoment(Fact.UNDATED, ItemId.NO_TIME, own));
        }
        LocalDate day = scan.timeline.findDay(time, own);
        if (document.isWallClock()) {
            LocalDateTime clock = LocalDateTime.ofInstant(Instant.ofEpochMilli(time), ZoneOffset.UTC);
            day = clock.toLocalDate();
            time = clock.atZone(scan.timeline.findZone(time, own)).toInstant().toEpochMilli();
        }
        scan.recorded.add(day);
        Site user = scan.timeline.locate(time);
        return Optional.of(new IndexedMoment(
                day, time, own.equals(Site.UNKNOWN) || own.locality().equals(user.locality()) ? user : own));
    }

    Fact describe(Columns document, String name, Map<Grouping, List<Label>> labels) throws IOException {
        long millis = Math.max(0, document.millis());
        return new Fact(
                day,
                time,
                time + millis,
                site,
                name,
                Optional.of(new ItemId(time, document.key().id())),
                millis > 0 ? Map.of(Measure.DURATION, millis / 1000.0) : Map.of(),
                labels);
    }
}
