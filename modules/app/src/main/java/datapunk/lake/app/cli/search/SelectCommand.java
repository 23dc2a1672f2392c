package datapunk.lake.app.cli.search;

import datapunk.lake.app.cli.options.AccountOption;
import datapunk.lake.app.cli.options.AttachmentsOption;
import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.DeletionGuard;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.OriginalsOptions;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.client.SelectionClient;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Selects many items, and then hides, deletes or restores exactly those. */
@Command(
        name = "select",
        description = {
            "Select the results of a search or everything about a person, to hide, delete or export them.",
            "Selecting changes nothing. It prints a preview, and the ID that the actions need."
        },
        synopsisSubcommandLabel = "[COMMAND]",
        footer = {
            "",
            "Examples:",
            "  ${sys:lake.command:-./lake} select person \"Maja Holm\"",
            "  ${sys:lake.command:-./lake} select search --kind mail newsletter",
            "  ${sys:lake.command:-./lake} select hide ID",
            "  ${sys:lake.command:-./lake} export --selection ID"
        })
public final class SelectCommand implements Callable<Integer> {
    private static final String ID = "The ID of a selection.";
    private static final Duration POLL = Duration.ofMillis(250);

    @Mixin
    private GlobalOptions shared = new GlobalOptions();

    @Mixin
    AccountOption account = new AccountOption();

    /** What is left out of a selection. */
    static final class Exclusions {
        @Option(names = "--except", paramLabel = "ID", split = ",", description = "Leave out these results.")
        List<String> ids = new ArrayList<>();

        @Option(
                names = "--except-kind",
                paramLabel = "KIND",
                split = ",",
                description = "Leave out these kinds, as the preview names them.")
        List<String> kinds = new ArrayList<>();

        JsonObject toRequest() {
            return JsonObject.of("except", new JsonArray(ids), "exceptKinds", new JsonArray(kinds));
        }
    }

    /** What is selected with a person. */
    static final class Additions {
        @Option(names = "--alias", paramLabel = "ID", description = "Also select a name that the preview offers.")
        List<String> aliases = new ArrayList<>();

        @Option(names = "--mentions", description = "Also select the records that only mention the name.")
        boolean mentions;

        @Option(names = "--first-name", description = "Also select those that mention only the first name.")
        boolean firstName;

        JsonObject addTo(JsonObject request) {
            return request.put("aliases", new JsonArray(aliases))
                    .put("mentions", mentions)
                    .put("firstName", firstName);
        }
    }

    @Override
    public Integer call() {
        return list(shared);
    }

    @Command(name = "list", description = "List the selections that you have hidden, deleted or restored.")
    int list(@Mixin GlobalOptions options) {
        return run(options, SelectionClient::list, SelectionText::list);
    }

    @Command(
            name = "search",
            description = "Select the results that have all words of a query. Matches by meaning need --add.",
            modelTransformer = SearchCommand.WholeOptions.class)
    int search(
            @Mixin GlobalOptions options,
            @Mixin SearchOptions search,
            @Mixin Exclusions exclusions,
            @Option(names = "--add", paramLabel = "ID", split = ",", description = "Also select these results.")
                    @Nullable
                    List<String> added,
            @Option(
                            names = "--partial",
                            description = "Also select results with only some words or a similar spelling.")
                    boolean partial) {
        JsonObject parameters = search.parameters();
        if (parameters.isEmpty() && added == null) {
            throw new UsageException(
                    "Specify a query, a filter or --add. For example: " + CommandName.with("select search newsletter"));
        }
        JsonObject request = exclusions
                .toRequest()
                .put("partial", partial)
                .put("zone", search.zone().getId());
        Optional.ofNullable(added).ifPresent(ids -> request.put("ids", new JsonArray(ids)));
        if (!parameters.isEmpty()) {
            request.put("search", parameters);
        }
        return run(options, client -> client.create(request), SelectionText::describe);
    }

    @Command(
            name = "person",
            description = "Select a person's emails, chats, calls, appointments, photos and cards, hidden ones too.")
    int person(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "PERSON", description = "A name, an address, a number or an ID.") String person,
            @Mixin Exclusions exclusions,
            @Option(
                            names = "--keep-shared",
                            description = "Leave out emails, appointments and photos with other people.")
                    boolean keepsShared,
            @Mixin Additions additions) {
        JsonObject request =
                additions.addTo(exclusions.toRequest()).put("person", person).put("shared", !keepsShared);
        return run(options, client -> client.create(request), SelectionText::describe);
    }

    @Command(name = "show", description = "Print the preview of a selection, and the progress of its action.")
    int show(@Mixin GlobalOptions options, @Parameters(paramLabel = "ID", description = ID) String id) {
        return run(options, client -> client.read(id), SelectionText::describe);
    }

    @Command(name = "hide", description = "Hide the selected items until you restore them.")
    int hide(@Mixin GlobalOptions options, @Parameters(paramLabel = "ID", description = ID) String id) {
        return runToEnd(options, id, "hide");
    }

    @Command(name = "restore", description = "Show the items that a selection has hidden.")
    int restore(@Mixin GlobalOptions options, @Parameters(paramLabel = "ID", description = ID) String id) {
        return runToEnd(options, id, "restore");
    }

    @Command(name = "stop", description = "End the running action. What it has done so far stays.")
    int stop(@Mixin GlobalOptions options, @Parameters(paramLabel = "ID", description = ID) String id) {
        return run(options, client -> client.request(id, "stop", JsonObject.of()), SelectionText::report);
    }

    @Command(name = "delete", description = "Permanently delete the selected items. Later imports skip them.")
    int delete(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "ID", description = ID) String id,
            @ArgGroup @Nullable OriginalsOptions originals,
            @Mixin AttachmentsOption files,
            @Mixin DeletionGuard guard) {
        String policy = OriginalsOptions.toPolicy(originals);
        boolean attachments = files.isWanted();
        var choices = JsonObject.of("originals", policy, "attachments", attachments);
        return run(
                options,
                client -> {
                    guard.confirm(options, () -> {
                        JsonObject preview = client.read(id).put("files", client.listFiles(id));
                        SelectionText.previewDeletion(preview, policy, attachments)
                                .forEach(options.terminal()::say);
                        return preview;
                    });
                    return follow(options, client, client.request(id, "delete", choices))
                            .put("files", client.listFiles(id));
                },
                ended -> Stream.concat(
                                SelectionText.report(ended).stream(),
                                SelectionText.describeFiles(ended, policy, true).stream())
                        .toList());
    }

    private int runToEnd(GlobalOptions options, String id, String action) {
        return run(
                options,
                client -> follow(options, client, client.request(id, action, JsonObject.of())),
                SelectionText::report);
    }

    /** Waits for the end of an action, which continues without the command. */
    private JsonObject follow(GlobalOptions options, SelectionClient client, JsonObject started) {
        JsonObject selection = started;
        Terminal terminal = options.terminal();
        while (selection.getString("status").equals("running")) {
            if (!options.json && !shared.json) {
                terminal.progress(SelectionText.describeProgress(selection));
            }
            LockSupport.parkNanos(POLL.toNanos());
            selection = client.read(selection.getString("id"));
        }
        terminal.finish();
        if (!selection.getString("status").equals("done")) {
            throw new CommandException(SelectionText.describeProgress(selection));
        }
        return selection;
    }

    private int run(
            GlobalOptions options,
            Function<SelectionClient, JsonObject> request,
            Function<JsonObject, List<String>> text) {
        options.json |= shared.json;
        try (var lake = options.requireRunning()) {
            JsonObject reply = request.apply(new SelectionClient(lake));
            if (options.json) {
                System.out.println(reply.encode());
            } else {
                text.apply(reply).forEach(options.terminal()::say);
            }
        }
        return 0;
    }
}
