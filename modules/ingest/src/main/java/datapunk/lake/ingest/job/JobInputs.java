package datapunk.lake.ingest.job;

import datapunk.lake.bus.store.StoreWriteApi.InputPath;
import datapunk.lake.formats.FileWalker;
import datapunk.lake.ingest.source.InputFile;
import datapunk.lake.ingest.source.InputSource;
import datapunk.lake.objects.LocalCopy;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/** Provides the files of one import, one at a time, and waits while their store is unavailable. */
final class JobInputs {
    private final ImportContext context;
    private final List<InputPath> inputs;
    private final Set<String> detached;
    private final Retrier retrier;
    private final Cancellation cancellation;

    JobInputs(ImportContext context, List<InputPath> inputs, Retrier retrier, Cancellation cancellation) {
        this.context = context;
        this.inputs = inputs;
        this.detached = InputSource.listDetached(inputs);
        this.retrier = retrier;
        this.cancellation = cancellation;
    }

    InputFile file(InputPath input) {
        return new InputFile(
                input, InputSource.among(detached, input, context.walkFunction(), name -> openBeside(input, name)));
    }

    /** The inputs that give no records: links and devices, and if asked, the files that are missing now. */
    Set<InputPath> listUnreadable(boolean includesMissing) {
        return inputs.stream()
                .filter(input -> context.source().isAvailable(input) ? isSpecial(input) : includesMissing)
                .collect(Collectors.toSet());
    }

    private static boolean isSpecial(InputPath input) {
        Path path = Path.of(input.path());
        return Files.exists(path, LinkOption.NOFOLLOW_LINKS) && !Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS);
    }

    /** Opens the input with this name in the same folder, if there is exactly one. */
    private Optional<InputStream> openBeside(InputPath input, String name) throws IOException {
        Optional<InputPath> found = InputSource.findBeside(inputs, input, name);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        // An open file stays readable when its temporary copy is deleted.
        try (LocalCopy copy = fetch(found.get(), new ProgressEstimator(0))) {
            return FileWalker.openRegular(copy.path());
        }
    }

    /**
     * The input as a local file.
     *
     * @throws UncheckedIOException when it cannot be had
     */
    LocalCopy fetch(InputPath input, ProgressEstimator estimator) {
        return retrier.ask(() -> {
            long[] copied = {0};
            LongConsumer progress = bytes -> {
                cancellation.throwIfRequested();
                copied[0] += bytes;
                estimator.startContent(
                        input.name() + " (↓ " + 100 * copied[0] / Math.max(copied[0], input.bytes()) + "%)");
            };
            try {
                return Future.succeededFuture(context.source().fetch(input, progress));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
