package datapunk.lake.store.timeline;

import datapunk.lake.bus.store.correction.CorrectionJson;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.Correction.AddTrip;
import datapunk.lake.model.correction.Correction.DateDocument;
import datapunk.lake.model.correction.Correction.DismissHome;
import datapunk.lake.model.correction.Correction.DocumentEdit;
import datapunk.lake.model.correction.Correction.LifeEdit;
import datapunk.lake.model.correction.Correction.LinkPayment;
import datapunk.lake.model.correction.Correction.MovePhoto;
import datapunk.lake.model.correction.Correction.MoveStay;
import datapunk.lake.model.correction.Correction.NameAlbum;
import datapunk.lake.model.correction.Correction.NameDocument;
import datapunk.lake.model.correction.Correction.NamePlace;
import datapunk.lake.model.correction.Correction.NameTrip;
import datapunk.lake.model.correction.Correction.PaymentLink;
import datapunk.lake.model.correction.Correction.Position;
import datapunk.lake.model.correction.Correction.RetimePhoto;
import datapunk.lake.model.correction.Correction.RetimeStay;
import datapunk.lake.model.correction.Correction.SetBirthday;
import datapunk.lake.model.correction.Correction.SetHome;
import datapunk.lake.model.correction.Correction.SetMode;
import datapunk.lake.model.correction.Correction.SetNote;
import datapunk.lake.model.correction.Correction.SetSource;
import datapunk.lake.model.correction.DateRange;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.day.ChangeBuilder;
import datapunk.lake.timeline.Timeline;
import datapunk.lake.timeline.life.Home;
import datapunk.lake.timeline.life.Life;
import datapunk.lake.timeline.track.Metres;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the values that a correction would replace, if the user has set them. Imported and derived values are left out,
 * because no correction destroys them.
 */
final class CorrectedValues {
    private final Connection connection;
    private final int shard;
    private final CorrectionRows rows;
    private final TimelineRows timeline;
    private final List<Correction> earlier;
    private @Nullable Life life;

    CorrectedValues(Connection connection, int shard) throws SQLException {
        this.connection = connection;
        this.shard = shard;
        this.rows = new CorrectionRows(connection, shard);
        this.timeline = new TimelineRows(connection, shard, new ChangeBuilder());
        this.earlier = rows.all();
    }

    /** Returns the fields as the API names them, or nothing if the correction replaces no value of the user. */
    Optional<JsonObject> find(Correction edit) throws SQLException {
        return switch (edit) {
            case SetNote note ->
                Optional.of(JsonObject.of(
                        "text",
                        findLatest(SetNote.class, old -> old.subject().equals(note.subject()))
                                .map(SetNote::text)
                                .orElse("")));
            case NamePlace name -> findPlaceName(name);
            case NameTrip trip -> findTripName(trip.days());
            case AddTrip trip -> findTripName(trip.days());
            case SetHome home -> findHomes(home.days());
            case DismissHome home -> findHomes(home.days());
            case RetimeStay stay -> findTimes(stay);
            case MoveStay stay -> findPosition(stay.at());
            case SetMode move -> findMode(move.at());
            case RetimePhoto photo ->
                findLatest(RetimePhoto.class, old -> old.photo().equals(photo.photo()))
                        .map(old -> old.clock().truncatedTo(ChronoUnit.MINUTES))
                        .map(clock -> JsonObject.of("local_time", clock.toString()));
            case MovePhoto photo ->
                pick(findLatest(MovePhoto.class, old -> old.photo().equals(photo.photo())), "lon", "lat");
            case NameAlbum album ->
                pick(findLatest(NameAlbum.class, old -> old.album().equals(album.album())), "name");
            case NameDocument document ->
                pick(findLatest(NameDocument.class, old -> isSameDocument(old, document)), "name");
            case DateDocument document ->
                pick(findLatest(DateDocument.class, old -> isSameDocument(old, document)), "date");
            case LinkPayment link ->
                pick(findLatest(LinkPayment.class, old -> isSameLink(old, link)), "kind", "link", "other", "at");
            case SetBirthday _ -> pick(findLatest(SetBirthday.class, _ -> true), "birthday");
            case SetSource source ->
                pick(
                        findLatest(
                                SetSource.class,
                                old -> old.source().equals(source.source())
                                        && old.interval().isPresent()),
                        "interval");
            default -> Optional.empty();
        };
    }

    private <T extends Correction> Optional<T> findLatest(Class<T> type, Predicate<T> isOnTarget) {
        return earlier.reversed().stream()
                .filter(type::isInstance)
                .map(type::cast)
                .filter(isOnTarget)
                .findFirst();
    }

    /** A correction whose fields are all empty has only removed an earlier one. */
    private static Optional<JsonObject> pick(Optional<? extends Correction> found, String... fields) {
        return found.map(CorrectionJson::of)
                .map(json -> {
                    var picked = new JsonObject();
                    List.of(fields).forEach(field -> picked.put(field, json.getValue(field, "")));
                    return picked;
                })
                .filter(picked -> picked.stream().anyMatch(field -> !"".equals(field.getValue())));
    }

    private static boolean isSameDocument(DocumentEdit a, DocumentEdit b) {
        return a.document().id().equals(b.document().id())
                || (a.document().content().isPresent()
                        && a.document().content().equals(b.document().content()));
    }

    /** A payment is either a transfer or a refund, so each of these links replaces the other. */
    private static boolean isSameLink(LinkPayment a, LinkPayment b) {
        List<PaymentLink> roles = List.of(PaymentLink.TRANSFER, PaymentLink.REFUND);
        return a.payment().equals(b.payment())
                && (a.link() == b.link() || (roles.contains(a.link()) && roles.contains(b.link())));
    }

    /** The position is that of the new name, which tells the places of one request apart. */
    private Optional<JsonObject> findPlaceName(NamePlace name) throws SQLException {
        List<Position> places = Statements.inline(connection)
                .query("select lon, lat from place where shard_key = ?", shard)
                .list(row -> new Position(row.getInt(1), row.getInt(2)));
        Position place = findPlace(places, name);
        Predicate<NamePlace> isHere = old -> measure(place, old) <= NamePlace.RADIUS
                && findPlace(places, old).equals(place);
        return pick(findLatest(NamePlace.class, isHere), "name", "category")
                .map(values -> values.put("lon", name.lon() / 1e7).put("lat", name.lat() / 1e7));
    }

    private static Position findPlace(List<Position> places, NamePlace name) {
        return places.stream()
                .filter(place -> measure(place, name) <= NamePlace.RADIUS)
                .min(Comparator.comparingDouble(place -> measure(place, name)))
                .orElse(new Position(name.lon(), name.lat()));
    }

    private static double measure(Position place, NamePlace name) {
        double cos = Math.cos(Math.toRadians(place.lat() / 1e7));
        return Metres.between(place.lon(), place.lat(), name.lon(), name.lat(), cos);
    }

    private Optional<JsonObject> findTripName(DateRange days) throws SQLException {
        return isEdited(days, old -> old instanceof NameTrip || old instanceof AddTrip)
                ? deriveLife().findTrip(days).map(trip -> JsonObject.of("name", trip.name()))
                : Optional.empty();
    }

    /** The present home has no last day, because each new day would change it. */
    private Optional<JsonObject> findHomes(DateRange days) throws SQLException {
        if (!isEdited(days, old -> old instanceof SetHome || old instanceof DismissHome)) {
            return Optional.empty();
        }
        Life derived = deriveLife();
        var homes = new JsonArray();
        for (Home home : derived.homes()) {
            boolean isPresent = !derived.days().isEmpty()
                    && !home.to().isBefore(derived.days().getLast().date());
            LocalDate last = isPresent ? DateRange.ALWAYS.last() : home.to();
            if (home.role() == Home.Role.HOME && new DateRange(home.from(), last).overlaps(days)) {
                homes.add(describePosition(home.lon(), home.lat())
                        .put("first_day", home.from().toString())
                        .put("last_day", isPresent ? "" : last.toString()));
            }
        }
        return Optional.of(JsonObject.of(
                "homes",
                homes,
                "first_day",
                days.first().toString(),
                "last_day",
                days.last().toString()));
    }

    private boolean isEdited(DateRange days, Predicate<LifeEdit> isRelevant) {
        return findLatest(LifeEdit.class, isRelevant.and(old -> old.days().overlaps(days)))
                .isPresent();
    }

    private Life deriveLife() throws SQLException {
        if (life == null) {
            life = rows.deriveLife(timeline.read(TimelineRows.FIRST, TimelineRows.LAST), earlier);
        }
        return life;
    }

    /** Another edit may have moved the stay away from the moment that names it. */
    private Optional<JsonObject> findTimes(RetimeStay edit) throws SQLException {
        var wanted = new Correction.Span(Math.min(edit.start(), edit.at()), Math.max(edit.end(), edit.at() + 1));
        var stays = readAround(wanted.start(), wanted.end()).stays();
        return stays.stream()
                .filter(stay -> stay.start() <= edit.at() && edit.at() < stay.end())
                .findAny()
                .or(() -> stays.stream()
                        .filter(stay -> wanted.coversMostOf(stay.start(), stay.end()))
                        .max(Comparator.comparingLong(stay -> wanted.overlap(stay.start(), stay.end()))))
                .filter(stay -> findLatest(
                                RetimeStay.class, old -> old.start() < stay.end() && stay.start() < old.end())
                        .isPresent())
                .map(stay -> JsonObject.of("start", formatTime(stay.start()), "end", formatTime(stay.end())));
    }

    private Optional<JsonObject> findPosition(long at) throws SQLException {
        return readAround(at, at + 1).stays().stream()
                .filter(stay -> at < stay.end())
                .filter(stay -> findLatest(MoveStay.class, old -> stay.start() <= old.at() && old.at() < stay.end())
                        .isPresent())
                .findAny()
                .map(stay -> describePosition(stay.lon(), stay.lat()));
    }

    private Optional<JsonObject> findMode(long at) throws SQLException {
        return readAround(at, at + 1).moves().stream()
                .filter(move -> move.isCorrected() && at < move.end())
                .findAny()
                .map(move -> JsonObject.of("mode", move.mode().code(), "mode_detail", move.detail()));
    }

    private Timeline readAround(long start, long end) throws SQLException {
        return timeline.read(timeline.startBefore(start), end);
    }

    private static JsonObject describePosition(int lon, int lat) {
        return JsonObject.of("lon", lon / 1e7, "lat", lat / 1e7);
    }

    private static String formatTime(long millis) {
        return Instant.ofEpochMilli(millis).toString();
    }
}
