package datapunk.lake.mcp.tool;

import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.search.AnswersApi.SubjectSummary;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Writes the subjects of {@code answer_question} from the rules that the search module checks questions against. A line
 * is like {@code - plays (music): count, duration; artist, service, track; by artist, track}.
 */
final class SubjectList {
    private SubjectList() {}

    static String write(List<SubjectSummary> subjects) {
        return subjects.stream().map(SubjectList::writeLine).collect(Collectors.joining("\n"));
    }

    /** Every subject can count days, so that measure is named only if it is the default. */
    private static String writeLine(SubjectSummary summary) {
        var parts = new ArrayList<String>();
        parts.add(summary.measures().stream()
                .filter(measure ->
                        measure != Measure.DAYS || measure == summary.measures().getFirst())
                .map(RecordJson::toCode)
                .collect(Collectors.joining(", ")));
        parts.add(summary.conditions().stream()
                .filter(name -> !name.endsWith("_id"))
                .collect(Collectors.joining(", ")));
        if (!summary.groupings().isEmpty()) {
            parts.add(
                    summary.groupings().stream().map(RecordJson::toCode).collect(Collectors.joining(", ", "by ", "")));
        }
        parts.add(summary.hasFuture() ? "next" : "");
        parts.removeIf(String::isEmpty);
        String meaning = explain(summary.subject());
        return "- " + RecordJson.toCode(summary.subject()) + (meaning.isEmpty() ? "" : " (" + meaning + ")") + ": "
                + String.join("; ", parts);
    }

    /** Returns what the name and the rules of a subject do not say. */
    private static String explain(Subject subject) {
        return switch (subject) {
            case VISITS -> "at gives the stays of up to 7 days, or with time the stay or move at that time";
            case DAYS -> "spent somewhere";
            case COUNTRIES -> "only the operations count and rank";
            case HOMES -> "first and last give the day of moving in";
            case MOVES -> "a flight is the mode plane; direction is to or from the place";
            case CONTACT -> "emails, chats and calls; direction is sent or received";
            case ENCOUNTERS -> "seeing a person, from past appointments and photos";
            case EVENTS -> "appointments";
            case HEALTH -> "kind is required";
            case PLAYS -> "music";
            case WATCHES -> "films, episodes, videos";
            case PAGES -> "web pages";
            case SPENDING -> "payments; title is the counterparty";
            case PURCHASES -> "bookings, orders and their prices; never add to spending";
            default -> "";
        };
    }
}
