package datapunk.lake.bus.store.correction;

import static datapunk.lake.bus.store.correction.CorrectionFields.date;
import static datapunk.lake.bus.store.correction.CorrectionFields.degrees;
import static datapunk.lake.bus.store.correction.CorrectionFields.device;
import static datapunk.lake.bus.store.correction.CorrectionFields.malformed;
import static datapunk.lake.bus.store.correction.CorrectionFields.metres;
import static datapunk.lake.bus.store.correction.CorrectionFields.mode;
import static datapunk.lake.bus.store.correction.CorrectionFields.modeDetail;
import static datapunk.lake.bus.store.correction.CorrectionFields.name;
import static datapunk.lake.bus.store.correction.CorrectionFields.note;
import static datapunk.lake.bus.store.correction.CorrectionFields.optionalPosition;
import static datapunk.lake.bus.store.correction.CorrectionFields.payload;
import static datapunk.lake.bus.store.correction.CorrectionFields.points;
import static datapunk.lake.bus.store.correction.CorrectionFields.radius;
import static datapunk.lake.bus.store.correction.CorrectionFields.requireOrder;
import static datapunk.lake.bus.store.correction.CorrectionFields.source;
import static datapunk.lake.bus.store.correction.CorrectionFields.subject;
import static datapunk.lake.bus.store.correction.CorrectionFields.time;
import static datapunk.lake.bus.store.correction.CorrectionFields.within;

import datapunk.lake.model.contact.BirthDate;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.Correction.AddMove;
import datapunk.lake.model.correction.Correction.AlbumEdit;
import datapunk.lake.model.correction.Correction.CarryDevice;
import datapunk.lake.model.correction.Correction.ChoosePlays;
import datapunk.lake.model.correction.Correction.ConfirmStay;
import datapunk.lake.model.correction.Correction.Delete;
import datapunk.lake.model.correction.Correction.DisableMode;
import datapunk.lake.model.correction.Correction.ExcludePoints;
import datapunk.lake.model.correction.Correction.HideStay;
import datapunk.lake.model.correction.Correction.LifeEdit;
import datapunk.lake.model.correction.Correction.LinkPerson;
import datapunk.lake.model.correction.Correction.MergeStays;
import datapunk.lake.model.correction.Correction.MovePhoto;
import datapunk.lake.model.correction.Correction.MoveStay;
import datapunk.lake.model.correction.Correction.NamePlace;
import datapunk.lake.model.correction.Correction.PhotoEdit;
import datapunk.lake.model.correction.Correction.Point;
import datapunk.lake.model.correction.Correction.PreferPayload;
import datapunk.lake.model.correction.Correction.RetimePhoto;
import datapunk.lake.model.correction.Correction.RetimeStay;
import datapunk.lake.model.correction.Correction.SetBirthday;
import datapunk.lake.model.correction.Correction.SetMode;
import datapunk.lake.model.correction.Correction.SetNote;
import datapunk.lake.model.correction.Correction.Span;
import datapunk.lake.model.correction.Correction.SplitStay;
import datapunk.lake.model.correction.NoteSubject;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Corrections as JSON, in the API and in the database. Positions are degrees, times instants of RFC 3339. */
public final class CorrectionJson {
    private CorrectionJson() {}

    /** Writes a correction. */
    public static JsonObject of(Correction correction) {
        return switch (correction) {
            case NamePlace(int lon, int lat, String name, int radius, String category) -> {
                JsonObject json = position("name-place", lon, lat).put("name", name);
                if (!category.isEmpty()) {
                    json.put("category", category);
                }
                yield radius == NamePlace.RADIUS ? json : json.put("radius", radius);
            }
            case MoveStay(long at, int lon, int lat, Optional<Span> within) ->
                withSpan(position("move-stay", lon, lat).put("at", text(at)), within);
            case RetimeStay stay -> of(stay);
            case MergeStays(long first, long last) ->
                kind("merge-stays").put("first", text(first)).put("last", text(last));
            case SplitStay(long at) -> kind("split-stay").put("at", text(at));
            case HideStay(long at, Optional<Span> within) ->
                withSpan(kind("hide-stay").put("at", text(at)), within);
            case ConfirmStay(long start, long end, int lon, int lat) ->
                position("confirm-stay", lon, lat).put("start", text(start)).put("end", text(end));
            case CarryDevice(long start, long end, String source, String device) ->
                kind("carry-device")
                        .put("start", text(start))
                        .put("end", text(end))
                        .put("source", source)
                        .put("device", device);
            case PreferPayload(String source, String payload, OptionalLong at) -> {
                JsonObject json = kind("prefer-payload").put("source", source).put("payload", payload);
                at.ifPresent(moment -> json.put("at", text(moment)));
                yield json;
            }
            case Delete(long start, long end) ->
                kind("delete").put("start", text(start)).put("end", text(end));
            case SetMode set -> of(set);
            case ChoosePlays(List<String> profiles, boolean previews) ->
                kind("choose-plays").put("profiles", new JsonArray(profiles)).put("previews", previews);
            case LinkPerson(String person, String other, boolean isSame) ->
                kind(isSame ? "link-person" : "unlink-person")
                        .put("person", person)
                        .put("other", other);
            case SetBirthday set -> of(set);
            case Correction.SetSource set -> SourceEditJson.write(set);
            case DisableMode(String mode) -> kind("disable-mode").put("mode", mode);
            case SetNote(NoteSubject subject, String text) ->
                kind("set-note").mergeIn(of(subject)).put("text", text);
            case AddMove move -> of(move);
            case PhotoEdit edit -> of(edit);
            case AlbumEdit edit -> AlbumEditJson.write(edit);
            case Correction.DocumentEdit edit -> DocumentEditJson.write(edit);
            case Correction.LinkPayment edit -> PaymentEditJson.write(edit);
            case LifeEdit edit -> LifeEditJson.write(edit);
            case ExcludePoints(List<Point> points) ->
                kind("exclude-points")
                        .put(
                                "points",
                                new JsonArray(points.stream()
                                        .map(point -> position(point.lon(), point.lat())
                                                .put("time", text(point.time())))
                                        .toList()));
        };
    }

    private static JsonObject of(SetBirthday set) {
        return kind("set-birthday")
                .put("birthday", set.birthday().map(BirthDate::text).orElse(""));
    }

    /** Writes the fields that identify the subject of a note. */
    public static JsonObject of(NoteSubject subject) {
        return switch (subject) {
            case NoteSubject.Day(LocalDate date) -> JsonObject.of("subject", "day", "date", date.toString());
            case NoteSubject.Place(int lon, int lat) ->
                JsonObject.of("subject", "place").mergeIn(position(lon, lat));
            case NoteSubject.Trip(LocalDate first, LocalDate last) ->
                JsonObject.of("subject", "trip", "first_day", first.toString(), "last_day", last.toString());
        };
    }

    private static JsonObject of(PhotoEdit edit) {
        JsonObject json = switch (edit) {
            case RetimePhoto retime ->
                kind("retime-photo").put("local_time", DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(retime.clock()));
            case MovePhoto move -> position("move-photo", move.lon(), move.lat());
        };
        return json.put("photo", edit.photo());
    }

    private static JsonObject of(RetimeStay stay) {
        JsonObject json = kind("retime-stay")
                .put("at", text(stay.at()))
                .put("start", text(stay.start()))
                .put("end", text(stay.end()));
        stay.place().ifPresent(place -> json.put("place", position(place.lon(), place.lat())));
        return withSpan(json, stay.within());
    }

    private static JsonObject of(SetMode set) {
        JsonObject json = kind("set-mode").put("at", text(set.at())).put("mode", set.mode());
        set.detail().ifPresent(detail -> json.put("mode_detail", detail));
        return withSpan(json, set.within());
    }

    private static JsonObject of(AddMove move) {
        JsonObject json = kind("add-move")
                .put("start", text(move.start()))
                .put("end", text(move.end()))
                .put("mode", move.mode());
        if (!move.detail().isEmpty()) {
            json.put("mode_detail", move.detail());
        }
        move.from().ifPresent(from -> json.put("from", position(from.lon(), from.lat())));
        move.to().ifPresent(to -> json.put("to", position(to.lon(), to.lat())));
        move.metres().ifPresent(metres -> json.put("metres", metres));
        return json;
    }

    private static JsonObject withSpan(JsonObject json, Optional<Span> within) {
        within.ifPresent(
                span -> json.put("within", JsonObject.of("start", text(span.start()), "end", text(span.end()))));
        return json;
    }

    private static JsonObject kind(String kind) {
        return new JsonObject().put("kind", kind);
    }

    private static JsonObject position(String kind, int lon, int lat) {
        return kind(kind).mergeIn(position(lon, lat));
    }

    private static JsonObject position(int lon, int lat) {
        return JsonObject.of("lon", lon / 1e7, "lat", lat / 1e7);
    }

    private static String text(long millis) {
        return Instant.ofEpochMilli(millis).toString();
    }

    /** Reads a correction; fault {@code correction-malformed} with a sentence that says what is wrong. */
    public static Correction read(JsonObject json) {
        return switch (String.valueOf(json.getValue("kind"))) {
            case "name-place" ->
                new NamePlace(
                        degrees(json, "lon", 180),
                        degrees(json, "lat", 90),
                        name(json),
                        radius(json),
                        CorrectionFields.readCategory(json));
            case "move-stay" ->
                new MoveStay(time(json, "at"), degrees(json, "lon", 180), degrees(json, "lat", 90), within(json));
            case "retime-stay" -> {
                requireOrder(json, "start", "end");
                yield new RetimeStay(
                        time(json, "at"),
                        time(json, "start"),
                        time(json, "end"),
                        within(json),
                        optionalPosition(json, "place"));
            }
            case "merge-stays" -> {
                requireOrder(json, "first", "last");
                yield new MergeStays(time(json, "first"), time(json, "last"));
            }
            case "split-stay" -> new SplitStay(time(json, "at"));
            case "hide-stay" -> new HideStay(time(json, "at"), within(json));
            case "confirm-stay" -> {
                requireOrder(json, "start", "end");
                yield new ConfirmStay(
                        time(json, "start"), time(json, "end"), degrees(json, "lon", 180), degrees(json, "lat", 90));
            }
            case "carry-device" -> {
                if (time(json, "start") >= time(json, "end")) {
                    throw malformed("end must be later than start.");
                }
                yield new CarryDevice(time(json, "start"), time(json, "end"), source(json), device(json));
            }
            case "prefer-payload" ->
                new PreferPayload(
                        source(json),
                        payload(json),
                        json.containsKey("at") ? OptionalLong.of(time(json, "at")) : OptionalLong.empty());
            case "delete" -> {
                requireOrder(json, "start", "end");
                yield new Delete(time(json, "start"), time(json, "end"));
            }
            case "set-mode" -> new SetMode(time(json, "at"), mode(json), within(json), modeDetail(json));
            case "choose-plays" -> CorrectionFields.readPlayChoice(json);
            case "link-person", "unlink-person" -> CorrectionFields.readPersonLink(json);
            case "set-birthday" -> CorrectionFields.readBirthday(json);
            case "disable-mode" -> disableMode(json);
            case "set-note" -> new SetNote(subject(json), note(json));
            case "retime-photo" -> new RetimePhoto(CorrectionFields.photo(json), CorrectionFields.localTime(json));
            case "move-photo" ->
                new MovePhoto(CorrectionFields.photo(json), degrees(json, "lon", 180), degrees(json, "lat", 90));
            case "add-move" -> addMove(json);
            case "exclude-points" -> new ExcludePoints(points(json));
            default -> readOther(json);
        };
    }

    private static Correction readOther(JsonObject json) {
        return AlbumEditJson.read(json)
                .or(() -> LifeEditJson.read(json))
                .or(() -> DocumentEditJson.read(json))
                .or(() -> SourceEditJson.read(json))
                .or(() -> PaymentEditJson.read(json))
                .orElseThrow(CorrectionJson::refuseKind);
    }

    private static RuntimeException refuseKind() {
        return malformed("kind must be name-place, move-stay, retime-stay, merge-stays, split-stay, hide-stay,"
                + " confirm-stay, carry-device, set-mode, add-move, exclude-points, set-note, disable-mode,"
                + " retime-photo, move-photo, choose-plays, link-person, unlink-person, set-home, dismiss-home,"
                + " name-trip, add-trip, merge-trips, dismiss-trip, mark-favourite, unmark-favourite, create-album,"
                + " rename-album, delete-album, add-to-album, remove-from-album, name-document, date-document,"
                + " link-payment, unlink-payment, set-birthday, set-source, prefer-payload or delete.");
    }

    private static DisableMode disableMode(JsonObject json) {
        if (mode(json).equals("walk")) {
            throw malformed("mode cannot be walk: walking cannot be turned off.");
        }
        return new DisableMode(mode(json));
    }

    private static AddMove addMove(JsonObject json) {
        requireOrder(json, "start", "end");
        return new AddMove(
                time(json, "start"),
                time(json, "end"),
                mode(json),
                optionalPosition(json, "from"),
                optionalPosition(json, "to"),
                metres(json),
                modeDetail(json).orElse(""));
    }
}
