package datapunk.lake.web.download;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.LifePart;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.export.ExportApi;
import datapunk.lake.bus.store.geofence.GeofenceApi;
import datapunk.lake.bus.store.share.PrivacyZone;
import datapunk.lake.bus.store.share.ZoneApi;
import datapunk.lake.model.Owner;
import datapunk.lake.model.export.ExportLayout;
import datapunk.lake.model.export.RecordShape;
import datapunk.lake.objects.originals.OriginalStore;
import datapunk.lake.web.export.ListPages;
import datapunk.lake.web.export.RecordFormat;
import datapunk.lake.web.geofence.GeofenceJson;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;

/** Writes an account or a period as a ZIP file; see {@code docs/using/export.md}. Blocks; for one virtual thread. */
final class AccountArchive {
    private static final List<LifePart> TIMELINE =
            List.of(LifePart.STAYS, LifePart.MOVES, LifePart.PLACES, LifePart.TRIPS, LifePart.NOTES);

    private final Bus bus;
    private final ExportProgress progress;
    private final Owner owner;
    private final ExportZip zip;
    private final Period period;

    AccountArchive(Bus bus, ExportProgress progress, ExportZip zip, Period period) {
        this.bus = bus;
        this.progress = progress;
        this.owner = progress.owner();
        this.zip = zip;
        this.period = period;
    }

    /** Writes it, with the originals in this store if there is one. Edits come first, so an import obeys them. */
    void write(Optional<OriginalStore> store) throws IOException {
        Optional<RelatedRecords> related = period.always()
                ? Optional.empty()
                : Optional.of(new RelatedRecords(
                        bus, progress, new ExportApi.FindRelated(owner, Optional.of(period), List.of())));
        var source = new RecordSource(
                bus,
                progress,
                period,
                record -> related.isEmpty() || related.get().admit(record));
        progress.expect(source.count(_ -> true), 0);
        Optional<Predicate<ItemId>> inPeriod =
                related.map(found -> id -> found.includes(id, id.hasTime() && period.contains(id.time())));
        Optional<ArchiveOriginals> originals =
                store.map(found -> new ArchiveOriginals(bus, progress, zip, found, inPeriod));
        if (originals.isPresent()) {
            originals.get().count();
        }
        if (related.isPresent()) {
            writePeriod(source, related.get());
        } else {
            writeAccount(source);
        }
        for (LifePart part : TIMELINE) {
            // A place has the totals of all time.
            if (period.always() || part != LifePart.PLACES) {
                zip.add("timeline-" + part.code() + ".ndjson", "derived", out -> writeList(part, out));
            }
        }
        if (originals.isPresent()) {
            originals.get().write();
        }
        zip.finish();
    }

    private void writeAccount(RecordSource source) throws IOException {
        writeEdits();
        writePrivacyZones(); // before the records, so that a truncated export protects what it has
        writeGeofences();
        for (RecordShape shape : RecordShape.values()) {
            writeRecords(shape.code(), source, shape, _ -> ExportApi.Versions.ALL);
        }
        writeRecords("items-hidden", source, RecordShape.ITEMS, _ -> ExportApi.Versions.HIDDEN);
    }

    /** Other edits, zones and geofences would reveal other times, and without marks an import would show hidden items. */
    private void writePeriod(RecordSource source, RelatedRecords related) throws IOException {
        related.writeEdits(zip);
        for (RecordShape shape : RecordShape.values()) {
            writeRecords(shape.code(), source, shape, RelatedRecords::chooseVersions);
        }
        related.writeMissing(zip);
    }

    private void writeRecords(
            String name,
            RecordSource source,
            RecordShape shape,
            Function<ExportApi.StreamSize, ExportApi.Versions> versions)
            throws IOException {
        zip.add(
                name + ".ndjson",
                "records",
                out -> source.write(
                        stream -> RecordShape.of(stream.kind()) == shape,
                        shape.kinds(),
                        versions,
                        RecordFormat.NDJSON,
                        out));
    }

    /** An import holds a file of edits in memory until its checksum is verified, so each page is a file. */
    private void writeEdits() throws IOException {
        ExportApi.EditLines page = readEdits("");
        for (int number = 1; number == 1 || !page.lines().isEmpty(); number++) {
            zip.add(String.format(Locale.ROOT, "edits-%04d.ndjson", number), "edits", page.lines());
            page = readEdits(page.next());
        }
    }

    private void writeGeofences() throws IOException {
        GeofenceApi.Geofences all = bus.ask(GeofenceApi.LIST, new GeofenceApi.ListGeofences(owner, Optional.empty()))
                .await();
        if (!all.geofences().isEmpty()) {
            zip.add(
                    ExportLayout.GEOFENCES,
                    "derived",
                    List.of(GeofenceJson.encodeGeoJson(all.geofences()).toString()));
        }
    }

    /** The unchanged zone of a home is left out, because any lake derives it again. */
    private void writePrivacyZones() throws IOException {
        List<String> lines = bus.ask(ZoneApi.LIST, new ZoneApi.ListZones(owner)).await().zones().stream()
                .filter(zone -> !zone.name().isEmpty()
                        || zone.radius() != PrivacyZone.MIN_RADIUS
                        || !zone.enabled()
                        || !zone.home())
                .map(zone -> JsonObject.of(
                                "name",
                                zone.name(),
                                "lon",
                                zone.lon(),
                                "lat",
                                zone.lat(),
                                "radius",
                                zone.radius(),
                                "enabled",
                                zone.enabled(),
                                "home",
                                zone.home())
                        .encode())
                .toList();
        if (!lines.isEmpty()) {
            zip.add(ExportLayout.PRIVACY_ZONES, "derived", lines);
        }
    }

    private ExportApi.EditLines readEdits(String after) {
        return bus.ask(ExportApi.READ_EDITS, new ExportApi.ReadEdits(owner, after))
                .await();
    }

    private long writeList(LifePart part, OutputStream out) throws IOException {
        var list = new ExportRequest.TimelineList(part, period, "ndjson");
        var count = new AtomicLong();
        ListPages.fromStore(bus, list.firstPage(owner), RequestScope.NONE).visitFrom(Optional.empty(), element -> {
            // A note on a place has no date, and is listed for every period.
            if (period.always() || !"place".equals(element.getString("subject"))) {
                ExportZip.writeLine(out, element.encode());
                count.incrementAndGet();
            }
        });
        return count.get();
    }
}
