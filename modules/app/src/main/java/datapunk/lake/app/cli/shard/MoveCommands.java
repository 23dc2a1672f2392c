package datapunk.lake.app.cli.shard;

import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.client.AccountClient;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.client.ShardClient;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** The subcommands of {@code shard} that plan, start, list and abort moves. */
final class MoveCommands {
    private static final String WATCHING = "Moves run on the coordinator, one at a time, and resume after a crash."
            + " Ctrl-C only stops watching. Exits with 1 if a move fails or is aborted, or an account is left out.";

    private MoveCommands() {}

    /** What all of these commands share. */
    abstract static class MoveSubcommand implements Callable<Integer> {
        @Mixin
        GlobalOptions options = new GlobalOptions();

        @ParentCommand
        private ShardCommand parent = new ShardCommand();

        @Override
        public Integer call() {
            options.json |= parent.wantsJson();
            validate();
            try (var lake = options.requireRunning()) {
                return run(lake, options.terminal()) ? 0 : 1;
            }
        }

        void validate() {}

        /** Returns whether everything has succeeded. */
        abstract boolean run(LakeClient lake, Terminal out);

        void print(JsonObject response, Runnable forPeople) {
            if (options.json) {
                System.out.println(response.encode());
            } else {
                forPeople.run();
            }
        }

        JsonObject showPlan(LakeClient lake, Terminal out, MoveRequest request) {
            out.progress("Measuring the accounts …");
            JsonObject plan = fetch(out, () -> new ShardClient(lake).plan(request.body()));
            print(plan, () -> new MovePrinter(out).printPlan(plan, request));
            return plan;
        }

        /** Clears the line of progress before a result or an error is printed. */
        static JsonObject fetch(Terminal out, Supplier<JsonObject> request) {
            try {
                return request.get();
            } finally {
                out.finish();
            }
        }

        /** Watches the moves in a response, and replaces them there with their final state. */
        List<Move> watch(JsonObject response, List<Move> moves, Terminal out) {
            List<Move> ended = new MoveWatcher(options, out).watch(moves);
            response.put("moves", new JsonArray(ended.stream().map(Move::json).toList()));
            return ended;
        }
    }

    /** A command that queues moves, and watches them. */
    abstract static class StartingSubcommand extends MoveSubcommand {
        @Option(names = "--dry-run", description = "Show the plan, and change nothing.")
        private boolean dryRun;

        @Option(names = "--no-wait", description = "Return as soon as the moves are queued.")
        private boolean noWait;

        abstract MoveRequest describe(LakeClient lake);

        @Override
        boolean run(LakeClient lake, Terminal out) {
            MoveRequest request = describe(lake);
            if (dryRun) {
                JsonObject plan = showPlan(lake, out, request);
                return plan.getJsonArray("unplaced").isEmpty()
                        && MovePrinter.listObjects(plan, "moves").stream().noneMatch(MovePrinter::isBlocked);
            }
            out.progress("Checking the accounts …");
            JsonObject response = fetch(out, () -> new ShardClient(lake).startMoves(request.body()));
            var printer = new MovePrinter(out);
            printer.printQueued(response);
            List<Move> moves = Move.listIn(response);
            if (!moves.isEmpty() && noWait) {
                out.say("To watch, run: " + CommandName.with("shard moves --watch"));
                out.say(MovePrinter.suggestAbort(moves));
                printer.printAdvice(
                        "Afterwards, tell the members their new address:",
                        MovePrinter.listObjects(response, "moves"),
                        request);
            } else if (!moves.isEmpty()) {
                moves = watch(response, moves, out);
                printer.printOutcome(moves, request);
            }
            printer.printSkipped(response);
            print(response, () -> {});
            return response.getJsonArray("skipped").isEmpty()
                    && response.getJsonArray("unplaced").isEmpty()
                    && moves.stream().allMatch(move -> move.isOpen() || move.hasArrived());
        }
    }

    @Command(
            name = "plan",
            description = "Show the moves that the strategy calls for, their size, what blocks them, and what members"
                    + " must do afterwards. Changes nothing.")
    static final class ShowPlan extends MoveSubcommand {
        @Option(names = "--drain", paramLabel = "SHARD", description = "Plan to empty this shard instead.")
        private @Nullable String drain;

        @Override
        boolean run(LakeClient lake, Terminal out) {
            showPlan(lake, out, drain == null ? MoveRequest.forRebalance() : MoveRequest.forDrain(drain));
            return true;
        }
    }

    @Command(
            name = "move",
            description = {
                "Move a member to another shard. The account's writes pause while its records are copied.",
                "A later rebalance moves it back if the strategy places it elsewhere.",
                "Example: ${sys:lake.command:-./lake} shard move Anna eu"
            },
            footer = WATCHING)
    static final class MoveAccount extends StartingSubcommand {
        @Parameters(index = "0", paramLabel = "ACCOUNT", description = "The member's name or ID.")
        private String account = "";

        @Parameters(index = "1", paramLabel = "SHARD", description = "The shard to move to.")
        private String shard = "";

        @Option(
                names = "--leave-server-files",
                description = "Move although files were imported by server path or URL, or folders are watched. Their"
                        + " records move, but these files can no longer be reread or opened.")
        private boolean leaveServerFiles;

        @Override
        MoveRequest describe(LakeClient lake) {
            return MoveRequest.forAccount(new AccountClient(lake).resolveId(account), shard, leaveServerFiles);
        }
    }

    @Command(
            name = "rebalance",
            description = "Move every member to the shard that the strategy chooses. It is safe to repeat.",
            footer = WATCHING)
    static final class Rebalance extends StartingSubcommand {
        @Override
        MoveRequest describe(LakeClient lake) {
            return MoveRequest.forRebalance();
        }
    }

    @Command(
            name = "drain",
            description = {
                "Move all members off a shard, so that it can be removed. It is safe to repeat.",
                "The hash strategy stops using the shard until you set it again. Take the shard out of a range or"
                        + " region strategy first."
            },
            footer = WATCHING)
    static final class Drain extends StartingSubcommand {
        @Parameters(paramLabel = "SHARD", description = "The shard to empty.")
        private String shard = "";

        @Override
        MoveRequest describe(LakeClient lake) {
            return MoveRequest.forDrain(shard);
        }
    }

    @Command(name = "moves", description = "List the open moves, and those that have finished in the last 30 days.")
    static final class ListMoves extends MoveSubcommand {
        @Option(
                names = "--watch",
                description = "Show the progress of the open moves until they end. Exits with 1 if one fails or is"
                        + " aborted.")
        private boolean watch;

        @Override
        boolean run(LakeClient lake, Terminal out) {
            JsonObject response = new ShardClient(lake).listMoves();
            List<Move> open =
                    Move.listIn(response).stream().filter(Move::isOpen).toList();
            if (!watch || open.isEmpty()) {
                print(response, () -> new MovePrinter(out).printRecord(Move.listIn(response)));
                return true;
            }
            List<Move> ended = watch(response, open, out);
            print(response, () -> new MovePrinter(out).printOutcome(ended, MoveRequest.forRebalance()));
            return ended.stream().allMatch(Move::hasArrived);
        }
    }

    @Command(name = "abort", description = "Abort a move before its switch. The account stays on its old shard.")
    static final class Abort extends MoveSubcommand {
        @Parameters(arity = "0..1", paramLabel = "MOVE", description = "The move's number, as shard moves lists it.")
        private @Nullable String move;

        @Option(names = "--all", description = "Abort all moves that have not reached the switch.")
        private boolean all;

        @Override
        void validate() {
            if (move == null ? !all : all || !move.matches("[0-9]{1,18}")) {
                throw new UsageException("Give either the number of a move or --all. List moves with: "
                        + CommandName.with("shard moves"));
            }
        }

        @Override
        boolean run(LakeClient lake, Terminal out) {
            var client = new ShardClient(lake);
            Set<Long> asked = move != null
                    ? Set.of(Long.parseLong(move))
                    : Move.listIn(client.listMoves()).stream()
                            .filter(Move::isOpen)
                            .map(Move::id)
                            .collect(Collectors.toSet());
            JsonObject response = move == null ? client.abortAll() : client.abort(Long.parseLong(move));
            List<Move> affected = Move.listIn(response).stream()
                    .filter(one -> asked.contains(one.id()))
                    .toList();
            print(response, () -> new MovePrinter(out).printAborted(affected));
            return true;
        }
    }
}
