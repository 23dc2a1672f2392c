package datapunk.lake.ingest.live;

import datapunk.lake.bus.store.StoreWriteApi.RejectedRecord;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.json.ParsedTimestamp;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.MeasurementRecord;
import datapunk.lake.model.PositionRecord;
import datapunk.lake.model.SourceRecord;
import datapunk.lake.model.Span;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.regex.Pattern;

/** Collects what a reader finds in one message, by the sender that it names. */
final class MessageRecords {
    /** These limit the memory. What lies beyond them is one reject, and the message is kept. */
    private static final int MOST_RECORDS = 100_000;

    private static final int MOST_REJECTS = 20_000;
    private static final int MOST_SENDERS = 500;
    private static final int LONGEST_SENDER = 100;
    private static final int LONGEST_ATTRIBUTES = 8192;

    /** What looks like a time in a record that could not be read: seconds or milliseconds of the epoch, or ISO 8601. */
    private static final Pattern TIME = Pattern.compile(
            "(?<![\\d.])[12]\\d{9}(\\d{3})?(?!\\d)|\\d{4}-\\d\\d-\\d\\dT[\\d:.]{8,18}(Z|[+-][\\d:]{4,5})");

    /** Other times come from a broken clock, and do not say of when a message tells. */
    private static final long EARLIEST = Instant.parse("1990-01-01T00:00:00Z").toEpochMilli();

    private static final long LATEST = Instant.parse("2200-01-01T00:00:00Z").toEpochMilli();

    private final LongPredicate wanted;
    private final Runnable afterEach;
    private final Set<String> senders = new HashSet<>();
    private final Map<String, List<SourceRecord>> records = new LinkedHashMap<>();
    private final List<RejectedRecord> rejects = new ArrayList<>();
    private int size;
    private final long received;
    private final LongSummaryStatistics times = new LongSummaryStatistics();
    private long position;
    private boolean overflowed;

    /** @param received UTC milliseconds @param wanted the indexes of the elements that are collected */
    MessageRecords(long received, LongPredicate wanted, Runnable afterEach) {
        this.afterEach = afterEach;
        this.wanted = wanted;
        this.received = received;
    }

    Map<String, List<SourceRecord>> bySender() {
        return overflowed ? Map.of() : records;
    }

    List<RejectedRecord> rejects() {
        return overflowed ? List.of(new RejectedRecord(0, "too-many-records", "", 0, "")) : rejects;
    }

    /** All that the message names, also those of which it has only rejects. */
    Set<String> senders() {
        return senders;
    }

    /** Whether the message is rejected as a whole. */
    boolean overflowed() {
        return overflowed;
    }

    /** From the first to the last time that the message states; when it came, if it states none. */
    Span tells() {
        return times.getCount() == 0 ? Span.between(received, received) : Span.between(times.getMin(), times.getMax());
    }

    /** As much of the name of a sender as is kept. */
    static String shortened(String sender) {
        return sender.substring(0, Math.min(sender.length(), LONGEST_SENDER));
    }

    /** The sink for the records of one sender. */
    Sink of(String sender) {
        String name = shortened(sender);
        if (!name.isEmpty() && senders.size() < MOST_SENDERS) {
            senders.add(name);
        }
        return new Sink() {
            @Override
            public void record(SourceRecord record) {
                add(name, record);
                afterEach.run();
            }

            @Override
            public void count(String element, long count) {}

            @Override
            public void reject(String reason, String field, long index, String fragment) {
                addReject(reason, field, index, fragment);
                afterEach.run();
            }

            @Override
            public void partial(String why) {
                addReject("message-damaged", "", size + rejects.size() == 0 ? 0 : position + 1, why);
            }
        };
    }

    private void add(String sender, SourceRecord record) {
        position = record.position();
        OptionalLong time = switch (record) {
            case PositionRecord p -> OptionalLong.of(p.time());
            case MeasurementRecord m -> m.span().start();
            case ItemRecord i -> i.span().start();
        };
        time.ifPresent(this::note);
        overflowed |= ++size > MOST_RECORDS || records.size() > MOST_SENDERS;
        if (characters(record) > LONGEST_ATTRIBUTES) {
            addReject("record-too-large", "", position, "");
        } else if (!overflowed && wanted.test(position)) {
            records.computeIfAbsent(sender, _ -> new ArrayList<>()).add(record);
        }
    }

    private static int characters(SourceRecord record) {
        return switch (record) {
            case PositionRecord p -> Objects.toString(p.attributes(), "").length();
            case MeasurementRecord _ -> 0;
            case ItemRecord i -> i.attributes().length() + i.texts().length();
        };
    }

    private void note(long time) {
        if (time > EARLIEST && time < LATEST) {
            times.accept(time);
        }
    }

    private void addReject(String reason, String field, long index, String fragment) {
        position = index;
        TIME.matcher(fragment)
                .results()
                .forEach(found -> ParsedTimestamp.parse(found.group()).ifPresent(time -> note(time.millis())));
        overflowed |= rejects.size() >= MOST_REJECTS;
        if (!overflowed && wanted.test(index)) {
            rejects.add(new RejectedRecord(index, reason, field, index, fragment));
        }
    }
}
