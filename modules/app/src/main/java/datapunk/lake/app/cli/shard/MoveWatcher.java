package datapunk.lake.app.cli.shard;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.client.LakeClientException;
import datapunk.lake.app.client.ShardClient;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.run.RunningProcess;
import datapunk.lake.app.run.ShutdownHook;
import datapunk.lake.model.program.CommandName;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** Shows the progress of moves until they have ended, even if the coordinator restarts meanwhile. */
final class MoveWatcher {
    private static final Duration INTERVAL = Duration.ofMillis(500);

    private final GlobalOptions options;
    private final Terminal out;
    private final Map<Long, String> lastNews = new HashMap<>();
    private String lastStep = "";
    private String lastProgress = "";

    MoveWatcher(GlobalOptions options, Terminal out) {
        this.options = options;
        this.out = out;
    }

    /** Returns the moves as they have ended. */
    List<Move> watch(List<Move> started) {
        out.say("Ctrl-C only stops watching. " + MovePrinter.suggestAbort(started));
        out.say("");
        String parting = "The moves continue. Watch them with: " + CommandName.with("shard moves --watch");
        try (var _ = new ShutdownHook(() -> out.say(parting))) {
            List<Move> moves = started;
            report(moves);
            boolean reachable = true;
            while (moves.stream().anyMatch(Move::isOpen)) {
                LockSupport.parkNanos(INTERVAL.toNanos());
                Optional<List<Move>> all = read();
                if (all.isPresent()) {
                    moves = started.stream().map(move -> find(move, all.get())).toList();
                    report(moves);
                } else if (reachable) {
                    out.say("The coordinator is not responding. The moves resume when it is back. Waiting …");
                }
                reachable = all.isPresent();
            }
            out.finish();
            return moves;
        }
    }

    /** A restarted lake has a new local key and perhaps a new port, so its process is looked up every time. */
    private Optional<List<Move>> read() {
        Optional<RunningProcess> process = options.process();
        if (process.isEmpty()) {
            return Optional.empty();
        }
        try (var lake = options.connect(process.get())) {
            return Optional.of(Move.listIn(new ShardClient(lake).listMoves()));
        } catch (LakeClientException e) {
            if (e.refused() && !e.retryable() && process.equals(options.process())) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private static Move find(Move wanted, List<Move> all) {
        return all.stream()
                .filter(move -> move.id() == wanted.id())
                .findAny()
                .orElseThrow(() -> new CommandException("The coordinator no longer has a record of move " + wanted.id()
                        + ". See where the account is with: " + CommandName.with("accounts")));
    }

    private void report(List<Move> moves) {
        for (Move move : moves) {
            findNews(move)
                    .filter(news -> !news.equals(lastNews.put(move.id(), news)))
                    .ifPresent(news -> out.say(label(move, moves) + news));
        }
        moves.stream()
                .filter(Move::isOpen)
                .min(Comparator.comparing(Move::hasArrived)
                        .thenComparing(move -> move.step().equals("queued")))
                .ifPresent(move -> showProgress(move, label(move, moves) + move.describeStep()));
    }

    /** A log gets each step once, and further lines only while the bytes grow. */
    private void showProgress(Move move, String line) {
        String step = move.id() + " " + move.step();
        if (!options.canAsk() && !step.equals(lastStep)) {
            out.say(line);
        } else if (options.canAsk() || !line.equals(lastProgress)) {
            out.progress(line);
        }
        lastStep = step;
        lastProgress = line;
    }

    private static String label(Move move, List<Move> moves) {
        return (moves.size() == 1 ? "" : "[" + (moves.indexOf(move) + 1) + " of " + moves.size() + "] ") + move.name()
                + ": ";
    }

    private static Optional<String> findNews(Move move) {
        if (move.hasArrived()) {
            String pause = move.describePause()
                    .map(time -> " Writes were paused for " + time + ".")
                    .orElse("");
            String waiting =
                    move.problem().map(" The cleanup is waiting. "::concat).orElse("");
            return Optional.of("now on " + move.to() + "." + pause + waiting);
        }
        if (!move.isOpen()) {
            return Optional.of(move.step() + ", and stays on " + move.from() + "."
                    + move.problem().map(" "::concat).orElse(""));
        }
        return move.problem()
                .map("waiting, and will retry. "::concat)
                .or(() -> Optional.of("moving from " + move.from() + " to " + move.to() + ".")
                        .filter(_ -> !move.step().equals("queued")));
    }
}
