package datapunk.lake.web.share;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.share.ShareApi;
import datapunk.lake.bus.store.share.ShareContent;
import datapunk.lake.web.request.BodyFields;
import io.vertx.core.json.JsonArray;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/** The body of a request that creates or previews a link. */
record ShareRequest(String title, ShareContent content, Instant expires, Optional<String> password) {
    private static final int MAX_DAYS = 366;
    private static final int MAX_LIVE_DAYS = 30;
    private static final int MAX_PLACES = 200;
    private static final int MIN_PASSWORD = 8;
    private static final int MAX_PASSWORD = 200;
    private static final Pattern PASSWORD =
            Pattern.compile("[^\\p{Cc}\\p{Cs}]{" + MIN_PASSWORD + "," + MAX_PASSWORD + "}");
    private static final Pattern DATE = Pattern.compile("(?!0000)\\d{4}-\\d\\d-\\d\\d");
    private static final String PHOTO_IDS = "true, false or a list of IDs from GET /api/photos";

    static ShareRequest parse(RoutingContext ctx, Instant now) {
        BodyFields body = BodyFields.read(ctx);
        boolean isLive = Boolean.TRUE.equals(body.json().getValue("live"));
        body.find("live", Boolean.class);
        ShareContent content =
                isLive ? parseLive(body, now) : body.json().containsKey("album") ? parseAlbum(body) : parseDays(body);
        int maxDays = isLive ? MAX_LIVE_DAYS : MAX_DAYS;
        Instant expires = body.parse("expires", "a timestamp such as 2030-01-31T00:00:00Z", Instant::parse)
                .orElse(now.plus(isLive ? Duration.ofHours(1) : Duration.ofDays(30)))
                .truncatedTo(ChronoUnit.SECONDS);
        // The hour allows for a client whose clock is ahead.
        if (!expires.isAfter(now)
                || expires.isAfter(now.plus(Duration.ofDays(maxDays).plusHours(1)))) {
            throw BodyFields.malformed("The link must expire in the future, within " + maxDays + " days.");
        }
        Optional<String> password = body.find(
                "password",
                String.class,
                "text of " + MIN_PASSWORD + " to " + MAX_PASSWORD + " characters, without tabs or line breaks",
                PASSWORD.asMatchPredicate());
        return new ShareRequest(body.findLine("title").orElse(""), content, expires, password);
    }

    private static ShareContent parseLive(BodyFields body, Instant now) {
        body.allow("live", "device", "shown_places", "title", "expires", "password");
        return new ShareContent.Live(
                body.find("device", String.class, "a device ID", id -> id.matches("[a-z0-9-]{1,100}")),
                now,
                parsePlaces(body, "shown_places"));
    }

    private static ShareContent parseAlbum(BodyFields body) {
        body.allow("album", "photos", "shown_places", "title", "expires", "password", "live");
        String expected = "an ID from GET /api/photos/albums";
        String id = body.find("album", String.class, expected, text -> !text.isEmpty() && text.indexOf(0) < 0)
                .orElseThrow(() -> BodyFields.invalid("album", expected));
        return new ShareContent.Album(id, findPhotos(body, true), parsePlaces(body, "shown_places"));
    }

    private static ShareContent parseDays(BodyFields body) {
        body.allow("from", "to", "photos", "hidden_places", "shown_places", "title", "expires", "password", "live");
        LocalDate first = findDate(body, "from")
                .orElseThrow(
                        () -> BodyFields.malformed(
                                "Give the first day in the field from, an album in the field album, or set live to true to share your position."));
        LocalDate last = findDate(body, "to").orElse(first);
        if (last.isBefore(first) || ChronoUnit.DAYS.between(first, last) >= MAX_DAYS) {
            throw BodyFields.malformed(
                    "The last day must not be before the first, and a link can show at most " + MAX_DAYS + " days.");
        }
        return new ShareContent.Days(
                first,
                last,
                findPhotos(body, false),
                parsePlaces(body, "hidden_places"),
                parsePlaces(body, "shown_places"));
    }

    /** Returns nothing for all photos. */
    private static Optional<List<UUID>> findPhotos(BodyFields body, boolean areAllByDefault) {
        return switch (body.find("photos", Object.class, PHOTO_IDS, _ -> true).orElse(areAllByDefault)) {
            case Boolean all -> all ? Optional.empty() : Optional.of(List.of());
            case JsonArray ids -> Optional.of(parsePhotos(ids));
            default -> throw BodyFields.invalid("photos", PHOTO_IDS);
        };
    }

    private static List<String> parsePlaces(BodyFields body, String field) {
        String expected = "a list of at most " + MAX_PLACES + " IDs from GET /api/places";
        JsonArray ids = body.find(field, JsonArray.class, expected, list -> list.size() <= MAX_PLACES)
                .orElseGet(JsonArray::new);
        if (!ids.stream().allMatch(id -> id instanceof String text && text.matches("[0-9a-z]{1,9}"))) {
            throw BodyFields.invalid(field, expected);
        }
        return ids.stream().map(String.class::cast).distinct().toList();
    }

    private static Optional<LocalDate> findDate(BodyFields body, String field) {
        String expected = "a date such as 2024-05-31";
        return body.find(field, String.class, expected, DATE.asMatchPredicate())
                .flatMap(_ -> body.parse(field, expected, LocalDate::parse));
    }

    private static List<UUID> parsePhotos(JsonArray ids) {
        if (ids.size() > ShareApi.MAX_PHOTOS) {
            throw ShareApi.TOO_MANY_PHOTOS.exception();
        }
        return ids.stream()
                .map(id -> ItemId.parse(String.valueOf(id)).orElseThrow(() -> BodyFields.invalid("photos", PHOTO_IDS)))
                .map(ItemId::item)
                .toList();
    }
}
