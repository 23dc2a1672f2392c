package datapunk.lake.app.output;

import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Prints the answers of {@code /api/live/devices} for people. */
public final class DevicePrinter {
    private static final String ROW = "%-10s %9s %9s %9s %10s %11s %9s";

    private final Terminal out;
    private final DateTimeFormatter times;

    /** Prints to this terminal. @param zone in which times are told */
    public DevicePrinter(Terminal out, ZoneId zone) {
        this.out = out;
        this.times =
                DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT).withZone(zone);
    }

    /** All devices. */
    public void list(JsonObject answer) {
        List<JsonObject> devices = objects(answer, "devices");
        if (devices.isEmpty()) {
            say("No devices yet. Connect one with: " + CommandName.with("devices add \"My phone\" --app owntracks"));
        }
        for (JsonObject device : devices) {
            String gateway = device.getString("gateway");
            say(device.getString("id") + ": " + device.getString("name") + " ("
                    + (gateway == null ? device.getString("app") : "via " + gateway)
                    + (device.getBoolean("own") ? ")" : ", someone else)"));
            TextFormat.wrap(String.join(", ", facts(device)), "  ", out.width()).forEach(out::say);
            if (device.getValue("otherShard") instanceof JsonObject shard) {
                String advice =
                        adviseOnAddress(shard, answer.getJsonObject("address").getString("url"));
                TextFormat.wrap(advice, "  ", out.width()).forEach(out::say);
            }
        }
    }

    private static String adviseOnAddress(JsonObject shard, String home) {
        String name = shard.getString("name");
        if (shard.getString("protocol").equals("mqtt")) {
            return "Must be set up again: it uses MQTT on the shard " + name + ", which is not forwarded. Change the"
                    + " host in the app to " + URI.create(home).getHost()
                    + ", and check the port. The key stays the same.";
        }
        String url = shard.getString("url");
        return (url == null
                        ? "Cannot send: it uses the shard " + name + ", which has been removed."
                        : "Still sends through the shard " + name + " at " + url + ".")
                + " Change the address in the app to " + home + ". The key stays the same.";
    }

    private List<String> facts(JsonObject device) {
        var facts = new ArrayList<String>();
        String heard = device.getBoolean("silent") ? "unusually quiet since " : "last message ";
        facts.add(time(device, "lastMessage").map(heard::concat).orElse("no messages yet"));
        if (device.getValue("position") instanceof JsonObject position
                && !position.getString("town").isEmpty()) {
            facts.add(position.getString("town"));
        }
        if (device.getValue("battery") instanceof JsonObject battery) {
            facts.add("battery " + battery.getLong("percent") + "%");
        }
        for (String fate : List.of("stored", "rejected")) {
            long count = device.getJsonObject("counts").getLong(fate);
            if (count > 0) {
                facts.add(TextFormat.number(count) + " " + fate);
            }
        }
        String state = device.getString("keyState");
        time(device, "expires")
                .ifPresent(end -> facts.add((state.equals("valid") ? "key expires " : "key expired ") + end));
        if (state.equals("none") && device.getString("gateway") == null) {
            facts.add("no key");
        }
        return facts;
    }

    /** How to set the app of a device up. There is no code as long as no phone could use it. */
    public void setup(JsonObject answer, boolean mqtt) {
        JsonObject setup = answer.getJsonObject("setup");
        String id = answer.getJsonObject("device").getString("id");
        List<JsonObject> ways = objects(setup, "ways");
        JsonObject way = mqtt ? ways.getLast() : ways.getFirst();
        boolean reachable = !setup.getString("reach").equals("machine");
        if (mqtt && ways.size() == 1) {
            say("MQTT requires OwnTracks and lake.mqtt.port on a network address. Showing the HTTP setup"
                    + " instead.");
        }
        if (reachable && way.getValue("code") instanceof JsonObject code) {
            say(
                    switch (code.getString("scan")) {
                        case "camera" ->
                            "Scan this code with your phone's camera."
                                    + (code.getString("text").startsWith("owntracks:")
                                            ? " If OwnTracks rejects it, allow external configuration in its settings."
                                            : "");
                        case "app" -> "Scan this code from the app's settings.";
                        default -> "Scan this code with your phone and paste the URL into the app.";
                    });
            out.qrCode(code.getString("text"));
        }
        say("To set up " + id + " manually, enter these values. The key is shown only once.");
        way.getJsonObject("values")
                .forEach(value -> out.say(String.format(Locale.ROOT, "  %-9s %s", value.getKey(), value.getValue())));
        say(setup.getString("whileUnreachable", ""));
        if (setup.getString("reach").equals("network")) {
            say("This address only works on your local network. To reach the lake from elsewhere, use a VPN"
                    + " or a reverse proxy.");
        }
        say(time(answer.getJsonObject("device"), "expires")
                        .map(end -> "The key expires " + end + ". ")
                        .orElse("")
                + "If a key is replaced or expires, the app cannot reach the lake until you enter the new key.");
        if (!reachable) {
            say("Phones cannot reach this lake yet because it only listens on localhost. If it is behind a"
                    + " proxy, set lake.url. Otherwise run:");
            out.say("  " + CommandName.with("stop") + "; LAKE_HOST=0.0.0.0 " + CommandName.with("up"));
            out.say("Then get a QR code with: " + CommandName.with("devices key " + id));
        }
    }

    /** The balance of each day, with the reasons of what was rejected. */
    public void journals(JsonObject answer) {
        List<JsonObject> journals = objects(answer, "journals");
        List<String> fates = List.of("read", "stored", "duplicate", "superseded", "rejected");
        out.say(journals.isEmpty() ? "This device has not sent any data." : row("day", "messages", fates.stream()));
        for (JsonObject journal : journals) {
            out.say(row(
                    journal.getString("day"),
                    TextFormat.number(journal.getLong("messages")),
                    fates.stream().map(journal.getJsonObject("counts")::getLong).map(TextFormat::number)));
            for (JsonObject reject : objects(journal, "rejects")) {
                out.say("  " + TextFormat.number(reject.getLong("count")) + " rejected: " + reject.getString("reason"));
            }
        }
        if (answer.getBoolean("more")) {
            say("For earlier days, add: --before " + journals.getLast().getString("day"));
        }
    }

    /** A key was revoked. */
    public void revoked(JsonObject device) {
        say("Key revoked. Create a new one with: " + CommandName.with("devices key " + device.getString("id")));
    }

    /** Rejected messages were read again. */
    public void recovered(JsonObject answer) {
        say(TextFormat.number(answer.getLong("recovered"), "message") + " recovered.");
    }

    /** A journal was forgotten. */
    public void forgotten(JsonObject answer) {
        say(TextFormat.number(answer.getLong("removed"), "record") + " removed.");
    }

    /** A device was removed. */
    public void removed(JsonObject answer) {
        long removed = answer.getLong("removed");
        say("Device removed. " + (removed == 0 ? "No records" : TextFormat.number(removed, "record")) + " deleted.");
    }

    private static String row(String day, String messages, Stream<String> counts) {
        return String.format(
                Locale.ROOT,
                ROW,
                Stream.concat(Stream.of(day, messages), counts).toArray());
    }

    private Optional<String> time(JsonObject json, String member) {
        return Optional.ofNullable(json.getString(member)).map(Instant::parse).map(times::format);
    }

    private void say(String text) {
        TextFormat.wrap(text, "", out.width()).forEach(out::say);
    }

    private static List<JsonObject> objects(JsonObject json, String member) {
        return json.getJsonArray(member).stream().map(JsonObject.class::cast).toList();
    }
}
