package datapunk.lake.app.cli.share;

import datapunk.lake.app.cli.accounts.PasswordCommand;
import datapunk.lake.app.cli.options.AccountOption;
import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.DateArgument;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.client.AlbumNames;
import datapunk.lake.app.client.EditClient;
import datapunk.lake.app.client.ShareClient;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates, lists and revokes share links. */
@Command(
        name = "share",
        description = "Share a day, a trip, an album or your live position by link, without where you sleep.",
        synopsisSubcommandLabel = "[COMMAND]",
        subcommands = ZonesCommand.class)
public final class ShareCommand implements Runnable {
    private static final String PHOTOS = "Include the photos from outside your privacy zones, except those of chats.";

    @Mixin
    GlobalOptions shared = new GlobalOptions();

    @Mixin
    AccountOption account = new AccountOption();

    @Override
    public void run() {
        list(shared);
    }

    @Command(name = "list", description = "List all links with their expiry and last use.")
    void list(@Mixin GlobalOptions options) {
        ShareOutput.print(options, shared.json, ShareClient::list, ShareText::printLinks);
    }

    @Command(
            name = "day",
            description = {"Share one day.", "Example: ${sys:lake.command:-./lake} share day yesterday --for 7d"})
    void shareDay(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "DATE", description = "YYYY-MM-DD, today or yesterday.") String date,
            @Option(names = "--photos", description = PHOTOS) boolean withPhotos,
            @Mixin LinkOptions link) {
        var request = JsonObject.of("from", DateArgument.parse(date).toString(), "photos", withPhotos);
        create(options, link, _ -> request);
    }

    @Command(
            name = "trip",
            description = {
                "Share the trip that includes a day, or the days from a first to a last.",
                "Example: ${sys:lake.command:-./lake} share trip 2024-05-03 --title Rome --photos"
            })
    void shareTrip(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "DATE", description = "Any day of the trip, or the first day.") String date,
            @Parameters(arity = "0..1", paramLabel = "LAST", description = "The last day.") Optional<String> last,
            @Option(names = "--photos", description = PHOTOS) boolean withPhotos,
            @Mixin LinkOptions link) {
        LocalDate first = DateArgument.parse(date);
        Optional<JsonObject> given =
                last.map(DateArgument::parse).map(end -> JsonObject.of("from", first.toString(), "to", end.toString()));
        create(
                options,
                link,
                client -> given.orElseGet(() -> findTrip(client, first)).put("photos", withPhotos));
    }

    @Command(
            name = "album",
            description = {
                "Share the photos that are in an album now, without their positions.",
                "Videos, pictures of chats and photos from your privacy zones are left out.",
                "Example: ${sys:lake.command:-./lake} share album \"Japan 2019\" --for 7d"
            })
    void shareAlbum(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "ALBUM", description = "Name or ID of the album.") String album,
            @Mixin LinkOptions link) {
        create(
                options,
                link,
                client -> JsonObject.of("album", AlbumNames.findId(new EditClient(client.lake()).listAlbums(), album)));
    }

    @Command(
            name = "live",
            description = {"Share your current position.", "Example: ${sys:lake.command:-./lake} share live --for 2h"})
    void shareLive(
            @Mixin GlobalOptions options,
            @Option(
                            names = "--device",
                            paramLabel = "ID",
                            description = "Share only this device. Default: the newest position of your own devices.")
                    Optional<String> device,
            @Mixin LinkOptions link) {
        create(options, link, _ -> JsonObject.of("live", true, "device", device.orElse(null)));
    }

    @Command(name = "revoke", description = "Revoke a link. It stops working at once.")
    void revoke(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "LINK", description = "The link's ID, its title, or else the name of its album.")
                    String wanted) {
        ShareOutput.print(
                options,
                shared.json,
                client -> {
                    JsonObject link = ShareOutput.select(
                            client.list().getJsonArray("shares"), "title", ShareText::getHeading, wanted, "share");
                    client.revoke(link.getString("id"));
                    return link;
                },
                (link, out) -> out.say("Revoked the link to " + ShareText.describeContent(link) + "."));
    }

    /** The API selects trips by UTC time, so the days around the date are requested too. */
    private static JsonObject findTrip(ShareClient client, LocalDate date) {
        List<JsonObject> trips = EditClient.objects(client.lake()
                        .life("trips", date.minusDays(1), date.plusDays(2))
                        .getJsonArray("trips"))
                .filter(trip -> !LocalDate.parse(trip.getString("first_day")).isAfter(date)
                        && !LocalDate.parse(trip.getString("last_day")).isBefore(date))
                .toList();
        if (trips.size() != 1) {
            throw new CommandException((trips.isEmpty() ? "No trip includes " : "Two trips include ") + date
                    + ". Give the first and the last day: " + CommandName.with("share trip FIRST LAST"));
        }
        return JsonObject.of(
                "from",
                trips.getFirst().getString("first_day"),
                "to",
                trips.getFirst().getString("last_day"));
    }

    private static List<String> findSleepingPlaces(JsonObject preview, List<String> wanted) {
        var offered = new JsonArray(ShareText.listSleepingPlaces(preview).toList());
        return wanted.stream()
                .map(place -> ShareOutput.select(
                                offered, "name", place, "share " + preview.getString("kind") + " ... --dry-run")
                        .getString("id"))
                .toList();
    }

    private void create(GlobalOptions options, LinkOptions link, Function<ShareClient, JsonObject> content) {
        JsonObject common = link.addTo(new JsonObject());
        ShareOutput.print(
                options,
                shared.json,
                client -> {
                    JsonObject request = content.apply(client).mergeIn(common);
                    if (!link.shownPlaces.isEmpty()) {
                        request.put("shown_places", findSleepingPlaces(client.preview(request), link.shownPlaces));
                    }
                    JsonObject view = client.preview(request);
                    if (!options.json && !shared.json) {
                        ShareText.printPreview(view, options.terminal());
                    }
                    if (EditClient.objects(client.listZones().getJsonArray("zones"))
                            .noneMatch(zone -> zone.getBoolean("enabled"))) {
                        System.err.println("No privacy zone is on, so a link can reveal where you live. "
                                + ShareText.suggestZone());
                    }
                    if (link.hasPassword && !link.isDryRun) {
                        request.put("password", PasswordCommand.readPassword(options));
                    }
                    return link.isDryRun ? view : client.create(request);
                },
                link.isDryRun ? (_, out) -> out.say("No link was created.") : ShareText::printCreated);
    }
}
