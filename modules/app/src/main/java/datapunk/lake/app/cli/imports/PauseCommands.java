package datapunk.lake.app.cli.imports;

import datapunk.lake.app.cli.options.AccountOption;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.client.ImportIds;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The commands that let imports rest and go on. */
public final class PauseCommands {
    private PauseCommands() {}

    /** What both have in common. */
    private abstract static class Change implements Callable<Integer> {
        @Mixin
        private GlobalOptions options = new GlobalOptions();

        @Mixin
        AccountOption account = new AccountOption();

        @Parameters(
                arity = "0..1",
                paramLabel = "ID",
                description = "Import ID or a unique prefix of it. Default: all imports.")
        private @Nullable String id;

        private final Predicate<String> isMeant;
        private final BiConsumer<LakeClient, String> change;
        private final Supplier<String> done;

        /**
         * @param isMeant whether an import with this status is among all of them
         * @param change changes one import
         * @param done what is said of the changed imports
         */
        Change(Predicate<String> isMeant, BiConsumer<LakeClient, String> change, Supplier<String> done) {
            this.isMeant = isMeant;
            this.change = change;
            this.done = done;
        }

        @Override
        public Integer call() {
            try (var lake = options.requireRunning()) {
                List<String> ids = id == null
                        ? lake.imports().stream()
                                .map(JsonObject.class::cast)
                                .filter(one -> isMeant.test(one.getString("status")))
                                .map(one -> one.getString("id"))
                                .toList()
                        : List.of(ImportIds.find(lake, id));
                ids.forEach(one -> change.accept(lake, one));
                options.terminal().say(TextFormat.number(ids.size(), "import") + " " + done.get());
                if (options.json) {
                    System.out.println(new JsonObject().put("imports", ids).encode());
                }
            }
            return 0;
        }
    }

    /** Pauses imports. */
    @Command(
            name = "pause",
            description = "Pause running imports, even across restarts. Records imported so far are kept.")
    public static final class Pause extends Change {
        Pause() {
            super(
                    status -> ImportRun.RUNNING.contains(status) && !status.equals("paused"),
                    LakeClient::pause,
                    () -> "paused. Resume with: " + CommandName.with("resume"));
        }
    }

    /** Resumes imports. */
    @Command(name = "resume", description = "Resume paused imports.")
    public static final class Resume extends Change {
        Resume() {
            super(
                    "paused"::equals,
                    LakeClient::resume,
                    () -> "resumed. Check progress with: " + CommandName.with("imports"));
        }
    }
}
