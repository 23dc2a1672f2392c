package datapunk.lake.app.cli.accounts;

import datapunk.lake.app.cli.options.AccountOption;
import datapunk.lake.app.cli.options.DeletionGuard;
import datapunk.lake.app.cli.options.DurationArgument;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.PositionArgument;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.client.AccountClient;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists, adds, invites, disables, enables, resets and deletes members. */
@Command(
        name = "accounts",
        description = "List, add, disable or delete the members of the lake. Each has a separate history.",
        synopsisSubcommandLabel = "[COMMAND]")
public final class AccountsCommand implements Runnable {
    private static final String MEMBER = "The member's name or ID.";
    private static final Duration MAX_VALIDITY = Duration.ofDays(30);

    @Mixin
    private GlobalOptions shared = new GlobalOptions();

    /** The option of the commands that create an invitation. */
    static final class Validity {
        @Option(
                names = "--valid",
                paramLabel = "DURATION",
                description = "How long the invitation is valid, such as 30m or 8h. Default: 7d. At most 30d.")
        String text = "7d";

        Duration parse() {
            Duration validity = DurationArgument.parse(text);
            if (validity.compareTo(MAX_VALIDITY) > 0) {
                throw new UsageException("An invitation is valid for at most 30d, not " + text + ".");
            }
            return validity;
        }
    }

    @Override
    public void run() {
        list(shared);
    }

    @Command(name = "list", description = "List all accounts with their state and last use.")
    void list(@Mixin GlobalOptions options) {
        request(options, AccountClient::list, AccountPrinter::printList);
    }

    @Command(
            name = "add",
            description = {
                "Add a member and print an invitation link that works once.",
                "Example: ${sys:lake.command:-./lake} accounts add Anna"
            })
    void add(
            @Mixin GlobalOptions options,
            @Mixin Validity validity,
            @Option(
                            names = "--home",
                            paramLabel = "PLACE",
                            description = "Where the member lives, if shards are chosen by region: a country code such"
                                    + " as DE, or LAT,LON (latitude first) such as 52.52,13.40.")
                    @Nullable
                    String home,
            @Parameters(paramLabel = "NAME", description = "The new member's name.") String name) {
        Duration duration = validity.parse();
        Optional<JsonObject> place = Optional.ofNullable(home).map(AccountsCommand::parseHome);
        request(options, client -> client.add(name, duration, place), AccountPrinter::printAdded);
    }

    private static JsonObject parseHome(String home) {
        if (home.matches("[A-Za-z]{2}")) {
            return JsonObject.of("country", home.toUpperCase(Locale.ROOT));
        }
        return PositionArgument.parse(home)
                .filter(position ->
                        Math.abs(position.getDouble("lat")) <= 90 && Math.abs(position.getDouble("lon")) <= 180)
                .orElseThrow(() -> new UsageException("Invalid --home \"" + home + "\". Use a two-letter country code"
                        + " such as DE, or LAT,LON (latitude first) such as 52.52,13.40."));
    }

    @Command(name = "invite", description = "Print a new invitation link for a member. Earlier links stop working.")
    void invite(
            @Mixin GlobalOptions options,
            @Mixin Validity validity,
            @Parameters(paramLabel = "NAME", description = MEMBER) String member) {
        Duration duration = validity.parse();
        request(options, client -> client.invite(member, duration), AccountPrinter::printInvitation);
    }

    @Command(
            name = "disable",
            description =
                    "Stop a member's sign-ins, access token, browsers, API keys, share links, devices, watched folders"
                            + " and webhooks."
                            + " Nothing is deleted.")
    void disable(@Mixin GlobalOptions options, @Parameters(paramLabel = "NAME", description = MEMBER) String member) {
        request(options, client -> client.setDisabled(member, true), AccountPrinter::printDisabled);
    }

    @Command(
            name = "display-name",
            description = "Set the name that is shown for your account. The sign-in name stays.")
    void setDisplayName(
            @Mixin GlobalOptions options,
            @Mixin AccountOption account,
            @Parameters(paramLabel = "NAME", description = "The display name, or \"\" to remove it.") String name) {
        request(options, client -> client.setDisplayName(name), AccountPrinter::printDisplayName);
    }

    @Command(name = "enable", description = "Undo disable.")
    void enable(@Mixin GlobalOptions options, @Parameters(paramLabel = "NAME", description = MEMBER) String member) {
        request(options, client -> client.setDisabled(member, false), AccountPrinter::printEnabled);
    }

    @Command(
            name = "reset",
            description =
                    "Revoke a member's password, second factor, linked identities, access token, browser sessions, share links"
                            + " and API keys,"
                            + " and print a new invitation link. Data and devices are kept.")
    void reset(
            @Mixin GlobalOptions options,
            @Mixin Validity validity,
            @Parameters(paramLabel = "NAME", description = MEMBER) String member) {
        Duration duration = validity.parse();
        request(options, client -> client.reset(member, duration), AccountPrinter::printReset);
    }

    @Command(
            name = "delete",
            description = "Permanently delete a member with all data and uploaded files. Backups are not changed.")
    void delete(
            @Mixin GlobalOptions options,
            @Mixin DeletionGuard guard,
            @Parameters(paramLabel = "NAME", description = MEMBER) String member) {
        options.json |= shared.json;
        try (var lake = options.requireRunning()) {
            new AccountDeletion(options, new AccountClient(lake)).run(member, guard);
        }
    }

    private void request(
            GlobalOptions options,
            Function<AccountClient, JsonObject> request,
            BiConsumer<AccountPrinter, JsonObject> print) {
        try (var lake = options.requireRunning()) {
            JsonObject response = request.apply(new AccountClient(lake));
            if (options.json || shared.json) {
                System.out.println(response.encode());
            } else {
                print.accept(new AccountPrinter(options.terminal(), ZoneId.systemDefault()), response);
            }
        }
    }
}
