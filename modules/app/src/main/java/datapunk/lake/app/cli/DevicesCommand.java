package datapunk.lake.app.cli;

import datapunk.lake.app.cli.options.AccountOption;
import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.DateArgument;
import datapunk.lake.app.cli.options.DeletionGuard;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.client.EditClient;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.output.DevicePrinter;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.model.live.App;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists, adds and removes the devices that send live. */
@Command(
        name = "devices",
        description = "List phones and trackers that send live data, or connect one with a QR code.",
        synopsisSubcommandLabel = "[COMMAND]")
final class DevicesCommand implements Callable<Integer> {
    private static final String DEVICE = "Device ID, as shown in the device list.";

    @Mixin
    private GlobalOptions shared = new GlobalOptions();

    @Mixin
    AccountOption account = new AccountOption();

    /** What is said about a new key. */
    static final class KeyOptions {
        @Option(
                names = "--key",
                paramLabel = "KEY",
                arity = "0..1",
                interactive = true,
                description = "Use a key that the app already has, such as a Dawarich API key. Prompts for KEY if it is"
                        + " omitted.")
        private @Nullable String key;

        @Option(names = "--days", paramLabel = "N", description = "Make the key expire after N days.")
        private @Nullable Integer days;

        @Option(names = "--mqtt", description = "Configure OwnTracks for the lake's MQTT broker instead of HTTP.")
        private boolean mqtt;

        JsonObject json() {
            if (days != null && days < 1) {
                throw new UsageException("Invalid --days \"" + days + "\". Use 1 or more.");
            }
            return new JsonObject()
                    .put("key", key)
                    .put(
                            "expires",
                            days == null
                                    ? null
                                    : Instant.now().plus(Duration.ofDays(days)).toString());
        }
    }

    /** The codes of all apps, for the help. */
    static final class Apps implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Stream.of(App.values()).map(App::code).iterator();
        }
    }

    @Override
    public Integer call() {
        return list(shared);
    }

    @Command(name = "list", description = "List all devices with their last message, location and battery level.")
    int list(@Mixin GlobalOptions options) {
        return print(options, lake -> lake.devices("GET", "", null), DevicePrinter::list);
    }

    @Command(
            name = "add",
            description = {
                "Add a device and print a QR code that configures its app.",
                "Example: ${sys:lake.command:-./lake} devices add \"My phone\" --app overland"
            })
    int add(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "NAME", description = "Display name of the device.") String name,
            @Option(
                            names = "--app",
                            paramLabel = "APP",
                            defaultValue = "owntracks",
                            completionCandidates = Apps.class,
                            description = "One of ${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}.")
                    String app,
            @Option(names = "--someone-else", description = "Exclude this device from your timeline.")
                    boolean someoneElse,
            @Option(
                            names = "--friends",
                            description =
                                    "In OwnTracks, show your other devices that have this option, and your family.")
                    boolean friends,
            @Mixin KeyOptions key) {
        JsonObject device = key.json()
                .put("name", name)
                .put("app", app)
                .put("own", !someoneElse)
                .put("friends", friends);
        return print(options, lake -> lake.devices("POST", "", device), (out, made) -> out.setup(made, key.mqtt));
    }

    @Command(name = "key", description = "Create a new device key and QR code. The old key stops working.")
    int key(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "ID", description = DEVICE) String id,
            @Mixin KeyOptions key) {
        return print(
                options,
                lake -> lake.devices("POST", path(id, "key"), key.json()),
                (out, made) -> out.setup(made, key.mqtt));
    }

    @Command(name = "revoke", description = "Revoke a device key. The device's data is kept.")
    int revoke(@Mixin GlobalOptions options, @Parameters(paramLabel = "ID", description = DEVICE) String id) {
        return print(options, lake -> lake.devices("DELETE", path(id, "key"), null), DevicePrinter::revoked);
    }

    @Command(name = "journals", description = "Show a device's daily log with its record counts.")
    int journals(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "ID", description = DEVICE) String id,
            @Option(
                            names = "--before",
                            paramLabel = "DATE",
                            description = "Show only days before DATE (YYYY-MM-DD, today or yesterday).")
                    Optional<String> before) {
        String query = "?limit=31"
                + before.map(day -> "&before=" + DateArgument.parse(day)).orElse("");
        return print(options, lake -> lake.devices("GET", path(id, "journals") + query, null), DevicePrinter::journals);
    }

    @Command(name = "reread", description = "Re-read a device's rejected messages.")
    int reread(@Mixin GlobalOptions options, @Parameters(paramLabel = "ID", description = DEVICE) String id) {
        return print(options, lake -> lake.devices("POST", path(id, "reread"), null), DevicePrinter::recovered);
    }

    @Command(name = "forget", description = "Delete the data that a device sent on one day.")
    int forget(
            @Mixin GlobalOptions options,
            @Parameters(index = "0", paramLabel = "ID", description = DEVICE) String id,
            @Parameters(
                            index = "1",
                            paramLabel = "DATE",
                            description = "The day the data arrived (YYYY-MM-DD, today or yesterday).")
                    String date,
            @Mixin DeletionGuard guard) {
        LocalDate day = DateArgument.parse(date);
        String journal = path(id, "journals", day.toString());
        return print(
                options,
                lake -> {
                    guard.confirm(options, () -> previewDay(lake, id, day, options.terminal()));
                    return lake.devices("DELETE", journal, null);
                },
                DevicePrinter::forgotten);
    }

    @Command(name = "remove", description = "Remove a device, its key and any devices that send through it.")
    int remove(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "ID", description = DEVICE) String id,
            @Option(names = "--forget", description = "Also delete all data that it has sent.") boolean forget,
            @Mixin DeletionGuard guard) {
        String device = path(id);
        return print(
                options,
                lake -> {
                    if (forget) {
                        guard.confirm(options, () -> previewDevice(lake, id, options.terminal()));
                    }
                    return lake.devices("DELETE", device + "?forget=" + forget, null);
                },
                DevicePrinter::removed);
    }

    private static JsonObject previewDay(LakeClient lake, String id, LocalDate day, Terminal out) {
        JsonObject page = lake.devices("GET", path(id, "journals") + "?limit=1&before=" + day.plusDays(1), null);
        JsonObject journal = EditClient.objects(page.getJsonArray("journals"))
                .filter(one -> one.getString("day").equals(day.toString()))
                .findFirst()
                .orElseThrow(() -> new CommandException(id + " sent nothing on " + day + ". List its days with: "
                        + CommandName.with("devices journals " + id)));
        out.say("This deletes the " + TextFormat.number(journal.getLong("messages"), "message") + " that " + id
                + " sent on " + day + ", including delayed points from earlier days.");
        return journal;
    }

    private static JsonObject previewDevice(LakeClient lake, String id, Terminal out) {
        List<JsonObject> devices = EditClient.objects(
                        lake.devices("GET", "", null).getJsonArray("devices"))
                .filter(one -> id.equals(one.getString("id")) || id.equals(one.getString("gateway")))
                .toList();
        if (devices.isEmpty()) {
            throw new CommandException(
                    "No device has the ID \"" + id + "\". List devices with: " + CommandName.with("devices"));
        }
        out.say("This deletes these devices and all data that they have sent:");
        for (JsonObject device : devices) {
            long stored = device.getJsonObject("counts").getLong("stored");
            out.say("  " + device.getString("id") + ": " + TextFormat.number(stored, "record"));
        }
        return JsonObject.of("devices", new JsonArray(devices));
    }

    /** An empty part or one of dots would make it the path of something else. */
    private static String path(String... parts) {
        for (String part : parts) {
            if (!part.matches("[a-z0-9-]+")) {
                throw new CommandException(
                        "Invalid device ID \"" + part + "\". List devices with: " + CommandName.with("devices"));
            }
        }
        return "/" + String.join("/", parts);
    }

    private int print(
            GlobalOptions options,
            Function<LakeClient, JsonObject> request,
            BiConsumer<DevicePrinter, JsonObject> text) {
        options.json |= shared.json;
        try (var lake = options.requireRunning()) {
            JsonObject answer = request.apply(lake);
            if (options.json) {
                System.out.println(answer.encode());
            } else {
                text.accept(new DevicePrinter(options.terminal(), ZoneId.systemDefault()), answer);
            }
        }
        return 0;
    }
}
