package datapunk.lake.bus.store.export;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.correction.CorrectionJson;
import datapunk.lake.bus.store.removal.MarkScope;
import datapunk.lake.model.CleanJson;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.model.correction.Correction;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The edits of an export, for an account that imports them.
 *
 * @param untrashed the items that are shown although their source has them in its trash
 */
public record ExportedEdits(
        Owner owner,
        List<LiveSource> devices,
        List<MadeCorrection> corrections,
        List<Mark> marks,
        List<CorrectedTotal> totals,
        List<Untrashed> untrashed)
        implements BusMessage {
    /** A live device, which may be somebody else's. */
    public record LiveSource(String id, String name, boolean own) {}

    /** A correction, also as it was stored: the JSON of a deletion has its zone and the choice of originals too. */
    public record MadeCorrection(UUID id, Instant made, Correction correction, String json) {}

    /**
     * The mark of a hidden or deleted item.
     *
     * @param time its stored time in UTC milliseconds, or {@code Long.MIN_VALUE}
     * @param anyTime whether it also applies to this item at another time
     * @param entry the entry with which it was removed
     */
    public record Mark(
            UUID id,
            ObservationKind kind,
            int stream,
            long time,
            boolean anyTime,
            ItemId entry,
            boolean deleted,
            Instant made,
            MarkScope scope) {}

    /** An item with its stored time, and whether the user rather than a newer export has taken it out of the trash. */
    public record Untrashed(ItemId id, boolean isChosen) {}

    /** The count that applies to an interval, although its device had sent a larger one. Times are in milliseconds. */
    public record CorrectedTotal(ObservationKind kind, Feed feed, long start, int length, long device, double value) {}

    /** What was not imported, as sentences. */
    public record Skipped(List<String> sentences) implements BusMessage {}

    /** Reads the lines of a file. If any is invalid, the fault is {@code edit-malformed}. */
    public static ExportedEdits parse(Owner owner, List<String> lines) {
        List<LiveSource> devices = new ArrayList<>();
        List<MadeCorrection> corrections = new ArrayList<>();
        List<Mark> marks = new ArrayList<>();
        List<CorrectedTotal> totals = new ArrayList<>();
        List<Untrashed> untrashed = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            try {
                var json = new JsonObject(lines.get(i));
                switch (text(json, "type")) {
                    case "live-device" ->
                        devices.add(new LiveSource(
                                text(json, "id"), text(json, "name"), field(json, "own", Boolean.class)));
                    case "correction" -> corrections.add(correction(json));
                    case "corrected-total" -> totals.add(parseTotal(json));
                    case "hidden-item" -> marks.add(mark(json, false));
                    case "deleted-item" -> marks.add(mark(json, true));
                    case "untrashed-item" ->
                        untrashed.add(new Untrashed(readItem(json), field(json, "chosen", Boolean.class)));
                    default -> throw new IllegalArgumentException("type");
                }
            } catch (DecodeException | FaultException | IllegalArgumentException | DateTimeException _) {
                throw Fault.user(
                                "edit-malformed",
                                "Line " + (i + 2) + " is not a valid edit, so no edit of this file was imported.")
                        .exception();
            }
        }
        return new ExportedEdits(
                owner,
                List.copyOf(devices),
                List.copyOf(corrections),
                List.copyOf(marks),
                List.copyOf(totals),
                List.copyOf(untrashed));
    }

    private static MadeCorrection correction(JsonObject json) {
        JsonObject value = field(json, "correction", JsonObject.class);
        Correction correction = CorrectionJson.read(value);
        if (correction instanceof Correction.AddMove move
                && (move.from().isEmpty()
                        || move.to().isEmpty()
                        || move.metres().isEmpty())) {
            throw new IllegalArgumentException("correction");
        }
        if (value.containsKey("zone")) {
            var _ = ZoneId.of(text(value, "zone"));
        }
        return new MadeCorrection(
                UUID.fromString(text(json, "id")), made(json), correction, CleanJson.of(value.encode()));
    }

    /** Reads the ID of an item with its stored time, which is {@code Long.MIN_VALUE} if it has none. */
    private static ItemId readItem(JsonObject json) {
        UUID id = UUID.fromString(text(json, "id"));
        long time = json.getValue("time_ms") == null
                ? Long.MIN_VALUE
                : field(json, "time_ms", Number.class).longValue();
        if (time != Long.MIN_VALUE && !new ItemId(time, id).hasTime()) {
            throw new IllegalArgumentException("time_ms");
        }
        return new ItemId(time, id);
    }

    private static Mark mark(JsonObject json, boolean deleted) {
        ItemId item = readItem(json);
        return new Mark(
                item.item(),
                ObservationKind.of(text(json, "kind")).orElseThrow(IllegalArgumentException::new),
                field(json, "stream", Integer.class),
                item.time(),
                field(json, "any_time", Boolean.class),
                ItemId.parse(text(json, "entry")).orElseThrow(IllegalArgumentException::new),
                deleted,
                made(json),
                MarkScope.parse(json.containsKey("scope") ? field(json, "scope", JsonObject.class) : new JsonObject()));
    }

    private static CorrectedTotal parseTotal(JsonObject json) {
        return new CorrectedTotal(
                ObservationKind.of(text(json, "kind"))
                        .filter(ObservationKind::isCounter)
                        .orElseThrow(IllegalArgumentException::new),
                Feed.measured(text(json, "source")),
                field(json, "time_ms", Number.class).longValue(),
                field(json, "length_ms", Integer.class),
                Long.parseLong(text(json, "device")),
                field(json, "value", Number.class).doubleValue());
    }

    private static Instant made(JsonObject json) {
        return OffsetDateTime.parse(text(json, "made")).toInstant();
    }

    private static String text(JsonObject json, String name) {
        return field(json, name, String.class);
    }

    private static <T> T field(JsonObject json, String name, Class<T> type) {
        return Optional.ofNullable(json.getValue(name))
                .filter(type::isInstance)
                .map(type::cast)
                .orElseThrow(() -> new IllegalArgumentException(name));
    }
}
