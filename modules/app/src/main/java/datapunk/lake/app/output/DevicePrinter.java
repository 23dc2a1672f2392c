package datapunk.lake.app.output;

import io.vertx.core.json.JsonObject;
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
            say("No device yet. Connect one with: ./lake devices add \"My phone\" --app owntracks");
        }
        for (JsonObject device : devices) {
            String gateway = device.getString("gateway");
            say(device.getString("id") + ": " + device.getString("name") + " ("
                    + (gateway == null ? device.getString("app") : "through " + gateway)
                    + (device.getBoolean("own") ? ")" : ", someone else)"));
            TextFormat.wrap(String.join(", ", facts(device)), "  ", out.width()).forEach(out::say);
        }
    }

    private List<String> facts(JsonObject device) {
        var facts = new ArrayList<String>();
        String heard = device.getBoolean("silent") ? "unusually silent since " : "last message ";
        facts.add(time(device, "lastMessage").map(heard::concat).orElse("no message yet"));
        if (device.getValue("position") instanceof JsonObject position
                && !position.getString("town").isEmpty()) {
            facts.add(position.getString("town"));
        }
        if (device.getValue("battery") instanceof JsonObject battery) {
            facts.add("battery " + battery.getLong("percent") + " %");
        }
        for (String fate : List.of("stored", "rejected")) {
            long count = device.getJsonObject("counts").getLong(fate);
            if (count > 0) {
                facts.add(TextFormat.number(count) + " " + fate);
            }
        }
        String state = device.getString("keyState");
        time(device, "expires")
                .ifPresent(end -> facts.add((state.equals("valid") ? "key until " : "key expired ") + end));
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
            say("MQTT needs OwnTracks, and lake.mqtt.port on an address of the network. This is for HTTP.");
        }
        if (reachable && way.getValue("code") instanceof JsonObject code) {
            say(
                    switch (code.getString("scan")) {
                        case "camera" ->
                            "Scan this with the camera of the phone."
                                    + (code.getString("text").startsWith("owntracks:")
                                            ? " If OwnTracks refuses, allow external configuration in its settings."
                                            : "");
                        case "app" -> "Scan this with the scanner in the settings of the app.";
                        default -> "Scan this with the phone, and paste the address into the app.";
                    });
            out.qrCode(code.getString("text"));
        }
        say("To set " + id + " up by hand, enter this. The key is shown only now.");
        way.getJsonObject("values")
                .forEach(value -> out.say(String.format(Locale.ROOT, "  %-9s %s", value.getKey(), value.getValue())));
        say(setup.getString("whileUnreachable", ""));
        if (setup.getString("reach").equals("network")) {
            say("This address works only in your network, so away from it the lake is unreachable. For a VPN or a"
                    + " proxy, see docs/phones.md.");
        }
        say(time(answer.getJsonObject("device"), "expires")
                        .map(end -> "The key expires " + end + ". ")
                        .orElse("")
                + "For an app with a replaced or expired key the lake is unreachable too, until it gets the new one.");
        if (!reachable) {
            say(
                    "No phone can reach this lake yet: it listens only to this machine. Behind a proxy, set lake.url. Otherwise:");
            out.say("  ./lake stop; LAKE_HOST=0.0.0.0 ./lake up");
            out.say("Then get a QR code with: ./lake devices key " + id);
        }
    }

    /** The balance of each day, with the reasons of what was rejected. */
    public void journals(JsonObject answer) {
        List<JsonObject> journals = objects(answer, "journals");
        List<String> fates = List.of("read", "stored", "duplicate", "superseded", "rejected");
        out.say(journals.isEmpty() ? "It has sent nothing." : row("day", "messages", fates.stream()));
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
            say("For earlier days add: --before " + journals.getLast().getString("day"));
        }
    }

    /** A key was revoked. */
    public void revoked(JsonObject device) {
        say("The key is revoked. Get a new one with: ./lake devices key " + device.getString("id"));
    }

    /** Rejected messages were read again. */
    public void recovered(JsonObject answer) {
        say(TextFormat.number(answer.getLong("recovered"), "message") + " understood better.");
    }

    /** A journal was forgotten. */
    public void forgotten(JsonObject answer) {
        say(TextFormat.number(answer.getLong("removed"), "observation") + " removed.");
    }

    /** A device was removed. */
    public void removed(JsonObject answer) {
        long removed = answer.getLong("removed");
        say("The device is removed, and "
                + (removed == 0 ? "no observation" : TextFormat.number(removed, "observation")) + " with it.");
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
