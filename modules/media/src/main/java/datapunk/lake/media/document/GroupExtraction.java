package datapunk.lake.media.document;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.media.DocumentSummary.FileType;
import datapunk.lake.bus.media.DocumentSummary.TextState;
import datapunk.lake.formats.crash.CrashGuard;
import datapunk.lake.media.catalogue.MediaFaults;
import datapunk.lake.model.hash.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Extracts the texts of a few documents into a batch. The failure of one does not affect the others. Blocks. */
record GroupExtraction(DocumentFiles files, TextExtractor extractor, TextBatch batch, CrashGuard guard) {
    private static final Logger LOG = Logger.getLogger(GroupExtraction.class.getName());
    private static final long MAX_BYTES = 256L << 20;

    /** The two steps of a document, as parts for the guard. */
    private static final int PROVIDING = 0;

    private static final int EXTRACTING = 1;

    private record Input(DocumentRow row, Path file, UUID hash) {}

    void run(List<DocumentRow> rows) throws IOException, InterruptedException {
        Path folder = files.getFolder();
        files.prefetch(rows.stream().map(DocumentRow::id));
        List<Input> inputs = new ArrayList<>();
        for (DocumentRow row : rows) {
            Path file = folder.resolve("f" + inputs.size());
            attempt(row, PROVIDING, () -> provide(row, file)).ifPresent(inputs::add);
        }
        var pdfs = new PdfExtractor(extractor.tools());
        pdfs.prepare(
                folder,
                inputs.stream()
                        .filter(one -> one.row().type() == FileType.PDF)
                        .map(one -> one.file().getFileName().toString())
                        .toList());
        List<Input> others = new ArrayList<>();
        for (Input input : inputs) {
            if (PdfExtractor.isPrepared(input.file())) {
                extract(
                        input,
                        () -> pdfs.extractPrepared(
                                folder, input.file(), input.row().limit()));
            } else {
                others.add(input);
            }
        }
        for (Input input : others) {
            DocumentRow row = input.row();
            extract(
                    input,
                    () -> extractor.extract(
                            folder, row.type(), row.limit(), row.id().number() == 0));
        }
    }

    private void extract(Input input, Callable<Extraction> step) throws IOException, InterruptedException {
        Files.move(input.file(), files.getFolder().resolve(DocumentTools.INPUT), StandardCopyOption.REPLACE_EXISTING);
        attempt(input.row(), EXTRACTING, step).ifPresent(read -> store(input.row(), input.hash(), read));
    }

    /** An outdated text is loaded only now, because a list of them could fill the heap. */
    private void store(DocumentRow listed, @Nullable UUID hash, Extraction read) {
        Optional<DocumentRow> stored =
                listed.extraction().state() == TextState.PENDING ? Optional.of(listed) : batch.load(listed.id());
        stored.ifPresent(row -> batch.add(row.withText(hash, read)));
    }

    private Input provide(DocumentRow row, Path target) throws IOException {
        if (row.bytes() > MAX_BYTES) {
            throw MediaFaults.TOO_LARGE.exception();
        }
        Path file = files.provide(row.id());
        UUID hash = new Sha256().add(file).id();
        return new Input(row, Files.move(file, target), hash);
    }

    private <T> T runGuarded(DocumentRow row, int part, Callable<T> step) throws Exception {
        List<T> result = new ArrayList<>();
        UUID id = new Sha256().add(row.id() + " " + row.bytes()).id();
        if (!guard.attempt(id, part, () -> result.add(step.call()))) {
            throw MediaFaults.DAMAGED.exception();
        }
        return result.getFirst();
    }

    /** Runs a step, or stores why it has failed. A file on which a parser breaks must not come first in every later run. */
    private <T> Optional<T> attempt(DocumentRow row, int part, Callable<T> step) throws InterruptedException {
        var task = new FutureTask<>(() -> runGuarded(row, part, step));
        task.run();
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedException();
        }
        if (task.state() == Future.State.SUCCESS) {
            return Optional.of(task.resultNow());
        }
        Throwable error = task.exceptionNow();
        boolean isExpected = error instanceof IOException || error instanceof FaultException;
        LOG.log(isExpected ? Level.FINE : Level.WARNING, "event=document-text-unreadable", error);
        store(row, null, Extraction.withoutText(isExpected ? DocumentFiles.explain(error) : TextState.DAMAGED));
        return Optional.empty();
    }
}
