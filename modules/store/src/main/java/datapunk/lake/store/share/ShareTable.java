package datapunk.lake.store.share;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.share.PrivacyZone;
import datapunk.lake.bus.store.share.Share;
import datapunk.lake.bus.store.share.ShareApi;
import datapunk.lake.bus.store.share.ShareContent;
import datapunk.lake.bus.store.share.SharedView;
import datapunk.lake.geo.privacy.RouteClipper;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Queries;
import datapunk.lake.pg.Writes;
import datapunk.lake.store.live.OwnDevices;
import datapunk.lake.store.query.QuestionHandler;
import datapunk.lake.store.query.scan.LakeSnapshot;
import io.vertx.core.Future;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers the calls of {@link ShareApi}. */
public final class ShareTable {
    private static final int MAX_SHARES = 200;
    private static final Fault TOO_MANY =
            Fault.user("too-many-shares", "An account can have " + MAX_SHARES + " valid links. Revoke one first.");
    private static final Fault EXPIRED = Fault.missing("share-expired", "This link has expired. Ask for a new one.");

    private final QuestionHandler snapshots;
    private final Queries queries;
    private final Queries writes;
    private final OwnDevices devices;

    /** What a new link is stored with. */
    private record Checked(ShareContent content, List<PrivacyZone> homes) {}

    /** Builds views from these snapshots, finds links in this pool, and writes through these connections. */
    public ShareTable(QuestionHandler snapshots, Pool pool, Writes writes) {
        this.snapshots = snapshots;
        this.queries = new Queries(pool, ShareTable.class);
        this.devices = new OwnDevices(pool);
        this.writes = new Queries(writes::run, ShareTable.class);
    }

    /** Starts to answer. */
    public void answer(Bus bus) {
        bus.answer(ShareApi.CREATE, this::create);
        bus.answer(
                ShareApi.LIST,
                asked -> queries.list("shares", row -> row, asked.owner().shard())
                        .map(ShareTable::readAll));
        bus.answer(
                ShareApi.REVOKE,
                asked -> writes.list(
                                "share_revoke", ShareTable::read, asked.owner().shard(), asked.id())
                        .map(ShareTable::requireOne));
        bus.answer(
                ShareApi.FIND,
                asked -> queries.list("share_find", ShareTable::readUnexpired, asked.tokenHash())
                        .map(ShareTable::requireOne));
        bus.answer(
                ShareApi.MARK_USED,
                asked -> queries.list("share_used", row -> row, asked.owner().shard(), asked.id())
                        .map(Done.DONE));
        bus.answer(
                ShareApi.VIEW,
                asked -> snapshots.read(asked.owner(), snapshot -> {
                    var privacy = new LinkPrivacy(snapshot, asked.content());
                    return view(snapshot, privacy.clipper(), asked.content(), Optional.empty());
                }));
        bus.answer(
                ShareApi.PREVIEW,
                asked -> snapshots.read(
                        asked.owner(),
                        snapshot -> preview(snapshot, new LinkPrivacy(snapshot, asked.content()), asked.content())));
    }

    private static SharedView preview(LakeSnapshot snapshot, LinkPrivacy privacy, ShareContent content) {
        return view(snapshot, privacy.clipper(), content, Optional.of(privacy.startChoices()));
    }

    private static SharedView view(
            LakeSnapshot snapshot, RouteClipper clipper, ShareContent content, Optional<LinkChoices> choices) {
        return switch (content) {
            case ShareContent.Days days -> new DaysView(snapshot, clipper, days, choices).build();
            case ShareContent.Album album -> new AlbumView(snapshot, clipper, album, choices).build();
            case ShareContent.Live live -> LiveView.build(snapshot, clipper, live, choices);
        };
    }

    private Future<Share> create(ShareApi.CreateShare asked) {
        Optional<String> device = asked.content() instanceof ShareContent.Live live ? live.device() : Optional.empty();
        return devices.require(asked.owner(), device)
                .compose(_ -> snapshots.read(asked.owner(), snapshot -> check(snapshot, asked.content())))
                .compose(checked -> insert(asked, checked));
    }

    private static Checked check(LakeSnapshot snapshot, ShareContent content) {
        LinkChoices.requirePlaces(snapshot, content);
        var privacy = new LinkPrivacy(snapshot, content);
        ShareContent checked = switch (content) {
            case ShareContent.Days days -> listOneByOne(days, preview(snapshot, privacy, days));
            case ShareContent.Album album ->
                new AlbumView(snapshot, privacy.clipper(), album, Optional.empty()).choosePhotos();
            case ShareContent.Live live -> live;
        };
        return new Checked(checked, privacy.listHomes());
    }

    /**
     * Lists the photos, so that a later import adds none to the link, and the hidden sleeping places, so that they stay
     * hidden when their nights are deleted or no longer recent.
     */
    private static ShareContent listOneByOne(ShareContent.Days days, SharedView view) {
        List<SharedView.SharedPhoto> shown = view.photos().toList();
        LinkChoices.requirePhotos(
                days.photos(),
                shown.stream().map(SharedView.SharedPhoto::items).toList(),
                "A photo must be from these days, and have a position outside your privacy zones and hidden places.");
        List<UUID> items = shown.stream().map(photo -> photo.id().item()).toList();
        Stream<String> sleepingPlaces = view.choices().places().stream()
                .filter(place -> place.isOftenSleptAt() && place.isHidden())
                .map(SharedView.PlaceChoice::id)
                .filter(id -> !days.shownPlaces().contains(id));
        List<String> hidden = Stream.concat(days.hiddenPlaces().stream(), sleepingPlaces)
                .distinct()
                .toList();
        return new ShareContent.Days(days.first(), days.last(), Optional.of(items), hidden, days.shownPlaces());
    }

    private Future<Share> insert(ShareApi.CreateShare asked, Checked checked) {
        Optional<ShareContent.Days> days =
                checked.content() instanceof ShareContent.Days some ? Optional.of(some) : Optional.empty();
        Optional<ShareContent.Album> album =
                checked.content() instanceof ShareContent.Album some ? Optional.of(some) : Optional.empty();
        List<PrivacyZone> homes = checked.homes();
        return writes.list(
                        "share_create",
                        ShareTable::read,
                        asked.owner().shard(),
                        asked.tokenHash(),
                        asked.passwordHash().orElse(null),
                        asked.title(),
                        days.map(ShareContent.Days::first).orElse(null),
                        days.map(ShareContent.Days::last).orElse(null),
                        days.flatMap(ShareContent.Days::photos)
                                .or(() -> album.flatMap(ShareContent.Album::photos))
                                .orElse(List.of())
                                .toArray(UUID[]::new),
                        checked.content() instanceof ShareContent.Live live
                                ? live.device().orElse(null)
                                : null,
                        asked.expires().atOffset(ZoneOffset.UTC),
                        MAX_SHARES,
                        homes.stream().map(PrivacyZone::id).toArray(UUID[]::new),
                        homes.stream().map(PrivacyZone::lon).toArray(Double[]::new),
                        homes.stream().map(PrivacyZone::lat).toArray(Double[]::new),
                        homes.stream().map(PrivacyZone::radius).toArray(Integer[]::new),
                        checked.content().hiddenPlaces().toArray(String[]::new),
                        album.map(ShareContent.Album::id).orElse(null),
                        checked.content().shownPlaces().toArray(String[]::new))
                .map(created -> created.stream().findAny().orElseThrow(TOO_MANY::exception));
    }

    private static ShareApi.Shares readAll(List<Row> rows) {
        return new ShareApi.Shares(
                rows.stream().map(ShareTable::read).toList(),
                rows.stream()
                        .collect(Collectors.toMap(row -> row.getUUID("id"), row -> row.getInteger("shown_photos"))),
                rows.stream().collect(Collectors.toMap(row -> row.getUUID("id"), row -> row.getInteger("chat_photos"))),
                rows.stream()
                        .filter(row -> row.getString("album_name") != null)
                        .collect(Collectors.toMap(row -> row.getUUID("id"), row -> row.getString("album_name"))));
    }

    private static Share requireOne(List<Share> found) {
        return found.stream().findAny().orElseThrow(ShareApi.UNKNOWN::exception);
    }

    private static Share readUnexpired(Row row) {
        if (row.getBoolean("expired")) {
            throw EXPIRED.exception();
        }
        return read(row);
    }

    private static ShareContent readContent(Row row, Instant created) {
        Optional<List<UUID>> photos = Optional.of(List.of(row.getArrayOfUUIDs("photos")));
        List<String> shown = List.of(row.getArrayOfStrings("shown_places"));
        if (row.getString("album") != null) {
            return new ShareContent.Album(row.getString("album"), photos, shown);
        }
        LocalDate first = row.getLocalDate("first_day");
        return first == null
                ? new ShareContent.Live(Optional.ofNullable(row.getString("device")), created, shown)
                : new ShareContent.Days(
                        first,
                        row.getLocalDate("last_day"),
                        photos,
                        List.of(row.getArrayOfStrings("hidden_places")),
                        shown);
    }

    private static Share read(Row row) {
        Instant created = row.getOffsetDateTime("created").toInstant();
        return new Share(
                new Owner(row.getInteger("shard_key")),
                row.getUUID("id"),
                row.getString("title"),
                readContent(row, created),
                Optional.ofNullable(row.getString("password_hash")),
                created,
                row.getOffsetDateTime("expires").toInstant(),
                Optional.ofNullable(row.getOffsetDateTime("last_used")).map(OffsetDateTime::toInstant));
    }
}
