package datapunk.lake.simulator.log;

import datapunk.lake.cache.log.EventKind;
import datapunk.lake.cache.log.LogEntry;
import datapunk.lake.cache.log.RequestLog;
import datapunk.lake.cache.policy.ValueCost;
import datapunk.lake.simulator.Event;
import datapunk.lake.simulator.Trace;
import datapunk.lake.warming.QuestionKey;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * A trace read from a {@link RequestLog}: first the previous file, then the current one. A request that was answered
 * from memory gets the load time of the last load of its key, or the mean. If keys are pseudonyms, only policies
 * can be compared: the log does not show which tile or day a key stands for.
 */
public final class LoggedTrace implements Trace {
    private static final long DAY = 86_400_000;
    private static final ValueCost UNKNOWN = new ValueCost(12_000, 30);

    private final String name;
    private final List<Event> events = new ArrayList<>();
    private final Map<QuestionKey, ValueCost> worths = new HashMap<>();
    private final List<String> notices = new ArrayList<>();
    private boolean hidden;
    private ValueCost mean = UNKNOWN;

    private LoggedTrace(Path file) {
        this.name = "request log " + file.getFileName();
    }

    /**
     * Reads a log.
     *
     * @throws RequestLogException if the file is not a request log, has another version, or contains no request
     */
    public static LoggedTrace of(Path file) throws IOException, RequestLogException {
        var trace = new LoggedTrace(file);
        List<LogEntry> entries = new ArrayList<>();
        if (Files.exists(RequestLog.predecessor(file))) {
            trace.read(RequestLog.predecessor(file), entries);
        }
        trace.read(file, entries);
        entries.sort(Comparator.comparingLong(LogEntry::millis));
        trace.addEvents(entries);
        if (trace.events.stream().noneMatch(e -> e.kind() == EventKind.REQUEST)) {
            throw new RequestLogException(file + " contains no requests yet. Use the lake for a few days first.");
        }
        return trace;
    }

    private void read(Path file, List<LogEntry> entries) throws IOException, RequestLogException {
        if (!Files.isRegularFile(file)) {
            throw new RequestLogException("No request log at " + file + ".");
        }
        ByteBuffer in = ByteBuffer.wrap(Files.readAllBytes(file));
        if (in.remaining() < RequestLog.HEADER_BYTES || in.getLong() != RequestLog.MAGIC) {
            throw new RequestLogException(
                    file + " is not a request log of this version. Specify another file, or remove it.");
        }
        int mode = in.getInt();
        int entryBytes = in.getInt();
        in.getLong();
        if (mode != RequestLog.HIDDEN && mode != RequestLog.PLAIN || entryBytes != LogEntry.BYTES) {
            throw new RequestLogException(
                    file + " was written by another version of the lake. Remove it; a new one is created at the next"
                            + " start.");
        }
        hidden |= mode == RequestLog.HIDDEN;
        while (in.remaining() >= LogEntry.BYTES && LogEntry.isEntry(in)) {
            entries.add(LogEntry.readFrom(in));
        }
        if (in.hasRemaining()) {
            notices.add(file.getFileName() + " is truncated: its last " + in.remaining()
                    + " bytes are incomplete and were ignored.");
        }
    }

    private void addEvents(List<LogEntry> entries) {
        double millis = 0;
        long bytes = 0;
        int loads = 0;
        for (LogEntry entry : entries) {
            if (entry.kind() == EventKind.REQUEST && entry.loadMillis() > 0) {
                millis += entry.loadMillis();
                bytes += entry.bytes();
                loads++;
                worths.putIfAbsent(entry.key(), worth(entry));
            }
        }
        mean = loads == 0 ? UNKNOWN : new ValueCost(Math.max(1, bytes / loads), millis / loads);
        Map<QuestionKey, ValueCost> last = new HashMap<>(worths);
        for (LogEntry entry : entries) {
            if (entry.kind() != EventKind.REQUEST) {
                events.add(new Event(entry.millis(), entry.kind(), entry.key(), 0, 0));
                continue;
            }
            if (entry.loadMillis() > 0) {
                last.put(entry.key(), worth(entry));
            }
            ValueCost known = last.getOrDefault(entry.key(), mean);
            events.add(Event.request(
                    entry.millis(), entry.key(), new ValueCost(Math.max(1, entry.bytes()), known.costMillis())));
        }
    }

    private static ValueCost worth(LogEntry entry) {
        return new ValueCost(Math.max(1, entry.bytes()), entry.loadMillis());
    }

    /** Whether keys are pseudonyms. Then the warmer has nothing to learn from. */
    public boolean isHidden() {
        return hidden;
    }

    /** Sentences about damage in the files. */
    public List<String> notices() {
        return List.copyOf(notices);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public long begin() {
        return Math.floorDiv(events.getFirst().millis(), DAY) * DAY;
    }

    @Override
    public int days() {
        return (int) Math.ceilDiv(events.getLast().millis() + 1 - begin(), DAY);
    }

    @Override
    public Iterator<Event> events() {
        return events.iterator();
    }

    @Override
    public ValueCost worth(QuestionKey key) {
        return worths.getOrDefault(key, mean);
    }
}
