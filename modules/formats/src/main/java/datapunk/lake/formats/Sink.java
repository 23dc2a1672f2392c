package datapunk.lake.formats;

import datapunk.lake.model.SourceRecord;
import java.util.List;

/** Receives what a reader finds. Every call may block until there is room. Used by one thread at a time. */
public interface Sink {

    /** Adds a record as the source stated it. */
    void record(SourceRecord record);

    /**
     * Counts elements of the source by the name that they have there ({@code locations}, {@code trkpt} …), for the
     * ledger.
     */
    void count(String name, long count);

    /** Counts one source element. */
    default void count(String name) {
        count(name, 1);
    }

    /**
     * Rejects a record that cannot be interpreted; it goes to quarantine.
     *
     * @param reason kebab-case code, for instance {@code time-missing}
     * @param field name of the wrong field in the source, or empty
     * @param position byte offset of the record in the content
     * @param fragment the beginning of the record as text, at most a few hundred characters
     */
    void reject(String reason, String field, long position, String fragment);

    /**
     * Reads one of the independent parts of a file, such as an email of a mailbox. If the part has crashed the server, or
     * its reader fails, it is rejected and this returns normally, perhaps with the part only half read.
     *
     * @param position its byte offset in the content
     * @param name is asked only then
     */
    default <E extends Exception> void readPart(long position, Part<E> part, PartName<E> name) throws E {
        part.read();
    }

    /** Reads a part, and passes its records to the sink. */
    @FunctionalInterface
    interface Part<E extends Exception> {
        /** Reads it. */
        void read() throws E;
    }

    /** Names a part that was not read. */
    @FunctionalInterface
    interface PartName<E extends Exception> {
        /** Returns what a person can recognise it by, without parsing more than that. */
        String describe() throws E;
    }

    /**
     * Reports that the content ended early or is damaged; the records before that are kept.
     *
     * @param why a sentence for the user
     */
    void partial(String why);

    /**
     * Reports a guess, such as a time zone, a date order or an encoding. It appears in the file's message in the ledger,
     * and the file still counts as done. Equal sentences appear once; report each once per file, not per record.
     *
     * @param sentence what was assumed, and which option changes it
     */
    default void assumed(String sentence) {}

    /**
     * Reports that the content was written at this time or later. Of two versions of a record that do not say which is
     * newer, the one from the later content is shown.
     */
    default void noteExportTime(long millis) {}

    /**
     * Adds the edits of a lake's export, and returns when they are committed.
     *
     * @param lines JSON objects, as {@code docs/using/export.md} describes them
     */
    default void edits(List<String> lines) {
        partial("The edits in this file cannot be imported here.");
    }

    /** Like {@link #edits}, for the privacy zones or geofences of a lake's export. */
    default void addAreas(List<String> lines) {
        partial("The privacy zones or geofences in this file cannot be imported here.");
    }
}
