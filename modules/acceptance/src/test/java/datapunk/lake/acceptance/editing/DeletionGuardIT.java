package datapunk.lake.acceptance.editing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeProgram.CommandResult;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.app.cli.LakeCommand;
import datapunk.lake.app.cli.options.DeletionGuard;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Every command that deletes a user's data has the guard, and only previews without confirmation. */
@Tag("integrity")
class DeletionGuardIT {
    private static final Pattern DELETING =
            Pattern.compile("(?i)\\b(delete|remove|forget|drop|undo|erase|discard|purge|clear|wipe)\\b");

    /** The help of these has such a word, but they change only edits, settings, secrets or derived data. */
    private static final Set<String> KEEPING_DATA = Set.of(
            "accounts enable",
            "alerts unmute",
            "cluster remove-node",
            "edit album",
            "edit favourite",
            "edit note",
            "edit trip dismiss",
            "edit undo",
            "import",
            "index advise",
            "index drop",
            "llm remove",
            "models remove",
            "password remove",
            "second-factor reset",
            "service uninstall",
            "shard remove",
            "share zones remove",
            "watch");

    /** Their previews need a mail server or a cluster, so only their declarations are checked here. */
    private static final Set<String> NEEDING_SERVERS =
            Set.of("connections remove", "cluster reinit", "cluster promote");

    private static final String DEVICE_KEY = "synthetic-device-key-0123456789";

    private static Stream<CommandSpec> listCommands(CommandLine parent) {
        return parent.getSubcommands().values().stream()
                .flatMap(command -> Stream.concat(Stream.of(command.getCommandSpec()), listCommands(command)));
    }

    private static Set<String> findCommands(Predicate<CommandSpec> condition) {
        return listCommands(new CommandLine(new LakeCommand()))
                .filter(condition)
                .map(command -> command.qualifiedName().substring("lake ".length()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static boolean isGuarded(CommandSpec command) {
        return command.mixins().values().stream().anyMatch(mixin -> mixin.userObject() instanceof DeletionGuard);
    }

    /** The description of a group only sums up its subcommands, so it does not count. */
    private static boolean mentionsDeleting(CommandSpec command) {
        Stream<String[]> own = command.subcommands().isEmpty()
                ? Stream.of(
                        new String[] {command.name()}, command.usageMessage().description())
                : Stream.empty();
        return Stream.concat(own, command.options().stream().flatMap(one -> Stream.of(one.names(), one.description())))
                .flatMap(Stream::of)
                .anyMatch(DELETING.asPredicate());
    }

    @Test
    void aCommandThatMentionsDeletingHasTheGuardOrIsKnownToKeepData() {
        assertEquals(
                new TreeSet<>(KEEPING_DATA), findCommands(command -> mentionsDeleting(command) && !isGuarded(command)));
    }

    @Test
    void withoutConfirmationEveryGuardedCommandOnlyPreviews(@TempDir Path folder)
            throws IOException, InterruptedException {
        try (var lake = LakeUnderTest.fresh(folder.resolve("data"));
                var program = new LakeProgram(lake.dataFolder(), lake.database().url())) {
            Map<String, String> calls = fill(lake, program, folder);
            assertEquals(
                    findCommands(DeletionGuardIT::isGuarded),
                    Stream.concat(calls.keySet().stream(), NEEDING_SERVERS.stream())
                            .collect(Collectors.toCollection(TreeSet::new)));
            List<String> before = lake.content();
            calls.forEach((command, arguments) -> {
                CommandResult result = program.run((command + " --json " + arguments).split(" ", -1));
                LakeProgram.assertPrints(1, "Nothing was deleted. Add --yes to confirm.", result);
                List<JsonObject> lines =
                        result.out().lines().map(JsonObject::new).toList();
                assertEquals(2, lines.size(), result::toString);
                assertTrue(lines.getFirst().getBoolean("preview"), result::toString);
                assertEquals(1, lines.getLast().getInteger("exitCode"), result::toString);
            });
            assertEquals(before, lake.content());
            for (String command :
                    List.of("geofences remove", "devices forget", "devices remove", "items delete", "undo")) {
                run(program, command + " --yes " + calls.get(command));
            }
            assertEquals(0, lake.client.summary().getLong("fixes"));
        }
    }

    /** Gives each command something to delete, and returns its arguments. */
    private static Map<String, String> fill(LakeUnderTest lake, LakeProgram program, Path folder)
            throws IOException, InterruptedException {
        String point = Takeout.location(353_400_000, 1_395_600_000, 10, "2019-10-12T09:30:00Z");
        String imported = lake.load(
                        Takeout.file(folder.resolve("Records.json"), Takeout.records(point)),
                        Takeout.file(
                                folder.resolve("WhatsApp Chat with Ida.txt"), "20/03/2021, 09:15 - Ida: Quince?\n"))
                .getString("id");
        run(program, "devices add phone --key=" + DEVICE_KEY);
        try (var http = HttpClient.newHttpClient()) {
            http.send(
                    HttpRequest.newBuilder(URI.create(lake.url()).resolve("/in/" + DEVICE_KEY))
                            .header("Content-Type", "application/json")
                            .POST(BodyPublishers.ofString(
                                    "{\"_type\":\"location\",\"lat\":35,\"lon\":139,\"tst\":1571040060}"))
                            .build(),
                    BodyHandlers.discarding());
        }
        JsonObject journal =
                run(program, "devices journals phone").getJsonArray("journals").getJsonObject(0);
        run(program, "geofences add Home --at 35,139");
        run(program, "accounts add Anna");
        lake.settle();
        JsonObject message =
                run(program, "search quince").getJsonArray("results").getJsonObject(0);
        return Map.ofEntries(
                Map.entry("delete", "2019-10-12 09:00 10:00 --zone UTC"),
                Map.entry("remove", "chats"),
                Map.entry("undo", imported),
                Map.entry("items delete", "-- " + message.getString("id")),
                Map.entry("select delete", run(program, "select search quince").getString("id")),
                Map.entry("devices forget", "phone " + journal.getString("day")),
                Map.entry("devices remove", "phone --forget"),
                Map.entry("geofences remove", "Home"),
                Map.entry("immich disconnect", "--remove"),
                Map.entry("accounts delete", "Anna"),
                Map.entry("restore", "--drop before-restore"));
    }

    private static JsonObject run(LakeProgram program, String words) {
        CommandResult result =
                program.run(words.replaceFirst("( --|$)", " --json$1").split(" ", -1));
        assertEquals(0, result.code(), result::toString);
        return result.json();
    }
}
