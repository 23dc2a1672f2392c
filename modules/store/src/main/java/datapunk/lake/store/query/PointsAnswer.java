package datapunk.lake.store.query;

import com.fasterxml.jackson.core.JsonGenerator;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.model.table.FixTable;
import datapunk.lake.store.query.area.AreaFilter;
import datapunk.lake.store.query.json.JsonAnswer;
import datapunk.lake.store.query.row.Cursor;
import datapunk.lake.store.query.row.FixRowWriter;
import datapunk.lake.store.query.scan.BlockScan;
import datapunk.lake.store.query.scan.CandidateBlocks;
import datapunk.lake.store.query.scan.DayFixes;
import datapunk.lake.store.query.scan.DayKey;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.store.query.scan.StoredPart;
import datapunk.lake.store.query.scan.TimeOrder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Answers which fixes lie in an area and period, a page at a time. */
final class PointsAnswer {
    private static final int MAX_LIMIT = 50_000;
    private static final int MIN_READ = 4_000;

    private final LakeSnapshot snapshot;
    private final AreaFilter areaFilter;
    private final Period period;
    private final Optional<Long> device;
    private final Optional<Cursor> after;
    private final Optional<Long> asOf;
    private final int limit;
    private int given;
    private Optional<Cursor> last = Optional.empty();

    PointsAnswer(LakeSnapshot snapshot, Question.Points question) {
        this.snapshot = snapshot;
        this.areaFilter = AreaFilter.of(question.area());
        this.device = question.device().map(PointsAnswer::deviceId);
        this.after = question.after().map(Cursor::parse);
        this.period = after.map(c -> new Period(
                        Math.max(c.time(), question.period().from()),
                        question.period().to()))
                .orElse(question.period());
        this.asOf = question.asOf();
        this.limit = question.limit();
    }

    static Answer of(LakeSnapshot snapshot, Question.Points question) {
        if (question.limit() < 1 || question.limit() > MAX_LIMIT) {
            throw Fault.user("limit-out-of-range", "Request 1 to 50000 points at a time.")
                    .exception();
        }
        var points = new PointsAnswer(snapshot, question);
        return JsonAnswer.of(snapshot, points::write);
    }

    private static long deviceId(String hex) {
        if (!hex.matches("[0-9a-fA-F]{1,16}")) {
            throw Fault.user("device-unknown", "Invalid device. Use an ID from the device list.")
                    .exception();
        }
        return Long.parseUnsignedLong(hex, 16);
    }

    private void write(JsonGenerator out) throws IOException {
        out.writeNumberField("generation", snapshot.generation());
        writePage(out);
    }

    /** Writes columns, rows and the cursor of the next page. */
    void writePage(JsonGenerator out) throws IOException {
        var rows = new FixRowWriter(out);
        rows.begin();
        boolean more = page(rows);
        rows.end();
        if (more && last.isPresent()) {
            out.writeStringField("next", last.get().text());
        } else {
            out.writeNullField("next");
        }
    }

    /** Writes the page. @return whether there is another one */
    private boolean page(FixRowWriter rows) {
        if (period.from() >= period.to()) {
            return false;
        }
        Set<Long> without = device.map(this::liveStreamsWithout).orElse(Set.of());
        var candidates = new CandidateBlocks(snapshot, areaFilter, period);
        while (true) {
            List<DayKey> keys = candidates.next(Math.max(limit + 1 - given, MIN_READ));
            if (keys.isEmpty()) {
                return false;
            }
            List<StoredPart> parts = BlockScan.parts(
                    snapshot,
                    keys.stream().filter(key -> !without.contains(key.stream())).toList(),
                    period);
            if (!TimeOrder.each(
                    snapshot,
                    parts,
                    asOf,
                    (of, row) -> !period.contains(of.table().time(row)) || fix(rows, of, row))) {
                return true;
            }
        }
    }

    private Set<Long> liveStreamsWithout(long id) {
        return snapshot.rows("streams_without_device", id).stream()
                .map(row -> row.getLong(0))
                .collect(Collectors.toSet());
    }

    private boolean fix(FixRowWriter rows, DayFixes of, int row) {
        if (!matches(of, row)) {
            return true;
        }
        if (last.isPresent()) {
            return false;
        }
        given++;
        if (given == limit || snapshot.memory().isPageFull()) {
            last = Optional.of(Cursor.of(of.key().stream(), of.table(), row));
        }
        try {
            rows.row(of.table(), row, snapshot.feeds().getOrDefault(of.key().stream(), ""));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return true;
    }

    private boolean matches(DayFixes of, int row) {
        FixTable table = of.table();
        return (device.isEmpty() || table.devices()[row] == device.get())
                && areaFilter.has(table.lon(row) / 1e7, table.lat(row) / 1e7)
                && (after.isEmpty() || after.get().isBefore(of.key().stream(), table, row));
    }
}
