package datapunk.lake.app.cli.edit;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.client.EditClient;
import datapunk.lake.app.output.TextFormat;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Chooses which Netflix plays count as the user's own activity. */
@Command(name = "profiles", description = "Show the Netflix profiles, or choose which are yours.")
final class ProfilesCommand implements Runnable {
    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Option(names = "--own", paramLabel = "NAME", description = "Show only this profile's plays. Can be repeated.")
    private List<String> own = new ArrayList<>();

    @Option(names = "--all", description = "Show the plays of all profiles.")
    private boolean all;

    @Option(names = "--previews", description = "With --own or --all: show trailers and previews too.")
    private boolean previews;

    @Override
    public void run() {
        boolean changes = all || previews || !own.isEmpty();
        if (changes && all != own.isEmpty()) {
            throw new UsageException("Use either --own NAME or --all.");
        }
        try (var lake = options.requireRunning()) {
            var client = new EditClient(lake);
            if (changes) {
                requireKnown(client.listProfiles().getJsonArray("profiles"));
                client.add(JsonObject.of("kind", "choose-plays", "profiles", own, "previews", previews));
            }
            print(client.listProfiles());
        }
    }

    private void requireKnown(JsonArray profiles) {
        for (String name : own) {
            if (EditClient.objects(profiles).noneMatch(profile -> name.equals(profile.getString("name")))) {
                throw new CommandException("No profile is called \"" + name + "\". Leave out --own to list them.");
            }
        }
    }

    private void print(JsonObject found) {
        JsonArray profiles = found.getJsonArray("profiles");
        if (options.json) {
            System.out.println(found.encode());
        } else if (profiles.isEmpty()) {
            options.terminal().say("There are no profiles. Netflix's full export has them.");
        } else {
            EditClient.objects(profiles)
                    .forEach(profile -> options.terminal()
                            .say("%-9s %s (%s)"
                                    .formatted(
                                            profile.getBoolean("shown") ? "shown" : "left out",
                                            TextFormat.line(profile.getString("name"), 200),
                                            TextFormat.number(profile.getLong("plays"), "play"))));
            options.terminal()
                    .say("Trailers and previews are " + (found.getBoolean("previews") ? "shown." : "left out."));
        }
    }
}
