package datapunk.lake.store.query.life;

import com.fasterxml.jackson.core.JsonGenerator;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.correction.CorrectionJson;
import datapunk.lake.geo.Geodesy;
import datapunk.lake.model.correction.Correction.SetNote;
import datapunk.lake.model.correction.NoteSubject;
import datapunk.lake.store.query.scan.LakeSnapshot;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Row;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Lists the user's notes. Notes on places have no date, so every period has them. */
final class NotesAnswer {
    /** How far the centre of a place may move and keep its note, in metres; the same as for its name. */
    private static final double SAME_PLACE = 100;

    private NotesAnswer() {}

    private record Note(UUID id, Instant made, SetNote content) {}

    private record Place(int lon, int lat, String name) {
        double metresTo(NoteSubject.Place anchor) {
            return Geodesy.distanceMetres(lon / 1e7, lat / 1e7, anchor.lon() / 1e7, anchor.lat() / 1e7);
        }
    }

    static Answer of(LakeSnapshot snapshot, Question.Life question) {
        List<Note> notes = new ArrayList<>();
        for (Row row : snapshot.rows("notes")) {
            if (CorrectionJson.read(new JsonObject(row.getString(2))) instanceof SetNote note
                    && isIn(note.subject(), question.period())) {
                notes.add(new Note(row.getUUID(0), row.getOffsetDateTime(1).toInstant(), note));
            }
        }
        List<Place> places = new ArrayList<>();
        if (notes.stream().anyMatch(note -> note.content().subject() instanceof NoteSubject.Place)) {
            snapshot.rows("places")
                    .forEach(row ->
                            places.add(new Place(row.getInteger("lon"), row.getInteger("lat"), row.getString("name"))));
        }
        return Page.of(notes, note -> note.id().toString(), question)
                .answer(snapshot, question, (out, note) -> write(out, note, places));
    }

    /** Lists the days that have a note. */
    static List<LocalDate> listDays(LakeSnapshot snapshot) {
        List<LocalDate> days = new ArrayList<>();
        for (Row row : snapshot.rows("notes")) {
            if (CorrectionJson.read(new JsonObject(row.getString(2))) instanceof SetNote note
                    && note.subject() instanceof NoteSubject.Day(LocalDate date)) {
                days.add(date);
            }
        }
        return days;
    }

    private static void write(JsonGenerator out, Note note, List<Place> places) throws IOException {
        out.writeStringField("id", note.id().toString());
        out.writeStringField("made", note.made().toString());
        for (var field : CorrectionJson.of(note.content().subject())) {
            if (field.getValue() instanceof Double degrees) {
                out.writeNumberField(field.getKey(), degrees);
            } else {
                out.writeStringField(field.getKey(), field.getValue().toString());
            }
        }
        out.writeStringField("text", note.content().text());
        if (note.content().subject() instanceof NoteSubject.Place anchor) {
            Optional<Place> place = places.stream()
                    .filter(p -> p.metresTo(anchor) <= SAME_PLACE)
                    .min(Comparator.comparingDouble(p -> p.metresTo(anchor)));
            if (place.isPresent()) {
                LifeJson.place(
                        out, place.get().lon(), place.get().lat(), place.get().name());
            }
        }
    }

    private static boolean isIn(NoteSubject subject, Period period) {
        return switch (subject) {
            case NoteSubject.Day(LocalDate date) -> overlaps(date, date, period);
            case NoteSubject.Trip(LocalDate first, LocalDate last) -> overlaps(first, last, period);
            case NoteSubject.Place _ -> true;
        };
    }

    private static boolean overlaps(LocalDate first, LocalDate last, Period period) {
        return last.toEpochDay() >= period.firstDay() && first.toEpochDay() < period.endDay();
    }
}
