package datapunk.lake.app.cli.share;

import static datapunk.lake.app.client.EditClient.objects;

import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.bus.store.share.ShareApi;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes share links and privacy zones for people. */
final class ShareText {
    /** So many characters of an ID are shown, and are enough as an argument. */
    static final int SHORT_ID = 8;

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT);

    private ShareText() {}

    static void printLinks(JsonObject response, Terminal out) {
        List<List<String>> rows = objects(response.getJsonArray("shares"))
                .map(link -> List.of(
                        shortenId(link),
                        describeContent(link),
                        (link.getBoolean("expired") ? "expired " : "expires ") + formatTime(link.getString("expires")),
                        link.getValue("last_used") instanceof String time
                                ? "last used " + formatTime(time)
                                : "never used",
                        getHeading(link)))
                .toList();
        TextFormat.table(rows).forEach(out::say);
        if (rows.isEmpty()) {
            out.say("No share links yet. Create one with: " + CommandName.with("share day yesterday"));
        }
    }

    /** The title of a listed link, or else the name of its album. */
    static String getHeading(JsonObject link) {
        String title = link.getString("title");
        return title.isEmpty() && link.getValue("album_name") instanceof String name ? name : title;
    }

    static String describeContent(JsonObject link) {
        String shown = switch (link.getString("kind")) {
            case "day" -> link.getString("from");
            case "trip" -> link.getString("from") + " to " + link.getString("to");
            case "album" ->
                link.containsKey("album_name") && link.getValue("album_name") == null ? "a removed album" : "an album";
            default -> "live position" + (link.getValue("device") instanceof String device ? " of " + device : "");
        };
        int photos = link.getInteger("photos", 0);
        int fromChats = link.getInteger("chat_photos", 0);
        return shown
                + (photos == 0 ? "" : ", " + TextFormat.number(photos, "photo"))
                + (fromChats == 0 ? "" : " (" + TextFormat.number(fromChats) + " from chats)")
                + (link.getBoolean("password", false) ? ", with a password" : "");
    }

    /** Says what a visitor would see now. */
    static void printPreview(JsonObject view, Terminal out) {
        switch (view.getString("kind")) {
            case "live" ->
                out.say(
                        view.getValue("position") == null
                                ? "No position is visible yet. Visitors see one when your device reports from outside your privacy zones and sleeping places."
                                : "Visitors see your current position, except in your privacy zones and where you often sleep.");
            case "album" -> printAlbum(view, out);
            default -> printDays(view, out);
        }
        listSleepingPlaces(view)
                .forEach(place -> out.say(
                        place.getBoolean("hidden")
                                ? "Hidden: " + place.getString("name")
                                        + ", where you often sleep or recently slept. To show it, add --show "
                                        + place.getString("id")
                                : "Visitors see " + place.getString("name")
                                        + ", where you often sleep or recently slept."));
    }

    /** The places of a preview that a link hides unless it is told to show them. */
    static Stream<JsonObject> listSleepingPlaces(JsonObject view) {
        return objects(view.getJsonObject("choices").getJsonArray("places"))
                .filter(place -> place.getBoolean("often_slept_at"));
    }

    private static void printAlbum(JsonObject view, Terminal out) {
        int photos = view.getJsonArray("photos").size();
        out.say(
                photos == 0
                        ? "This album has nothing to show."
                        : "Visitors see " + TextFormat.number(photos, "photo") + " under the heading \""
                                + view.getString("title")
                                + "\". Photos that you add to the album later are not shared.");
        if (photos > ShareApi.MAX_PHOTOS) {
            out.say("That is too many for one link. Choose some of them in the web interface.");
        }
        JsonObject withheld = view.getJsonObject("withheld");
        printLeftOut(withheld.getInteger("photos"), "photo", " from privacy zones or hidden places", out);
        printLeftOut(withheld.getInteger("from_chats"), "picture", " from chats", out);
        printLeftOut(withheld.getInteger("videos"), "video", "", out);
        printLeftOut(withheld.getInteger("without_file"), "photo", " without a file", out);
    }

    private static void printLeftOut(int count, String noun, String reason, Terminal out) {
        if (count > 0) {
            out.say("Left out: " + TextFormat.number(count, noun) + reason + ".");
        }
    }

    private static void printDays(JsonObject view, Terminal out) {
        out.say(
                view.getJsonArray("days").isEmpty()
                        ? "These days have nothing to show."
                        : "Visitors see " + count(key -> sumSizes(view, key)) + ".");
        JsonObject withheld = view.getJsonObject("withheld");
        if (withheld.stream().anyMatch(entry -> !entry.getValue().equals(0))) {
            out.say("Left out or shortened for privacy: " + count(withheld::getInteger) + ".");
        }
        int fromChats =
                view.getJsonObject("choices").getJsonArray("chat_photos").size();
        if (fromChats > 0) {
            out.say("Left out: " + TextFormat.number(fromChats, "picture")
                    + " from chats. To share such pictures, pick them one by one in the web interface.");
        }
    }

    private static int sumSizes(JsonObject view, String field) {
        return objects(view.getJsonArray("days"))
                .mapToInt(day -> day.getJsonArray(field).size())
                .sum();
    }

    private static String count(ToIntFunction<String> numbers) {
        return Stream.of("stay", "route", "photo")
                .filter(noun -> numbers.applyAsInt(noun + "s") > 0)
                .map(noun -> TextFormat.number(numbers.applyAsInt(noun + "s"), noun))
                .collect(Collectors.joining(", "));
    }

    static void printCreated(JsonObject link, Terminal out) {
        out.say("Created a link to " + describeContent(link) + ".");
        out.say("It works until " + formatTime(link.getString("expires")) + ". Copy it now; it is not shown again:");
        out.say(link.getString("url"));
        switch (link.getString("reach")) {
            case "machine" ->
                out.say("It works only on this computer. To let others open it, see docs/operating/remote-access.md.");
            case "network" ->
                out.say("It works only in your local network. To change that, see docs/operating/remote-access.md.");
            default -> {}
        }
        out.say("Revoke it with: " + CommandName.with("share revoke " + shortenId(link)));
    }

    static void printZones(JsonObject response, Terminal out) {
        List<List<String>> rows =
                objects(response.getJsonArray("zones")).map(ShareText::toRow).toList();
        TextFormat.table(rows).forEach(out::say);
        if (rows.isEmpty()) {
            out.say("No home is known yet, so links hide only places where you often sleep. " + suggestZone());
        }
    }

    static String suggestZone() {
        return "Add a zone with: " + CommandName.with("share zones add Home --at 52.52,13.40");
    }

    static String describeZone(JsonObject zone) {
        return String.join("  ", toRow(zone)).strip();
    }

    private static List<String> toRow(JsonObject zone) {
        String name = zone.getString("name");
        return List.of(
                shortenId(zone),
                zone.getBoolean("home") ? (name + " (home)").strip() : name,
                String.format(
                        Locale.ROOT,
                        "%s m around %.5f,%.5f",
                        TextFormat.number(zone.getInteger("radius")),
                        zone.getDouble("lat"),
                        zone.getDouble("lon")),
                zone.getBoolean("enabled") ? "on" : "off");
    }

    private static String shortenId(JsonObject object) {
        return object.getString("id").substring(0, SHORT_ID);
    }

    private static String formatTime(String instant) {
        return TIME.format(Instant.parse(instant).atZone(ZoneId.systemDefault()));
    }
}
