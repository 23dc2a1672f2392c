package datapunk.lake.store.query.entry;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.vitals.VitalQuestions;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.store.query.json.JsonAnswer;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.store.query.workout.ReportedWorkout;
import datapunk.lake.store.query.workout.WorkoutRecording;
import datapunk.lake.store.query.workout.WorkoutWriter;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;

/** Answers {@link VitalQuestions.Workout}: the entry of a workout, and what was recorded during it. */
public final class WorkoutAnswer {
    private static final double MILE = 1609.344;

    private WorkoutAnswer() {}

    /** The workout; fault {@code workout-unknown} if no workout has this ID. */
    public static Answer of(LakeSnapshot snapshot, VitalQuestions.Workout question) {
        ZoneId viewer = ZoneId.of(question.zone());
        List<Told> workout = EntryAnswer.find(snapshot, question.id(), viewer)
                .filter(thing -> thing.getFirst().entry().kind() == ObservationKind.WORKOUT)
                .orElseThrow(() -> Fault.missing(
                                "workout-unknown", "Workout not found. List workouts with GET /api/vitals/workouts.")
                        .exception());
        long start = workout.getFirst().entry().start();
        long end = workout.stream().mapToLong(told -> told.entry().end()).max().orElse(start);
        var reported = new ReportedWorkout(
                new Period(start, end + 1),
                findNumber(workout, "distanceMeters"),
                findNumber(workout, "movingSeconds"));
        List<String> sources =
                workout.stream().map(told -> told.entry().source()).toList();
        var recording = WorkoutRecording.read(snapshot, reported, sources);
        return JsonAnswer.of(snapshot, out -> {
            EntriesAnswer.brief(out, workout, new Whereabouts(snapshot, new Period(start, start + 1), viewer));
            out.writeStringField("sport", WorkoutsAnswer.sport(workout).name().toLowerCase(Locale.ROOT));
            WorkoutWriter.write(out, recording, question.inMiles() ? MILE : 1000);
        });
    }

    private static OptionalDouble findNumber(List<Told> workout, String name) {
        return workout.stream()
                .mapToDouble(told -> told.details().numbers().getOrDefault(name, 0.0))
                .filter(number -> number > 0)
                .findFirst();
    }
}
