package datapunk.lake.formats.crash;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.FilePass;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.model.hash.Sha256;
import java.io.IOError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Runs the readers of one thread so that a file or a part on which they crash costs only that item. It leaves a
 * {@link Trail} for the {@link CrashJournal}, and skips what that has set aside.
 */
public final class CrashGuard implements AutoCloseable {
    /** The reason under which an item is rejected that was set aside. */
    public static final String SET_ASIDE = "set-aside";

    private static final Logger LOG = Logger.getLogger(CrashGuard.class.getName());

    private static final ThreadLocal<@Nullable CrashGuard> OF_THREAD = new ThreadLocal<>();

    private final CrashJournal journal;
    private final UUID work;
    private final boolean retries;
    private final Predicate<RuntimeException> isPassedOn;
    private final Trail trail;
    private BooleanSupplier isReplaying = () -> true;
    private @Nullable Reading current;
    private boolean isOnTrial;

    /** How the reading of an item ended. */
    enum Ending {
        READ,
        /** It has crashed an earlier process, and was skipped. */
        CRASHED,
        /** Its reader threw an error. */
        FAILED
    }

    /** An item that is being read. */
    private static final class Reading {
        final Place.Item item;

        @Nullable
        Suspect suspect;

        long step;

        Reading(Place.Item item, @Nullable Suspect suspect) {
            this.item = item;
            this.suspect = suspect;
        }
    }

    /** Leaves a reader. It is no exception, which a reader might take for damage. */
    private static final class Skip extends Error {
        private static final long serialVersionUID = 1;

        Skip() {
            super(null, null, false, false);
        }
    }

    /**
     * Begins to guard a work, such as an import.
     *
     * @param retries whether to try the items again that another work has set aside
     * @param isPassedOn recognises the exceptions that are no fault of a reader, such as a cancellation
     */
    public CrashGuard(CrashJournal journal, UUID work, boolean retries, Predicate<RuntimeException> isPassedOn) {
        this.journal = journal;
        this.work = work;
        this.retries = retries;
        this.isPassedOn = isPassedOn;
        this.trail = journal.openTrail(work);
        Trials.add(trail);
        OF_THREAD.set(this);
    }

    /**
     * Names a file for the journal. A file that has changed, or that a newer reader gets, is another one.
     *
     * @param path as an import's report has it, with the archives around the file
     * @param stamp the hash of the outermost file, or its size and time of change with a space between them
     */
    public static UUID identify(FormatReader reader, String path, String stamp) {
        return new Sha256()
                .add(reader.format() + "\0" + reader.version() + "\0" + path + "\0" + stamp)
                .id();
    }

    /**
     * Reads a file. An item that is set aside becomes a rejected record and a sentence in the report.
     *
     * @param isReplaying whether the sink's next record was committed before a restart. Such records are never left out,
     *     because the later ones would take their numbers and be taken for committed.
     */
    public void read(UUID file, FilePass reader, Content content, Sink sink, BooleanSupplier isReplaying)
            throws IOException {
        BooleanSupplier outer = this.isReplaying;
        this.isReplaying = isReplaying;
        try {
            var guarded = new GuardedSink(this, file, content.name(), sink);
            guarded.reportFile(run(new Place.Item(file, Place.Item.WHOLE), () -> reader.read(content, guarded)));
        } finally {
            this.isReplaying = outer;
        }
    }

    /** Does other work on a whole file, and returns false if it was set aside or has failed. */
    public <E extends Exception> boolean attempt(UUID file, Sink.Part<E> reading) throws E {
        return attempt(file, Place.Item.WHOLE, reading);
    }

    /** The same for a part, by the number that its reader gives to {@link Sink#readPart}. */
    public <E extends Exception> boolean attempt(UUID file, long part, Sink.Part<E> reading) throws E {
        return run(new Place.Item(file, part), reading) == Ending.READ;
    }

    /**
     * Does something in the middle of an item that is not its reading, such as waiting for a program. A death meanwhile is
     * not held against the item that this thread reads, if it reads one.
     */
    public static <E extends Exception> void pause(Sink.Part<E> action) throws E {
        CrashGuard guard = OF_THREAD.get();
        if (guard == null) {
            action.read();
            return;
        }
        guard.endStep();
        Reading paused = guard.current;
        guard.current = null;
        try {
            action.read();
        } finally {
            guard.current = paused;
        }
        guard.beginStep();
    }

    /** Notes how much of the outer file has been read, which tells two deaths between the same records apart. */
    public void advanceTo(long bytes) {
        trail.advanceTo(bytes);
    }

    /** Notes that the last file has been stored, so that it is not blamed for a later crash. */
    public void leaveFile() {
        trail.leaveFile();
    }

    <E extends Exception> Ending run(Place.Item item, Sink.Part<E> action) throws E {
        Reading outer = current;
        if (outer != null) {
            endStep();
        }
        var reading = new Reading(item, journal.find(item).orElse(null));
        current = reading;
        Ending ending;
        try {
            ending = runCatching(action);
        } finally {
            stopReading();
            current = outer;
        }
        if (ending == Ending.READ && reading.suspect != null && (retries || !reading.suspect.isSetAside())) {
            journal.acquit(reading.suspect);
        }
        if (outer != null) {
            beginStep();
        }
        return ending;
    }

    private <E extends Exception> Ending runCatching(Sink.Part<E> action) throws E {
        try {
            beginStep();
            action.read();
            return Ending.READ;
        } catch (Skip _) {
            return Ending.CRASHED;
        } catch (IOError | UncheckedIOException e) {
            throw e;
        } catch (RuntimeException | Error e) {
            // Between two steps, it is the sink that has thrown.
            if (!trail.isReading() || (e instanceof RuntimeException exception && isPassedOn.test(exception))) {
                throw e;
            }
            LOG.log(Level.SEVERE, "event=reader-failed work=" + work, e);
            return Ending.FAILED;
        }
    }

    /** To be called when the reader continues. Ends it if it has reached a place that is set aside. */
    void beginStep() {
        Reading reading = current;
        if (reading == null) {
            return;
        }
        Suspect suspect = reading.suspect;
        if (suspect != null
                && suspect.isSetAside()
                && (!retries || suspect.work().equals(work))) {
            skipIfDue(suspect, reading.step);
        } else if (suspect != null && (reading.item.isPart() || suspect.place().step() == reading.step)) {
            Trials.begin(trail);
            isOnTrial = true;
        }
        if (!isOnTrial) {
            Trials.awaitNone();
        }
        trail.beginStep(reading.item, reading.step);
    }

    /** Skips as early as possible, and notes where, so that every later reading has the same records. */
    private void skipIfDue(Suspect suspect, long step) {
        if (step < suspect.place().step()) {
            if (isReplaying.getAsBoolean()) {
                return;
            }
            journal.save(new Suspect(suspect.place().atStep(step), suspect.work(), true));
        }
        throw new Skip();
    }

    /** To be called before the reader passes something on. */
    void endStep() {
        stopReading();
        Reading reading = current;
        if (reading != null) {
            Suspect suspect = reading.suspect;
            if (suspect != null
                    && !suspect.isSetAside()
                    && !reading.item.isPart()
                    && suspect.place().step() == reading.step) {
                journal.acquit(suspect);
                reading.suspect = null;
            }
            reading.step++;
        }
    }

    private void stopReading() {
        trail.endStep();
        if (isOnTrial) {
            isOnTrial = false;
            Trials.end(trail);
        }
    }

    @Override
    public void close() {
        OF_THREAD.remove();
        Trials.remove(trail);
        trail.delete();
    }
}
