package datapunk.lake.app.cli.search;

import datapunk.lake.app.cli.options.AccountOption;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.cli.options.ZoneArgument;
import datapunk.lake.app.client.EditClient;
import datapunk.lake.app.client.SearchClient;
import datapunk.lake.bus.store.PersonId;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists and shows people, and corrects which names, addresses and numbers are theirs. */
@Command(
        name = "people",
        description = "List people, show one across all sources, or link their names and addresses.",
        synopsisSubcommandLabel = "[COMMAND]",
        footer = {
            "",
            "Examples:",
            "  ${sys:lake.command:-./lake} people --sort recent",
            "  ${sys:lake.command:-./lake} people show \"Maja Holm\"",
            "  ${sys:lake.command:-./lake} people link \"Maja Holm\" photos:Maja"
        })
public final class PeopleCommand implements Runnable {
    private static final String PERSON = "A name, an email address, a phone number or an ID from the list.";
    private static final String ALIAS =
            "An email address, a phone number, or a name with its source, such as whatsapp:Maja.";
    private static final String ZONE = "The time zone of dates. Default: this computer's.";
    private static final int LARGEST_PAGE = 200;
    private static final int LATEST_RECORDS = 10;

    @Mixin
    private GlobalOptions shared = new GlobalOptions();

    @Mixin
    AccountOption account = new AccountOption();

    @Mixin
    private ListOptions listing = new ListOptions();

    /** Which people to list. */
    static final class ListOptions {
        @Parameters(paramLabel = "QUERY", description = "Words that the names, addresses or card must contain.")
        private List<String> words = new ArrayList<>();

        @Option(names = "--sort", paramLabel = "ORDER", description = "name (the default), recent or frequent.")
        private @Nullable String sort;

        @Option(names = "--limit", paramLabel = "N", description = "People per page, at most 200. Default: 50.")
        private int limit = 50;

        @Option(names = "--offset", paramLabel = "N", description = "The number of people to skip.")
        private int offset;

        @Option(names = "--zone", paramLabel = "ZONE", description = ZONE)
        private @Nullable String zone;
    }

    @Override
    public void run() {
        list(shared, listing);
    }

    @Command(name = "list", description = "List your contacts and the people whom you have written to or called.")
    void list(@Mixin GlobalOptions options, @Mixin ListOptions list) {
        options.json |= shared.json;
        if (list.limit < 1 || list.limit > LARGEST_PAGE) {
            throw new UsageException("Invalid --limit \"" + list.limit + "\". Use 1 to " + LARGEST_PAGE + ".");
        }
        if (list.offset < 0) {
            throw new UsageException("Invalid --offset \"" + list.offset + "\". Use 0 or more.");
        }
        ZoneId zone = ZoneArgument.parse(list.zone);
        JsonObject parameters = JsonObject.of("limit", list.limit, "offset", list.offset, "zone", zone.getId())
                .put("q", String.join(" ", list.words))
                .put("sort", SearchOptions.oneOf("--sort", list.sort, "name", "recent", "frequent"));
        try (var lake = options.requireRunning()) {
            JsonObject page = new SearchClient(lake).listPeople(parameters);
            print(options, page, new PeopleText(zone).formatList(page, list.offset));
        }
    }

    @Command(name = "show", description = "Show a person's emails, chats, calls, appointments and photos.")
    void show(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "PERSON", arity = "1..*", description = PERSON) List<String> words,
            @Option(names = "--zone", paramLabel = "ZONE", description = ZONE) @Nullable String zoneName) {
        options.json |= shared.json;
        ZoneId zone = ZoneArgument.parse(zoneName);
        String name = PersonLinks.requireName(String.join(" ", words));
        try (var lake = options.requireRunning()) {
            var client = new SearchClient(lake);
            JsonObject person = client.readHistory(name, zone);
            JsonObject search = JsonObject.of("person", person.getString("id"), "sort", "newest")
                    .put("limit", LATEST_RECORDS)
                    .put("zone", zone.getId());
            person.put("latest", client.search(search).getJsonArray("results"));
            print(options, person, new PeopleText(zone).formatHistory(person));
        }
    }

    @Command(name = "link", description = "Add a name, address or number to a person.")
    void link(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "PERSON", description = PERSON) String person,
            @Parameters(paramLabel = "OTHER", description = ALIAS) String other) {
        options.json |= shared.json;
        edit(options, person, links -> links.link(List.of(other)));
    }

    @Command(name = "unlink", description = "Separate a name, address, number or merged contact from a person.")
    void unlink(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "PERSON", description = PERSON) String person,
            @Parameters(paramLabel = "OTHER", description = "An alias, suggestion or contact from people show.")
                    String other) {
        options.json |= shared.json;
        edit(options, person, links -> links.unlink(other));
    }

    @Command(name = "merge", description = "Merge two people, with all their names, addresses and numbers.")
    void merge(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "PERSON", description = PERSON) String person,
            @Parameters(paramLabel = "OTHER", description = "The second person.") String other) {
        options.json |= shared.json;
        edit(options, person, links -> links.merge(other));
    }

    @Command(name = "me", description = "Show your own names, addresses and numbers, or add some.")
    void me(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "ALIAS", arity = "0..*", description = ALIAS) @Nullable List<String> aliases) {
        options.json |= shared.json;
        if (aliases != null) {
            edit(options, PersonId.ME.text(), links -> links.link(aliases));
            return;
        }
        try (var lake = options.requireRunning()) {
            JsonObject me = new SearchClient(lake).resolvePerson(PersonId.ME.text());
            print(options, me, PeopleText.formatOwnAliases(me));
        }
    }

    private static void edit(GlobalOptions options, String person, Function<PersonLinks, PersonLinks.Plan> planning) {
        try (var lake = options.requireRunning()) {
            PersonLinks.Plan plan = planning.apply(new PersonLinks(new SearchClient(lake), person));
            List<String> ids = new EditClient(lake).addAll(plan.edits());
            options.terminal().say(plan.summary());
            ids.forEach(id -> options.terminal().say("Undo with: " + CommandName.with("edit undo " + id)));
            print(options, JsonObject.of("ids", new JsonArray(ids)), List.of());
        }
    }

    private static void print(GlobalOptions options, JsonObject json, List<String> lines) {
        if (options.json) {
            System.out.println(json.encode());
        } else {
            lines.forEach(options.terminal()::say);
        }
    }
}
