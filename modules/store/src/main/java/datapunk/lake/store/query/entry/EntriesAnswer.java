package datapunk.lake.store.query.entry;

import com.fasterxml.jackson.core.JsonGenerator;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.EntryQuestions;
import datapunk.lake.bus.store.OrderDetails;
import datapunk.lake.bus.store.PaymentAmount;
import datapunk.lake.bus.store.Period;
import datapunk.lake.model.Fix;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.store.query.json.JsonAnswer;
import datapunk.lake.store.query.scan.ItemScan;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.timeline.entry.Entry;
import datapunk.lake.timeline.entry.Play;
import datapunk.lake.timeline.life.Position;
import java.io.IOException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Answers what was read, written, seen and done in some days, in brief: each thing once, whoever states it. */
public final class EntriesAnswer {
    private static final int MOST_DAYS = 32;

    private EntriesAnswer() {}

    /** The entries of a period of at most a month. */
    public static Answer of(LakeSnapshot snapshot, EntryQuestions.Entries question) {
        Period period = question.period();
        boolean open = period.from() == Long.MIN_VALUE || period.to() == Long.MAX_VALUE;
        if (open || period.to() - period.from() > MOST_DAYS * Fix.DAY) {
            throw Fault.user("period-too-long", "Request at most " + MOST_DAYS + " days at a time.")
                    .exception();
        }
        ZoneId zone = ZoneId.of(question.zone());
        Whereabouts whereabouts = question.withheld().contains(KindGroup.PLACES)
                ? Whereabouts.createUnknown(zone)
                : new Whereabouts(snapshot, period, zone);
        var excerpts = new ReadableExcerpts(snapshot, question.withheld());
        try (var budget = new EntryMemory()) {
            Deque<List<Told>> things = Things.in(snapshot, period, whereabouts, budget).stream()
                    .map(excerpts::abridge)
                    .collect(Collectors.toCollection(ArrayDeque::new));
            return answer(snapshot, things, whereabouts, budget);
        }
    }

    /** Drops each thing as it is written, so that the response takes its place in memory. */
    private static Answer answer(
            LakeSnapshot snapshot, Deque<List<Told>> things, Whereabouts whereabouts, EntryMemory budget) {
        Positions positions = positions(snapshot, things);
        return JsonAnswer.of(snapshot, out -> {
            out.writeArrayFieldStart("entries");
            var sessions = new ListeningSessions();
            while (!things.isEmpty()) {
                List<Told> thing = things.remove();
                thing.forEach(told -> budget.remove(told.length()));
                out.writeStartObject();
                brief(out, thing, whereabouts, positions);
                if (thing.getFirst().isAudio()) {
                    out.writeStringField(
                            "session", sessions.add(thing.getFirst().entry()));
                }
                out.writeEndObject();
            }
            out.writeEndArray();
        });
    }

    /** Where the user was when those of some things were taken that are photos without a position. */
    static Positions positions(LakeSnapshot snapshot, Collection<List<Told>> things) {
        return new Positions(
                RowSource.of(snapshot),
                things.stream()
                        .filter(EntriesAnswer::needsPosition)
                        .map(thing -> thing.getFirst().entry().start())
                        .toList());
    }

    private static boolean needsPosition(List<Told> thing) {
        return thing.getFirst().entry().kind() == ObservationKind.MEDIA
                && !isPositionDeleted(thing)
                && !thing.getFirst().details().isDateOnly()
                && first(thing, told -> told.details().point()).isEmpty();
    }

    /** Writes a thing in brief that is not a photo, so that it needs no inferred position. */
    static void brief(JsonGenerator out, List<Told> thing, Whereabouts whereabouts) throws IOException {
        brief(out, thing, whereabouts, Positions.NONE);
    }

    /** Writes a thing in brief. What the most telling source does not state comes from the others. */
    static void brief(JsonGenerator out, List<Told> thing, Whereabouts whereabouts, Positions positions)
            throws IOException {
        Told best = thing.getFirst();
        long start = best.entry().start();
        out.writeStringField("id", ItemScan.Cursor.of(start, best.entry().id()).text());
        out.writeStringField("kind", best.entry().kind().code());
        out.writeNumberField("start", start);
        long end = end(thing);
        if (end > start && best.entry().kind() != ObservationKind.MEDIA) {
            out.writeNumberField("end", end);
        }
        if (best.wholeDay()) {
            out.writeBooleanField("wholeDay", true);
        }
        if (thing.stream().allMatch(told -> told.details().isCancelled())) {
            out.writeBooleanField("cancelled", true);
        }
        Optional<ZoneId> zone = best.wholeDay() ? Optional.empty() : zone(thing, whereabouts);
        if (zone.isPresent()) {
            out.writeStringField(
                    "zone",
                    zone.get().equals(ZoneOffset.UTC) ? "UTC" : zone.get().getId());
        }
        text(out, "title", first(thing, told -> told.entry().title()));
        text(out, "text", first(thing, told -> told.details().text()));
        text(out, "person", first(thing, told -> told.details().person()));
        writePlay(out, thing);
        writeAmounts(out, best);
        Details.ChatPosition chat = best.details().chat().orElse(null);
        if (chat != null) {
            text(out, "conversation", chat.conversation().toString());
            text(out, "service", chat.service());
        }
        String point = first(thing, told -> told.details().point());
        if (!point.isEmpty() && !isPositionDeleted(thing)) {
            out.writeFieldName("at");
            out.writeRawValue(point);
        }
        Optional<Position> inferred = needsPosition(thing) ? positions.at(start) : Optional.empty();
        if (inferred.isPresent()) {
            Positions.write(out, "inferredAt", inferred.get());
        }
        Optional<MediaFile> file = Photo.file(thing);
        if (file.isPresent()) {
            file.get().write(out);
        }
        if (best.entry().kind() == ObservationKind.WORKOUT) {
            numbers(out, thing);
        }
        var sources = new TreeSet<String>();
        thing.forEach(told -> sources.add(told.entry().source()));
        out.writeArrayFieldStart("sources");
        for (String source : sources) {
            out.writeString(source);
        }
        out.writeEndArray();
    }

    /** The records of a play can be minutes apart, so only the most exact one counts. */
    private static long end(List<Told> thing) {
        return thing.stream()
                .limit(thing.getFirst().details().play().isPresent() ? 1 : thing.size())
                .mapToLong(told -> told.entry().end())
                .max()
                .orElseThrow();
    }

    private static void writePlay(JsonGenerator out, List<Told> thing) throws IOException {
        Optional<PlayDetails> play = thing.getFirst().details().play();
        if (play.isPresent()) {
            play.get().write(out);
            text(
                    out,
                    "artist",
                    first(thing, told -> told.play().map(Play::artist).orElse("")));
        }
    }

    private static void writeAmounts(JsonGenerator out, Told told) throws IOException {
        Optional<PaymentAmount> payment = told.details().payment();
        if (payment.isPresent()) {
            out.writeFieldName("payment");
            out.writeRawValue(RecordJson.write(payment.get()).encode());
        }
        Optional<OrderDetails> order = told.details().order();
        if (order.isPresent()) {
            out.writeFieldName("order");
            out.writeRawValue(RecordJson.write(order.get()).encode());
        }
    }

    /**
     * Where it happened: by the position of a photo or workout or the clock of a booking, else where the user was, else
     * as it was recorded.
     */
    private static Optional<ZoneId> zone(List<Told> thing, Whereabouts whereabouts) {
        Entry entry = thing.getFirst().entry();
        boolean isOnSite = entry.kind() == ObservationKind.MEDIA || entry.kind() == ObservationKind.WORKOUT;
        return thing.stream()
                .filter(_ -> isOnSite && !isPositionDeleted(thing))
                .flatMap(told -> told.details().zoneOfPoint().stream())
                .findFirst()
                .or(() -> thing.getFirst().details().order().flatMap(order -> order.findOffset(entry.start())))
                .or(() -> whereabouts.at(entry.start()))
                .or(() -> thing.stream()
                        .flatMap(told -> told.details().recordedZone().stream())
                        .findFirst());
    }

    /** A deleted position must not come back through another source, which may be stored at another time. */
    private static boolean isPositionDeleted(List<Told> thing) {
        return thing.stream().anyMatch(told -> told.details().isPositionDeleted());
    }

    private static String first(List<Told> thing, Function<Told, String> field) {
        return thing.stream()
                .map(field)
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
    }

    private static void text(JsonGenerator out, String name, String text) throws IOException {
        if (!text.isEmpty()) {
            out.writeStringField(name, text);
        }
    }

    private static void numbers(JsonGenerator out, List<Told> thing) throws IOException {
        for (String name : Details.NUMBERS) {
            for (Told told : thing) {
                Double number = told.details().numbers().get(name);
                if (number != null) {
                    out.writeNumberField(name, number);
                    break;
                }
            }
        }
    }
}
