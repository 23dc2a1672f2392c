package datapunk.lake.formats.live;

import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonElementReader;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.scrobbles.ListenBrainzReader;
import datapunk.lake.model.live.App;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/** Reads the messages of health apps and scrobblers, which consist of named lists of records. */
final class RecordLists {
    private static final Set<App> APPS = Set.of(App.HEALTH_AUTO_EXPORT, App.HEALTH_CONNECT_WEBHOOK, App.LISTENBRAINZ);
    private static final Set<String> CONNECT_HEADER = Set.of("timestamp", "app_version", "test");
    private static final String LISTENS = "payload";

    private RecordLists() {}

    /** Whether the address or the device is meant for such an app. */
    static boolean areExpected(Elements elements) {
        return !elements.isMapped() && APPS.contains(elements.appOr(App.OTHER));
    }

    /** Reads a message if it comes from such an app, and returns whether it does. */
    static boolean read(JsonTree message, Elements elements) {
        App app = detect(message, elements);
        if (app == App.OTHER) {
            return false;
        }
        elements.speaks(app);
        // A track is sent again once it has been played, and the test button sends invented values.
        if (message.get("listen_type").text().orElse("").equals("playing_now")
                || message.get("test").booleanValue().orElse(false)) {
            return true;
        }
        JsonTree lists = switch (app) {
            case HEALTH_AUTO_EXPORT -> message.get("data");
            case HEALTH_CONNECT_WEBHOOK -> message.without(CONNECT_HEADER);
            default -> JsonTree.emptyObject().with(LISTENS, message.get(LISTENS));
        };
        for (String name : lists.names()) {
            HealthRecord.list(lists.get(name)).forEach(record -> readRecord(app, name, record, elements));
        }
        return true;
    }

    private static App detect(JsonTree message, Elements elements) {
        if (elements.message().app() == App.API
                || message.get("kind").isPresent()
                || Name.LAT.all().stream().anyMatch(message.names()::contains)) {
            return App.OTHER;
        }
        if (message.get("listen_type").isPresent() && message.get(LISTENS).isPresent()) {
            return App.LISTENBRAINZ;
        }
        App expected = elements.settings().app();
        JsonTree data = message.get("data");
        if (data instanceof JsonTree.ObjectNode
                && (expected == App.HEALTH_AUTO_EXPORT
                        || data.firstOf("metrics", "workouts") instanceof JsonTree.ArrayNode)) {
            return App.HEALTH_AUTO_EXPORT;
        }
        return message.get("app_version").isPresent()
                        && (expected == App.HEALTH_CONNECT_WEBHOOK
                                || HealthConnect.LISTS.stream()
                                        .anyMatch(name -> message.get(name) instanceof JsonTree.ArrayNode))
                ? App.HEALTH_CONNECT_WEBHOOK
                : App.OTHER;
    }

    /** Reads the records of a message that is damaged, or too large for one tree. */
    static void stream(byte[] bytes, Elements elements) {
        App app = elements.appOr(App.OTHER);
        elements.speaks(app);
        Set<String> lists = switch (app) {
            case HEALTH_AUTO_EXPORT -> Set.of(JsonElementReader.GROUPED);
            case HEALTH_CONNECT_WEBHOOK -> findConnectLists(bytes);
            default -> Set.of(LISTENS);
        };
        var reader = new JsonElementReader(new ByteArrayInputStream(bytes), lists, Set.of());
        try {
            for (var next = reader.next(); next.isPresent() && !JsonBody.rejectsRest(elements); next = reader.next()) {
                JsonElement element = next.get();
                String name =
                        app == App.HEALTH_AUTO_EXPORT ? reader.groupNames().getLast() : element.name();
                element.rejectReason()
                        .ifPresentOrElse(
                                reason -> elements.rejectNext(reason, "", element.fragment()),
                                () -> readRecord(app, name, element.tree(), elements));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("bytes in memory can always be read", e);
        }
        if (reader.damage().isPresent()) {
            elements.partial("The message could not be read to its end.");
        } else if (elements.index() < 0) {
            elements.rejectUnknown(bytes);
        }
    }

    private static Set<String> findConnectLists(byte[] bytes) {
        Set<String> lists = new HashSet<>(HealthConnect.LISTS);
        var reader = new JsonElementReader(new ByteArrayInputStream(bytes), lists, Set.of());
        reader.survey(_ -> {});
        lists.addAll(reader.skippedNames());
        if (lists.contains("test")) {
            return Set.of();
        }
        lists.removeAll(CONNECT_HEADER);
        return Collections.unmodifiableSet(lists);
    }

    private static void readRecord(App app, String list, JsonTree record, Elements elements) {
        switch (app) {
            case HEALTH_AUTO_EXPORT -> new HealthAutoExport(elements).read(list, record);
            case HEALTH_CONNECT_WEBHOOK -> HealthConnect.read(list, record, elements);
            default -> readListen(record, elements);
        }
    }

    private static void readListen(JsonTree listen, Elements elements) {
        if (listen.at("track_metadata", "track_name").nonBlankText().isEmpty()) {
            elements.rejectNext("value-missing", "track_name", Elements.fragment(listen));
        } else {
            ListenBrainzReader.write(elements.next("", listen), elements);
        }
    }
}
