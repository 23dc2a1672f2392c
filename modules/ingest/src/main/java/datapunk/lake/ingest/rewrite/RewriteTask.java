package datapunk.lake.ingest.rewrite;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.StoreWriteApi.InputPath;
import datapunk.lake.bus.store.originals.OriginalsApi;
import datapunk.lake.bus.store.removal.RewriteApi;
import datapunk.lake.bus.store.removal.RewriteApi.Outcome;
import datapunk.lake.bus.store.removal.RewriteApi.Result;
import datapunk.lake.bus.store.removal.deletion.DeletionApi;
import datapunk.lake.formats.FileWalker;
import datapunk.lake.formats.archive.FileEdit;
import datapunk.lake.formats.archive.FileRewriter;
import datapunk.lake.formats.crash.CrashGuard;
import datapunk.lake.formats.crash.CrashJournal;
import datapunk.lake.ingest.job.ImportContext;
import datapunk.lake.ingest.source.InputFile;
import datapunk.lake.ingest.source.InputSource;
import datapunk.lake.ingest.transform.Transformer;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.objects.LocalCopy;
import datapunk.lake.objects.Scratch;
import datapunk.lake.objects.StoreException;
import datapunk.lake.objects.originals.OriginalKey;
import datapunk.lake.objects.originals.OriginalStore;
import datapunk.lake.objects.originals.Successors;
import java.io.BufferedOutputStream;
import java.io.IOError;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.logging.Logger;

/** Rewrites some files of one import. Each new file is durable before any row names it. */
final class RewriteTask {
    private static final Logger LOG = Logger.getLogger(RewriteTask.class.getName());
    private static final int BUFFER = 1 << 20;
    private static final int GROUP_FILES = 500;
    private static final long GROUP_BYTES = 256 << 20;
    private static final Duration WHILE_UNAVAILABLE = Duration.ofMinutes(1);
    private static final Duration AFTER_DAMAGE = Duration.ofDays(1);

    private final ImportContext context;
    private final AccountStore store;
    private final RewriteApi.Task task;
    private final OriginalStore originals;
    private final ContentScreen.Rules rules;
    private final ImportReport report;
    private final Set<String> detached;
    private final List<Result> results = new ArrayList<>();
    private final Map<String, Path> written = new HashMap<>();
    private long bytes;

    RewriteTask(ImportContext context, AccountStore store, RewriteApi.Task task) {
        this.context = context;
        this.store = store;
        this.task = task;
        this.originals = context.source().stores().originals();
        this.rules = new ContentScreen.Rules(
                store,
                new Transformer(context.maskSecrets()),
                store.ask(DeletionApi.LIST, new DeletionApi.ListDeleted(store.owner())),
                context.validator().latestAccepted());
        this.report = new ImportReport(task, context.readers(), rules);
        this.detached = InputSource.listDetached(task.inputs());
    }

    /** Blocks until every file has a result. */
    void run() throws IOException {
        Path temporary = context.source().stores().temporary();
        Map<String, Long> requests = new HashMap<>(task.requests());
        try (Scratch outputs = Scratch.create(temporary, 0, "rewritten files");
                var guard = new CrashGuard(CrashJournal.in(temporary), UUID.randomUUID(), false, RewriteTask::isOwn)) {
            for (InputPath input : task.inputs()) {
                Long request = input.kept() ? requests.remove(OriginalsApi.key(input.path())) : null;
                if (request != null) {
                    attempt(input, request, guard, outputs.path());
                }
                if (results.size() >= GROUP_FILES || bytes >= GROUP_BYTES) {
                    commit(outputs.path());
                }
            }
            commit(outputs.path());
        }
    }

    /** Whether an exception that has passed through a reader comes from the rewriting itself. */
    private static boolean isOwn(RuntimeException e) {
        return e instanceof FaultException || e instanceof CancellationException || e instanceof UncheckedIOException;
    }

    private void attempt(InputPath input, long request, CrashGuard guard, Path outputs) {
        String key = OriginalsApi.key(input.path());
        try (Scratch scratch = Scratch.create(context.source().stores().temporary(), 0, input.name())) {
            // An entry is unpacked beside the new file, so this is the least that is needed.
            Scratch.requireSpace(scratch.path(), input.bytes(), "rewrite it");
            var file = new InputFile(
                    input, InputSource.among(detached, input, context.walkFunction(), name -> openBeside(input, name)));
            try (LocalCopy copy = context.source().fetch(input, _ -> store.throwIfCancelled());
                    var survey = new Survey(file.at(copy.path()), report, rules, guard, scratch.path())) {
                file.accept(survey);
                if (!survey.edits().isEmpty()) {
                    file.contentId(input.name()); // refuses a damaged copy
                }
                Outcome outcome = write(input, copy.path(), survey.edits(), scratch.path(), outputs);
                results.add(new Result(key, request, outcome, survey.cuts()));
                removeDatabaseLogs(input, survey.edits());
            }
        } catch (IOException | UncheckedIOException | IOError e) {
            store.throwIfCancelled();
            Throwable cause = e instanceof IOException ? e : Objects.requireNonNullElse(e.getCause(), e);
            LOG.warning(() -> "event=rewrite-failed reason=" + cause.getClass().getSimpleName());
            Duration retry = cause instanceof StoreException ? WHILE_UNAVAILABLE : AFTER_DAMAGE;
            String problem = Objects.requireNonNullElse(cause.getMessage(), "It is truncated.");
            results.add(new Result(key, request, new Outcome.Failed(problem, retry), List.of()));
        }
    }

    private Optional<InputStream> openBeside(InputPath input, String name) throws IOException {
        Optional<InputPath> other = InputSource.findBeside(task.inputs(), input, name);
        if (other.isEmpty()) {
            return Optional.empty();
        }
        try (LocalCopy copy = context.source().fetch(other.get(), _ -> {})) {
            return FileWalker.openRegular(copy.path());
        }
    }

    /** The logs of a database that was imported as a loose file are files of the import too. */
    private void removeDatabaseLogs(InputPath input, Map<String, FileEdit> edits) {
        if (edits.containsKey(input.name())) {
            String name = input.name().substring(input.name().lastIndexOf('/') + 1);
            Survey.DATABASE_LOGS.stream()
                    .flatMap(suffix -> InputSource.findBeside(task.inputs(), input, name + suffix).stream())
                    .filter(InputPath::kept)
                    .forEach(log ->
                            results.add(new Result(OriginalsApi.key(log.path()), 0, new Outcome.Emptied(), List.of())));
        }
    }

    private Outcome write(InputPath input, Path local, Map<String, FileEdit> edits, Path folder, Path outputs)
            throws IOException {
        if (edits.isEmpty()) {
            return new Outcome.Intact(input.path(), Files.size(local));
        }
        Path output = folder.resolve("output");
        MessageDigest digest = Sha256.newDigest();
        // Unlike a stream, a channel stops when the thread is interrupted.
        try (var channel = FileChannel.open(output, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
                var out = new BufferedOutputStream(
                        new DigestOutputStream(Channels.newOutputStream(channel), digest), BUFFER)) {
            if (!new FileRewriter(edits, folder).rewrite(local, input.name(), out)) {
                return new Outcome.Emptied();
            }
        }
        String sha256 = HexFormat.of().formatHex(digest.digest());
        String key = OriginalKey.of(store.owner(), sha256);
        long size = Files.size(output);
        written.put(key, Files.move(output, outputs.resolve(sha256), StandardCopyOption.REPLACE_EXISTING));
        bytes += size;
        return new Outcome.Written(originals.location(key), size, edits.get(input.name()) instanceof FileEdit.Replace);
    }

    private void commit(Path folder) throws IOException {
        var group = new RewriteApi.Results(store.owner(), List.copyOf(results));
        if (!written.isEmpty()) {
            store.ask(RewriteApi.STAGE, group);
            store.ask(OriginalsApi.HOLD, new OriginalsApi.Originals(written.keySet()));
        }
        for (var file : written.entrySet()) {
            originals.move(file.getValue(), file.getKey());
        }
        for (Result result : results) {
            if (result.outcome() instanceof Outcome.Written file) {
                new Successors(originals, store.owner()).add(result.key(), OriginalsApi.key(file.location()), folder);
            }
        }
        store.ask(RewriteApi.FINISH, group);
        results.clear();
        written.clear();
        bytes = 0;
    }
}
