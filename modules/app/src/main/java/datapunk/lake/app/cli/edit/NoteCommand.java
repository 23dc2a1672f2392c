package datapunk.lake.app.cli.edit;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.DateArgument;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.client.EditClient;
import datapunk.lake.app.output.EditText;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Shows, writes and deletes notes. */
@Command(
        name = "note",
        description = "Write, show or delete a note on a day, place or trip. Without options, list all notes.")
final class NoteCommand implements Runnable {
    private static final List<String> ANCHOR = List.of("subject", "date", "lon", "lat", "first_day", "last_day");

    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @ArgGroup
    private @Nullable Choice choice;

    @Parameters(
            arity = "0..1",
            paramLabel = "TEXT",
            description = "New text of the note. If omitted, the note is shown.")
    private @Nullable String text;

    @Option(names = "--delete", description = "Delete the note, with all its earlier texts.")
    private boolean delete;

    private static final class Choice {
        @Option(names = "--day", paramLabel = "DATE", description = "YYYY-MM-DD, today or yesterday.")
        private @Nullable String day;

        @Option(names = "--place", paramLabel = "PLACE", description = "Place name or ID.")
        private @Nullable String place;

        @Option(names = "--trip", paramLabel = "DATE", description = "Any day of a trip.")
        private @Nullable String trip;
    }

    /** @param anchor the fields that identify it in a new note */
    private record Subject(JsonObject anchor, Predicate<JsonObject> has) {}

    @Override
    public void run() {
        if (delete && text != null) {
            throw new ParameterException(spec.commandLine(), "Use either TEXT or --delete.");
        }
        if (choice == null && (delete || text != null)) {
            throw new ParameterException(spec.commandLine(), "Specify --day, --place or --trip.");
        }
        Optional<LocalDate> date = Optional.ofNullable(choice)
                .map(given -> given.trip == null ? given.day : given.trip)
                .map(DateArgument::parse);
        try (var lake = options.requireRunning()) {
            var client = new EditClient(lake);
            if (choice == null) {
                show(client.all("notes"));
                return;
            }
            Subject subject = subject(client, choice, date);
            List<JsonObject> notes =
                    client.all("notes").stream().filter(subject.has()).toList();
            if (delete || text != null) {
                write(client, subject, notes, text == null ? "" : text);
            } else {
                show(notes);
            }
        }
    }

    private void show(List<JsonObject> notes) {
        if (options.json) {
            System.out.println(JsonObject.of("notes", new JsonArray(notes)).encode());
        } else {
            (notes.isEmpty() ? List.of("No notes.") : EditText.notes(notes)).forEach(options.terminal()::say);
        }
    }

    /** An existing note keeps its anchor, because its place or trip may have shifted since. */
    private void write(EditClient client, Subject subject, List<JsonObject> notes, String newText) {
        if (notes.isEmpty() && newText.isBlank()) {
            throw new CommandException("There is no note to delete.");
        }
        JsonObject anchor = notes.isEmpty() ? subject.anchor() : notes.getLast();
        JsonObject correction = JsonObject.of("kind", "set-note", "text", newText);
        ANCHOR.stream().filter(anchor::containsKey).forEach(field -> correction.put(field, anchor.getValue(field)));
        String id = client.add(correction);
        if (!newText.isBlank()) {
            EditCommand.report(options, id, "Note saved.");
            return;
        }
        options.terminal().say("Deleted this note, with all its earlier texts:");
        EditText.notes(List.of(anchor)).forEach(options.terminal()::say);
        if (options.json) {
            System.out.println(JsonObject.of("id", id).encode());
        }
    }

    private static Subject subject(EditClient client, Choice choice, Optional<LocalDate> date) {
        if (choice.place != null) {
            JsonObject place = PlaceArgument.place(client, choice.place);
            return new Subject(
                    place.copy().put("subject", "place"),
                    note -> place.getString("id")
                            .equals(note.getJsonObject("place", JsonObject.of()).getString("id")));
        }
        if (choice.trip != null) {
            JsonObject trip = TripCommand.findTrip(client.all("trips"), date.orElseThrow());
            return new Subject(
                    trip.copy().put("subject", "trip"),
                    note -> note.containsKey("first_day")
                            && overlaps(note, trip.getString("first_day"), trip.getString("last_day")));
        }
        LocalDate day = date.orElseThrow();
        return new Subject(
                JsonObject.of("subject", "day", "date", day.toString()),
                note -> day.toString().equals(note.getString("date")));
    }

    private static boolean overlaps(JsonObject trip, String first, String last) {
        return trip.getString("first_day").compareTo(last) <= 0
                && trip.getString("last_day").compareTo(first) >= 0;
    }
}
