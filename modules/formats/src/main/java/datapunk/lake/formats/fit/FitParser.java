package datapunk.lake.formats.fit;

import datapunk.lake.formats.DocumentEnd;
import datapunk.lake.formats.Sink;
import java.io.IOException;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Reads the messages of one content, which may be several FIT files in a row. What the headers say about sizes and
 * checksums is only believed where it fits. After damage the reading goes on where messages follow each other again.
 */
final class FitParser {
    private static final int COMPRESSED = 0x80;
    private static final int DEFINES = 0x40;
    private static final int SHORT_HEADER = 12;
    private static final int LONG_HEADER = 14;
    private static final long UNKNOWN = Long.MAX_VALUE;
    /** Bytes after damage in which messages are looked for. */
    private static final int MOST_SEARCHED = 1 << 24;

    private final FitInput in;
    private final Sink sink;
    private final FitCounts counts;
    private final FitMessages messages;
    private final FitClock clock = new FitClock();
    private final @Nullable Definition[] definitions = new Definition[16];
    /** Those that were in use when the file was sound for certain. */
    private final @Nullable Definition[] sound = new Definition[16];

    private long end;
    private long latest;
    private long trusted;
    private boolean damaged;
    private boolean reported;
    private long lastDamage = -1;

    private enum Step {
        READ,
        CUT,
        DAMAGED
    }

    FitParser(FitInput in, Sink sink) {
        this.in = in;
        this.sink = sink;
        this.counts = new FitCounts(sink);
        this.messages = new FitMessages(sink, counts);
    }

    /** Whether this header begins a definition. */
    static boolean isDefinition(int header) {
        return (header & COMPRESSED) == 0 && (header & DEFINES) != 0;
    }

    /** The local number in the header of a data message. */
    static int local(int header) {
        return (header & COMPRESSED) == 0 ? header & 0x0f : header >> 5 & 3;
    }

    /** Reads to the end. */
    void read() throws IOException {
        boolean going = true;
        while (going && skipPadding()) {
            if (isHeader(0)) {
                beginFile();
            } else {
                in.mark();
                going = resume("unexpected data follows");
            }
            if (going) {
                readMessages();
            }
            messages.endFile();
        }
        counts.flush();
    }

    private boolean skipPadding() throws IOException {
        while (in.has(1) && DocumentEnd.isPadding(in.at(0))) {
            in.skip(1);
        }
        return in.has(1);
    }

    private boolean isHeader(int place) throws IOException {
        return in.has(place + SHORT_HEADER)
                && in.at(place + 8) == '.'
                && in.at(place + 9) == 'F'
                && in.at(place + 10) == 'I'
                && in.at(place + 11) == 'T';
    }

    private void beginFile() throws IOException {
        counts.add("fit_files");
        Arrays.fill(definitions, null);
        Arrays.fill(sound, null);
        clock.reset();
        in.beginChecksum();
        latest = -1;
        trusted = -1;
        damaged = false;
        long size = in.uint32(4);
        int header = headerSize();
        in.pass(header);
        in.mark();
        end = size == 0 || size == 0xffffffffL ? UNKNOWN : in.offset() + size;
    }

    /** Bytes of the file's header: those after which the first definition begins, whatever the header says. */
    private int headerSize() throws IOException {
        int stated = in.at(0);
        for (int size : new int[] {stated, LONG_HEADER, SHORT_HEADER}) {
            if (size >= SHORT_HEADER && in.has(size + 2) && isDefinition(in.at(size)) && in.at(size + 1) == 0) {
                return size;
            }
        }
        return stated == LONG_HEADER && in.has(LONG_HEADER) ? LONG_HEADER : SHORT_HEADER;
    }

    private void readMessages() throws IOException {
        while (!isEndOfFile()) {
            int header = in.at(0);
            Step step = isDefinition(header) ? define() : data(header);
            if (step == Step.DAMAGED || step == Step.CUT && damaged) {
                if (!resume("message boundaries are invalid")) {
                    return;
                }
            } else if (step == Step.CUT) {
                report("The file is truncated at byte %,d. Everything before it was kept.", in.offset());
                in.skipAll();
                return;
            }
        }
    }

    private Step define() throws IOException {
        Definition definition = Definition.read(in);
        if (definition == null) {
            return Step.CUT;
        }
        counts.add("definitions");
        definitions[definition.local()] = definition;
        in.pass(definition.length);
        return Step.READ;
    }

    private Step data(int header) throws IOException {
        Definition definition = definitions[local(header)];
        if (definition == null || crossesEnd(1 + definition.size)) {
            return Step.DAMAGED;
        }
        if (!in.has(1 + definition.size)) {
            return Step.CUT;
        }
        var message = new FitMessage(definition, in.window(), in.index() + 1, in.offset());
        long time = (header & COMPRESSED) == 0 ? clock.of(message) : clock.compressed(header);
        trust(time);
        if (definition.message == FitMessages.TIME_CORRELATION) {
            clock.correlate(message);
        }
        messages.accept(message, time);
        in.pass(1 + definition.size);
        return Step.READ;
    }

    /** Notes the time of a message. One that lies near the one before shows that the messages up to here are sound. */
    private void trust(long time) {
        if (time >= 0) {
            if (latest >= 0 && Math.abs(time - latest) <= FitClock.DAY) {
                in.mark();
                trusted = time;
                System.arraycopy(definitions, 0, sound, 0, sound.length);
                messages.confirm(time);
            }
            latest = time;
        }
    }

    /** Whether a message goes beyond the end of its file, and this end is really there. */
    private boolean crossesEnd(int length) throws IOException {
        if (end == UNKNOWN || in.offset() + length <= end) {
            return false;
        }
        int after = (int) (end - in.offset()) + 2;
        if (in.has(after) && (!in.has(after + 1) || isHeader(after))) {
            return true;
        }
        end = UNKNOWN;
        return false;
    }

    /** Whether the messages of this file are over; then its checksum is read, too. */
    private boolean isEndOfFile() throws IOException {
        if (in.offset() == end) {
            return endAsStated();
        }
        if (in.has(3)) {
            return end == UNKNOWN && (isHeader(0) || isHeader(2) && takeChecksum());
        }
        if (in.has(2) && (end == UNKNOWN || in.isChecksumNext())) {
            return takeChecksum();
        }
        if (!in.has(1)) {
            report("The file ends without its checksum, at byte %,d. All messages before it were kept.", in.offset());
            return true;
        }
        return false;
    }

    private boolean endAsStated() throws IOException {
        if (!in.has(2)) {
            report("The file ends without its checksum, at byte %,d. All messages before it were kept.", in.offset());
            in.skipAll();
            return true;
        }
        boolean goesOn =
                !in.isChecksumNext() && in.has(3) && !isHeader(2) && Continuation.isAt(in, definitions, trusted);
        if (goesOn) {
            end = UNKNOWN;
            return false;
        }
        return takeChecksum();
    }

    private boolean takeChecksum() {
        boolean absent = in.at(0) == 0 && in.at(1) == 0;
        if (!damaged && !absent && !in.isChecksumNext()) {
            report(
                    "The FIT file that ends at byte %,d has an invalid checksum, which is normal for some"
                            + " devices. All messages were read, but if the file is damaged, individual values may be"
                            + " wrong.",
                    in.offset());
        }
        in.skip(2);
        return true;
    }

    /** Looks for the place where messages go on. @return whether there is one */
    private boolean resume(String why) throws IOException {
        long at = in.offset();
        report("The file is damaged at byte %,d: " + why + ". Everything readable before and after it was kept.", at);
        sink.reject("message-damaged", "", at, in.fragment());
        messages.damaged();
        counts.afterDamage();
        damaged = true;
        end = UNKNOWN;
        System.arraycopy(sound, 0, definitions, 0, sound.length);
        in.goBack();
        if (at == lastDamage) {
            in.skip((int) (at - in.offset()));
        }
        lastDamage = at;
        for (int searched = 0; searched < MOST_SEARCHED; searched++) {
            in.skip(1);
            if (!in.has(1)) {
                return false;
            }
            if (isHeader(0) || Continuation.isAt(in, definitions, trusted)) {
                return true;
            }
        }
        return false;
    }

    private void report(String sentence, long offset) {
        if (!reported) {
            sink.partial(String.format(Locale.ROOT, sentence, offset));
        }
        reported = true;
    }
}
