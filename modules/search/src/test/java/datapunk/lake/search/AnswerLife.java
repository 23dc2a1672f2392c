package datapunk.lake.search;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.search.AnswersApi;
import datapunk.lake.bus.search.AnswersApi.Asker;
import datapunk.lake.bus.search.AnswersApi.Outcome;
import datapunk.lake.bus.search.HistoryAnswer;
import datapunk.lake.bus.search.HistoryAnswer.GroupRow;
import datapunk.lake.bus.search.HistoryAnswer.RecordRow;
import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQueryReader;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.removal.RemovalApi;
import datapunk.lake.model.Owner;
import datapunk.lake.model.kind.KindGroup;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** An account that is asked structured questions in a short form, such as {@code count events title=Lunch}. */
record AnswerLife(SearchLake lake, Owner owner) {
    static final ZoneId ZONE = ZoneId.of("Europe/Copenhagen");

    /** Returns the value, date, first name and rows of the answer, or else why there is none. */
    String ask(String question) {
        return ask(question, Set.of(KindGroup.values()));
    }

    String ask(String question, Set<KindGroup> allowed) {
        try {
            Outcome outcome = compute(question, allowed);
            return outcome.answer()
                    .map(AnswerLife::summarise)
                    .orElseGet(() -> outcome.unanswered().orElseThrow().reason().name());
        } catch (FaultException e) {
            return e.fault().code();
        }
    }

    String askWhenIndexed(String question) {
        lake.settle(owner);
        return ask(question);
    }

    /** Selects the record that answers a question, to hide or delete it. */
    RemovalApi.Selection selectEvidence(String question) {
        lake.settle(owner);
        HistoryAnswer answer =
                compute(question, Set.of(KindGroup.values())).answer().orElseThrow();
        return select(answer.evidence().getFirst().id());
    }

    RemovalApi.Selection select(String id) {
        return new RemovalApi.Selection(owner, List.of(ItemId.parse(id).orElseThrow()), ZONE, Map.of());
    }

    /** An underscore in a value stands for a space. */
    Outcome compute(String question, Set<KindGroup> allowed) {
        String[] words = question.split(" ", -1);
        Map<String, String> values = new HashMap<>(Map.of("operation", words[0], "subject", words[1]));
        Stream.of(words)
                .skip(2)
                .map(word -> word.split("=", 2))
                .forEach(pair -> values.put(pair[0], pair[1].replace('_', ' ')));
        HistoryQuery query = new HistoryQueryReader(name -> Optional.ofNullable(values.get(name))).read();
        return lake.ask(
                AnswersApi.COMPUTE,
                new AnswersApi.Compute(new Asker(owner, allowed, ZONE, 0), query, 0, OptionalInt.empty()));
    }

    static String summarise(HistoryAnswer answer) {
        List<String> parts = new ArrayList<>();
        answer.value().ifPresent(value -> parts.add(value.toString()));
        answer.date()
                .ifPresent(date ->
                        parts.add(date + " " + answer.evidence().getFirst().name()));
        answer.rows()
                .forEach(row -> parts.add(
                        switch (row) {
                            case GroupRow group -> group.name() + "=" + group.value();
                            case RecordRow record -> record.date() + " " + record.name();
                        }));
        return String.join(", ", parts).strip();
    }

    /** Writes a calendar. Each event is its start, its title and any further lines, separated by bars. */
    static Path writeCalendar(Exports exports, String name, String... events) throws IOException {
        var text = new StringBuilder("BEGIN:VCALENDAR\nVERSION:2.0\nX-WR-CALNAME:" + name + "\n");
        for (String event : events) {
            String[] parts = event.split("\\|", 2);
            text.append("BEGIN:VEVENT\n")
                    .append(event.contains("UID:") ? "" : "UID:" + UUID.randomUUID() + "\n")
                    .append("DTSTART:" + parts[0] + "\nSUMMARY:" + parts[1].replace('|', '\n') + "\nEND:VEVENT\n");
        }
        return exports.write("calendar.ics", text + "END:VCALENDAR\n");
    }
}
