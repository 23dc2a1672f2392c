package datapunk.lake.store.live;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.Observations;
import datapunk.lake.bus.store.Observations.FeedFixes;
import datapunk.lake.bus.store.Observations.FeedMeasurements;
import datapunk.lake.bus.store.live.Delivery;
import datapunk.lake.bus.store.live.Delivery.RejectedMessage;
import datapunk.lake.bus.store.live.RejectFormat;
import datapunk.lake.model.ActivitySamples;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Locality;
import datapunk.lake.model.Measurement;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import datapunk.lake.model.binary.Binary;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.Message;
import datapunk.lake.model.table.FixTable;
import datapunk.lake.model.table.MeasurementTable;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Deliveries and rejected messages as bytes. Each value begins with the version of its form, because it may be read by
 * a later version of the lake.
 */
final class TailFormat {
    /** Since version 2 a rejected message has its senders. */
    private static final int VERSION = 2;

    private static final int FIX_COLUMNS = FixTable.Column.values().length;

    private TailFormat() {}

    private interface Writer<T> {
        void write(DataOutputStream out, T value) throws IOException;
    }

    private interface Reader<T> {
        T read(DataInputStream in) throws IOException;
    }

    /**
     * A delivery as bytes. A fold unpacks one at a time: thousands as objects would make the garbage collector stop
     * all acknowledgements for tens of milliseconds.
     */
    record Packed(JournalKey journal, long received, byte[] content) {
        static Packed of(Delivery delivery) {
            return new Packed(
                    new JournalKey(delivery.device(), delivery.day()),
                    delivery.received(),
                    encode(delivery, TailFormat::writeDelivery));
        }

        Delivery unpack() {
            return decode(content, in -> readDelivery(in, this));
        }
    }

    static byte[] bytes(List<Packed> deliveries) {
        return encode(deliveries, (out, all) -> writeAll(out, all, TailFormat::writePacked));
    }

    static byte[] bytes(RejectedMessage message) {
        return encode(message, TailFormat::writeRejected);
    }

    static List<Packed> deliveries(byte[] bytes) {
        return decode(bytes, in -> readAll(in, TailFormat::readPacked));
    }

    static RejectedMessage message(byte[] bytes) {
        return decode(bytes, in -> readRejected(in, bytes[0]));
    }

    private static <T> byte[] encode(T value, Writer<T> writer) {
        var bytes = new ByteArrayOutputStream(512);
        try (var out = new DataOutputStream(bytes)) {
            out.writeByte(VERSION);
            writer.write(out, value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static <T> T decode(byte[] bytes, Reader<T> reader) {
        try (var in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            if (in.readUnsignedByte() > VERSION) {
                throw Fault.user("tail-newer", "It was received by a newer version of the lake. Update this process.")
                        .exception();
            }
            return reader.read(in);
        } catch (IOException e) {
            throw new Fault(Fault.Category.LAKE, "tail-damaged", "A row in the staging log (table tail) is truncated.")
                    .exception();
        }
    }

    private static <T> void writeAll(DataOutputStream out, Collection<T> values, Writer<T> writer) throws IOException {
        out.writeInt(values.size());
        for (T value : values) {
            writer.write(out, value);
        }
    }

    private static <T> List<T> readAll(DataInputStream in, Reader<T> reader) throws IOException {
        List<T> values = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            values.add(reader.read(in));
        }
        return values;
    }

    private static <K, V> void writeMap(DataOutputStream out, Map<K, V> map, Writer<K> key, Writer<V> value)
            throws IOException {
        writeAll(out, map.entrySet(), (_, entry) -> {
            key.write(out, entry.getKey());
            value.write(out, entry.getValue());
        });
    }

    private static <K, V> Map<K, V> readMap(DataInputStream in, Reader<K> key, Reader<V> value) throws IOException {
        Map<K, V> map = new HashMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            map.put(key.read(in), value.read(in));
        }
        return map;
    }

    private static void writePacked(DataOutputStream out, Packed packed) throws IOException {
        Binary.text(out, packed.journal().device());
        out.writeLong(packed.journal().day().toEpochDay());
        out.writeLong(packed.received());
        Binary.bytes(out, packed.content());
    }

    private static Packed readPacked(DataInputStream in) throws IOException {
        return new Packed(
                new JournalKey(Binary.text(in), LocalDate.ofEpochDay(in.readLong())), in.readLong(), Binary.bytes(in));
    }

    private static void writeDelivery(DataOutputStream out, Delivery delivery) throws IOException {
        writeAll(out, delivery.observations().fixes(), TailFormat::writeFixes);
        writeAll(out, delivery.observations().measurements(), TailFormat::writeMeasurements);
        writeAll(out, delivery.observations().items(), (_, item) -> {
            Binary.text(out, item.kind().name());
            Binary.item(out, item);
        });
        writeMap(out, delivery.localities(), DataOutputStream::writeLong, TailFormat::writeLocality);
        writeMap(out, delivery.senders(), DataOutputStream::writeLong, Binary::text);
        out.writeBoolean(delivery.rejected().isPresent());
        if (delivery.rejected().isPresent()) {
            writeRejected(out, delivery.rejected().get());
        }
        Binary.optional(out, delivery.replaces());
    }

    private static Delivery readDelivery(DataInputStream in, Packed packed) throws IOException {
        Feed feed = Feed.live(packed.journal().device());
        Map<String, Locality> localities = new HashMap<>();
        return new Delivery(
                packed.journal().device(),
                packed.journal().day(),
                packed.received(),
                new Observations(
                        readAll(in, _ -> readFixes(in, feed)),
                        readAll(in, _ -> readMeasurements(in, feed)),
                        readAll(in, _ -> Binary.item(in, feed, ObservationKind.valueOf(Binary.text(in))))),
                readMap(
                        in,
                        DataInputStream::readLong,
                        _ -> localities.computeIfAbsent(Binary.text(in), TailFormat::locality)),
                readMap(in, DataInputStream::readLong, Binary::text),
                in.readBoolean() ? Optional.of(readRejected(in, packed.content()[0])) : Optional.empty(),
                Binary.optional(in));
    }

    private static void writeFixes(DataOutputStream out, FeedFixes fixes) throws IOException {
        FixTable table = fixes.fixes();
        var numbers = ByteBuffer.allocate(table.size() * (4 + 4 * FIX_COLUMNS + 8));
        for (int row = 0; row < table.size(); row++) {
            numbers.putInt(table.day(row));
            for (int column = 0; column < FIX_COLUMNS; column++) {
                numbers.putInt(table.ints(column)[row]);
            }
            numbers.putLong(table.devices()[row]);
        }
        out.writeInt(table.size());
        Binary.bytes(out, numbers.array());
        for (int row = 0; row < table.size(); row++) {
            Binary.bytes(out, table.samples(row).packed());
            Binary.text(out, Objects.requireNonNullElse(table.attributes(row), ""));
        }
    }

    private static FeedFixes readFixes(DataInputStream in, Feed feed) throws IOException {
        var table = new FixTable(in.readInt());
        var numbers = ByteBuffer.wrap(Binary.bytes(in));
        int[][] columns = new int[FIX_COLUMNS][1];
        while (numbers.hasRemaining()) {
            int day = numbers.getInt();
            for (int[] column : columns) {
                column[0] = numbers.getInt();
            }
            byte[] samples = Binary.bytes(in);
            String attributes = Binary.text(in);
            table.addBlock(
                    day,
                    columns,
                    new long[] {numbers.getLong()},
                    new ActivitySamples[] {
                        samples.length == 0 ? ActivitySamples.NONE : ActivitySamples.ofPacked(samples)
                    },
                    new @Nullable String[] {attributes.isEmpty() ? null : attributes});
        }
        return new FeedFixes(feed, table);
    }

    private static void writeMeasurements(DataOutputStream out, FeedMeasurements measured) throws IOException {
        MeasurementTable table = measured.measurements();
        Binary.text(out, measured.kind().name());
        out.writeInt(table.size());
        for (int row = 0; row < table.size(); row++) {
            out.writeLong(table.time(row));
            out.writeInt(Math.max(table.interval(row), 0));
            out.writeDouble(table.value(row));
            out.writeLong(table.devices()[row]);
        }
    }

    private static FeedMeasurements readMeasurements(DataInputStream in, Feed feed) throws IOException {
        ObservationKind kind = ObservationKind.valueOf(Binary.text(in));
        int size = in.readInt();
        var table = new MeasurementTable(size);
        for (int row = 0; row < size; row++) {
            table.add(new Measurement(feed, kind, in.readLong(), in.readInt(), in.readDouble(), in.readLong(), 0));
        }
        return new FeedMeasurements(feed, kind, table);
    }

    private static void writeLocality(DataOutputStream out, Locality l) throws IOException {
        Binary.text(
                out,
                String.join("\n", l.countryCode(), l.country(), l.regionCode(), l.region(), l.timeZone(), l.town()));
    }

    private static Locality locality(String lines) {
        String[] names = lines.split("\n", -1);
        return new Locality(names[0], names[1], names[2], names[3], names[4], names[5]);
    }

    private static void writeRejected(DataOutputStream out, RejectedMessage rejected) throws IOException {
        Message message = rejected.message();
        Binary.bytes(out, message.body());
        Binary.text(out, message.mediaType());
        writeMap(out, message.parameters(), Binary::text, Binary::text);
        Binary.text(out, message.topic());
        Binary.text(out, message.app().code());
        out.writeLong(message.received());
        out.writeInt(rejected.elements());
        writeAll(out, rejected.rejects(), RejectFormat::write);
        Binary.optional(out, rejected.tells().start());
        Binary.optional(out, rejected.tells().end());
        writeAll(out, rejected.senders(), Binary::text);
    }

    private static RejectedMessage readRejected(DataInputStream in, int version) throws IOException {
        var message = new Message(
                Binary.bytes(in),
                Binary.text(in),
                readMap(in, Binary::text, Binary::text),
                Binary.text(in),
                App.of(Binary.text(in)).orElse(App.OTHER),
                in.readLong());
        return new RejectedMessage(
                message,
                in.readInt(),
                readAll(in, RejectFormat::read),
                new Span(Binary.optional(in), Binary.optional(in)),
                version < 2 ? Set.of() : Set.copyOf(readAll(in, Binary::text)));
    }
}
