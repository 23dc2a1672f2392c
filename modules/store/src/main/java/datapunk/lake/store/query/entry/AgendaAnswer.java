package datapunk.lake.store.query.entry;

import com.fasterxml.jackson.core.JsonGenerator;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.EntryQuestions;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Span;
import datapunk.lake.model.text.WordPattern;
import datapunk.lake.store.query.entry.Calendar.Appointment;
import datapunk.lake.store.query.json.JsonAnswer;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.timeline.calendar.Occurrences;
import datapunk.lake.timeline.calendar.Window;
import io.vertx.sqlclient.Row;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers {@link EntryQuestions.Agenda}. */
public final class AgendaAnswer {
    private static final int MAX_OCCURRENCES = 500_000;

    /** After the end of the period, the next occurrence is looked for within this time. */
    private static final long LOOKAHEAD = 100 * 366 * Fix.DAY;

    private static final Pattern BIRTHDAY_CALENDAR = Pattern.compile("(?i)birthdays|geburtstage|_birthday_");
    private static final Pattern BIRTHDAY_TITLE = WordPattern.compile("(?i)🎂|\\b(?:birthday|b-?day|geburtstag)\\b");
    private static final Pattern CELEBRATION = WordPattern.compile("(?i)party|dinner|lunch|brunch|feier|essen\\b");

    private static final int ID = 0;
    private static final int TITLE = 1;
    private static final int CALENDAR = 2;
    private static final int MARKS = 3;
    private static final int ABSENT = 4;

    private AgendaAnswer() {}

    /** Lists the appointments with the starts of their occurrences. */
    public static Answer list(LakeSnapshot snapshot, EntryQuestions.Agenda question) {
        Map<UUID, Appointment> appointments = new HashMap<>();
        Calendar.of(snapshot).forEach(one -> appointments.put(one.id(), one));
        var ahead = new Window(question.until(), question.until() + LOOKAHEAD);
        List<Row> rows = snapshot.rows("entry_agenda");
        return JsonAnswer.of(snapshot, out -> {
            int left = MAX_OCCURRENCES;
            out.writeArrayFieldStart("appointments");
            for (Row row : rows) {
                Appointment appointment = appointments.remove(row.getUUID(ID));
                if (appointment != null && !(appointment.isWholeDay() && isBirthday(row))) {
                    List<Span> spans = listSpans(appointment.occurrences(), ahead, left);
                    left -= spans.size();
                    if (!spans.isEmpty()) {
                        write(out, row, appointment, spans);
                    }
                }
            }
            out.writeEndArray();
        });
    }

    private static boolean isBirthday(Row row) {
        String title = row.getString(TITLE);
        return BIRTHDAY_CALENDAR.matcher(row.getString(MARKS)).find()
                || (BIRTHDAY_TITLE.matcher(title).find()
                        && !CELEBRATION.matcher(title).find());
    }

    private static List<Span> listSpans(Occurrences occurrences, Window ahead, int limit) {
        List<Span> spans = occurrences
                .between(ItemId.FIRST_TIME, ahead.from())
                .limit(limit + 1L)
                .collect(Collectors.toCollection(ArrayList::new));
        if (occurrences.mayOverlap(ahead)) {
            occurrences
                    .between(ahead.from(), ahead.to())
                    .filter(span -> span.start().orElseThrow() >= ahead.from())
                    .findFirst()
                    .ifPresent(spans::add);
        }
        if (spans.size() > limit) {
            throw Fault.user(
                            "too-many-entries",
                            "The calendar has more than 500,000 occurrences. Hide the appointments that repeat most often.")
                    .exception();
        }
        return spans;
    }

    private static void write(JsonGenerator out, Row row, Appointment appointment, List<Span> spans)
            throws IOException {
        long first = spans.getFirst().start().orElseThrow();
        out.writeStartObject();
        out.writeStringField("id", appointment.id().toString());
        out.writeStringField("title", row.getString(TITLE).strip());
        out.writeNumberField("millis", spans.getFirst().end().orElse(first) - first);
        if (appointment.isWholeDay()) {
            out.writeBooleanField("wholeDay", true);
        } else if (appointment.isWallClock()) {
            out.writeBooleanField("wallClock", true);
        }
        if (row.getString(CALENDAR).contains("@")) {
            out.writeStringField("calendar", row.getString(CALENDAR));
        }
        String[] absent = Stream.of(row.getArrayOfStrings(ABSENT))
                .filter(one -> !one.isEmpty())
                .toArray(String[]::new);
        if (absent.length > 0) {
            out.writeFieldName("absent");
            out.writeArray(absent, 0, absent.length);
        }
        out.writeFieldName("starts");
        out.writeArray(
                spans.stream().mapToLong(span -> span.start().orElseThrow()).toArray(), 0, spans.size());
        out.writeEndObject();
    }
}
