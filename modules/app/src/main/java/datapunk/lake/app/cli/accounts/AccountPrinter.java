package datapunk.lake.app.cli.accounts;

import datapunk.lake.app.client.EditClient;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** Prints the responses of {@code /api/accounts} for people. */
final class AccountPrinter {
    private final Terminal out;
    private final DateTimeFormatter time;

    AccountPrinter(Terminal out, ZoneId zone) {
        this.out = out;
        this.time = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT).withZone(zone);
    }

    void printList(JsonObject response) {
        List<JsonObject> accounts =
                EditClient.objects(response.getJsonArray("accounts")).toList();
        int width = accounts.stream()
                .mapToInt(one -> one.getString("name").length())
                .reduce(4, Math::max);
        int shardWidth = accounts.stream()
                .map(one -> one.getString("shard"))
                .filter(Objects::nonNull)
                .mapToInt(shard -> Math.max(shard.length(), "Shard".length()))
                .reduce(0, Math::max);
        String shardColumn = shardWidth == 0 ? "" : "%5$-" + shardWidth + "s  ";
        String row = "%3s  %-" + width + "s  %-13s  " + shardColumn + "%s";
        out.say(row.formatted("ID", "Name", "Role", "State", "Shard"));
        for (JsonObject account : accounts) {
            out.say(row.formatted(
                    account.getInteger("id"),
                    account.getString("name"),
                    account.getString("role"),
                    describeState(account),
                    account.getString("shard")));
        }
        accounts.stream()
                .filter(account -> account.getString("state").equals("unreachable"))
                .map(account -> account.getString("problem"))
                .distinct()
                .forEach(problem -> {
                    out.say("");
                    out.say(problem);
                });
        if (accounts.size() == 1) {
            out.say("");
            out.say("No members yet. Add one with: " + CommandName.with("accounts add NAME"));
        }
    }

    private String describeState(JsonObject account) {
        if (account.getString("state").equals("deleting")) {
            String problem = account.getString("problem");
            return problem == null ? "being deleted" : "being deleted, but stuck: " + problem;
        }
        if (account.getString("state").equals("unreachable")) {
            return "unreachable";
        }
        var text = new StringBuilder(account.getString("state"));
        if (account.getString("displayName") != null) {
            text.append(", shown as ").append(account.getString("displayName"));
        }
        Instant used = account.getInstant("lastUsed");
        Instant expires = account.getInstant("invitationExpires");
        if (used != null) {
            text.append(", last used ").append(time.format(used));
        }
        if (expires != null) {
            text.append(", link valid until ").append(time.format(expires));
        } else if (account.getString("state").equals("invited")) {
            text.append(", link expired");
        }
        if (account.getString("problem") != null) {
            text.append(": ").append(account.getString("problem"));
        }
        return text.toString();
    }

    void printAdded(JsonObject response) {
        JsonObject account = response.getJsonObject("account");
        String shard = account.getString("shard");
        out.say("Added " + name(response) + " as account " + account.getInteger("id")
                + (shard == null ? "" : " on the shard " + shard) + ".");
        printInvitation(response);
    }

    void printPassword(JsonObject status) {
        String name = TextFormat.printable(status.getString("name"));
        out.say(
                status.getValue("changed") == null
                        ? "The account " + name + " has no password. To set one, run: "
                                + CommandName.with("password set")
                        : "The account " + name + " has a password. Sign in with that name.");
    }

    void printSecondFactor(JsonObject status) {
        String account = "The account " + TextFormat.printable(status.getString("name"));
        out.say(
                status.getValue("enabled") == null
                        ? account + " has no second factor. It can set one up under Settings > Account."
                        : account + " has a second factor. Recovery codes left: "
                                + status.getInteger("recoveryCodesLeft") + ".");
        if (status.getBoolean("keyMissing")) {
            out.say("Only recovery codes work, because its secret cannot be decrypted. Copy connections.key from the"
                    + " former data folder, or run: " + CommandName.with("second-factor reset"));
        }
        out.say("A second factor is " + (status.getBoolean("requiredForMembers") ? "required" : "optional")
                + " for members.");
    }

    void printReset(JsonObject response) {
        out.say(
                "Revoked the password, second factor, linked identities, access token, browser sessions, share links and API keys of "
                        + name(response) + ". Data and devices are kept.");
        printInvitation(response);
    }

    void printInvitation(JsonObject response) {
        JsonObject invitation = response.getJsonObject("invitation");
        out.say("Send this link to " + name(response) + " privately. It works once, until "
                + time.format(invitation.getInstant("expires")) + ":");
        out.say("");
        out.say("  " + invitation.getString("url"));
        out.say("");
        if (invitation.getString("reach").equals("machine")) {
            out.say(
                    "The link works only on this computer. To reach the lake from other devices, see docs/operating/remote-access.md.");
        } else {
            out.qrCode(invitation.getString("url"));
        }
        if (invitation.getString("reach").equals("network")
                && invitation.getString("url").startsWith("https:")) {
            out.say("The browser will warn once of the lake's own certificate. Pass on the fingerprint from: "
                    + CommandName.with("link"));
        }
        if (response.getJsonObject("account").getString("state").equals("disabled")) {
            out.say("The account is disabled, so the link works only after: " + enableCommand(response));
        }
    }

    void printDisabled(JsonObject response) {
        out.say("Disabled " + name(response) + ". All access stops within 10 seconds, and the data is kept.");
        out.say("Undo with: " + enableCommand(response));
    }

    void printDisplayName(JsonObject response) {
        String name = response.getString("displayName");
        out.say(name == null ? "Removed the display name." : "The display name is now " + name + ".");
    }

    void printEnabled(JsonObject response) {
        out.say("Enabled " + name(response) + ".");
    }

    private static String enableCommand(JsonObject response) {
        return CommandName.with("accounts enable " + CommandName.quoted(name(response)));
    }

    private static String name(JsonObject response) {
        return response.getJsonObject("account").getString("name");
    }
}
