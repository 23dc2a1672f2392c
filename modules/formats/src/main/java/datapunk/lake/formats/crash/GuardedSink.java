package datapunk.lake.formats.crash;

import datapunk.lake.formats.Sink;
import datapunk.lake.formats.crash.CrashGuard.Ending;
import datapunk.lake.model.SourceRecord;
import java.util.List;
import java.util.UUID;

/** Tells a guard when the reader of one file runs and when it waits, and reports what the guard has set aside. */
record GuardedSink(CrashGuard guard, UUID file, String name, Sink sink) implements Sink {
    private static final int MAX_FRAGMENT = 200;

    @Override
    public <E extends Exception> void readPart(long position, Part<E> part, PartName<E> partName) throws E {
        Ending ending = guard.run(new Place.Item(file, position), part);
        if (ending != Ending.READ) {
            // Its name may be what the reader crashes on, so that is a part too, with a number that no other one has.
            var fragment = new StringBuilder();
            guard.attempt(file, Long.MIN_VALUE + position, () -> fragment.append(partName.describe()));
            guard.endStep();
            report(ending, "The item at byte " + position + " of " + name, position, fragment.toString());
            guard.beginStep();
        }
    }

    /** To be called after the reader has ended. */
    void reportFile(Ending ending) {
        if (ending != Ending.READ) {
            report(ending, "The file " + name, 0, name);
        }
    }

    private void report(Ending ending, String item, long position, String fragment) {
        String cause = ending == Ending.CRASHED
                ? "the server stopped repeatedly while reading it"
                : "of an internal error while reading it";
        sink.assumed(item + " was set aside because " + cause + ". To try it again, re-read the import.");
        int end = fragment.offsetByCodePoints(0, Math.min(MAX_FRAGMENT, fragment.codePointCount(0, fragment.length())));
        sink.reject(CrashGuard.SET_ASIDE, "", position, fragment.substring(0, end));
    }

    @Override
    public void record(SourceRecord record) {
        guard.endStep();
        sink.record(record);
        guard.beginStep();
    }

    @Override
    public void reject(String reason, String field, long position, String fragment) {
        guard.endStep();
        sink.reject(reason, field, position, fragment);
        guard.beginStep();
    }

    @Override
    public void edits(List<String> lines) {
        guard.endStep();
        sink.edits(lines);
        guard.beginStep();
    }

    @Override
    public void addAreas(List<String> lines) {
        guard.endStep();
        sink.addAreas(lines);
        guard.beginStep();
    }

    @Override
    public void count(String element, long count) {
        sink.count(element, count);
    }

    @Override
    public void partial(String why) {
        sink.partial(why);
    }

    @Override
    public void assumed(String sentence) {
        sink.assumed(sentence);
    }

    @Override
    public void noteExportTime(long millis) {
        sink.noteExportTime(millis);
    }
}
