package datapunk.lake.search.answer;

import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.vitals.VitalQuestions;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.index.KindDays;
import datapunk.lake.search.index.Kinds;
import datapunk.lake.search.query.CallerRecords;
import datapunk.lake.search.subject.CallerData;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Suggests questions that one caller's data can answer, at most one for each subject. */
public final class QuestionSuggester {
    private final CallerData data;
    private final boolean inGerman;
    private final List<String> questions = new ArrayList<>();

    /** A suggester for one request. */
    public QuestionSuggester(CallerData data, boolean inGerman) {
        this.data = data;
        this.inGerman = inGerman;
    }

    /** Returns the questions. Each is about the latest year with such data, unless they are about the sample. */
    public List<String> suggest() throws IOException {
        if (SampleQuestions.KINDS.stream().allMatch(data::allows)
                && SampleQuestions.fit(
                        data.read(new Question.Summary(data.asker().owner())))) {
            return SampleQuestions.list(inGerman);
        }
        if (data.allows(KindGroup.PLACES)) {
            addTimeline(data.readOverview());
        }
        if (data.allows(KindGroup.HEALTH)) {
            var kinds = new VitalQuestions.Kinds(
                    data.asker().owner(), data.asker().zone().getId());
            CallerData.listObjects(data.read(kinds), "kinds").forEach(this::addHealth);
        }
        addIndexed();
        return List.copyOf(questions);
    }

    private void addTimeline(JsonObject life) {
        List<JsonObject> years = CallerData.listObjects(life, "years");
        List<JsonObject> trips = CallerData.listObjects(life, "trips");
        if (!years.isEmpty()) {
            String day =
                    trips.isEmpty() ? life.getString("first") : trips.getLast().getString("from");
            var format = DateTimeFormatter.ofLocalizedDate(FormatStyle.LONG)
                    .withLocale(inGerman ? Locale.GERMANY : Locale.UK);
            add("Where was I on #?", "Wo war ich am #?", LocalDate.parse(day).format(format));
        }
        years.reversed().stream()
                .filter(year -> !year.getJsonArray("countries").isEmpty())
                .findFirst()
                .ifPresent(year -> add("Days in each country in #", "Tage pro Land #", year.getInteger("year")));
        if (!trips.isEmpty()) {
            add("My longest trip", "Meine längste Reise", "");
        }
    }

    private void addHealth(JsonObject kind) {
        int year = LocalDate.parse(kind.getString("last")).getYear();
        switch (kind.getString("kind")) {
            case "workout" -> add("How many workouts did I do in #?", "Wie oft habe ich # trainiert?", year);
            case "steps" -> add("Day with the most steps in #", "Tag mit den meisten Schritten #", year);
            case "sleep" ->
                add("How long did I sleep on average in #?", "Wie lange habe ich # im Schnitt geschlafen?", year);
            default -> {}
        }
    }

    private void addIndexed() throws IOException {

        for (List<String> one : List.of(
                List.of("chat", "Who did I chat with most in #?", "Mit wem habe ich # am meisten gechattet?"),
                List.of("call", "How long was I on the phone in #?", "Wie lange habe ich # telefoniert?"),
                List.of(
                        Kinds.LISTENING,
                        "In which month of # did I listen most?",
                        "In welchem Monat # habe ich am meisten gehört?"),
                List.of(Kinds.FILMS, "What did I watch most in #?", "Was habe ich # am meisten geschaut?"),
                List.of("event", "How many appointments did I have in #?", "Wie viele Termine hatte ich #?"),
                List.of("media", "How many photos did I take in #?", "Wie viele Fotos habe ich # gemacht?"))) {
            long time = findLatest(Long.numberOfTrailingZeros(Kinds.of(one.getFirst())));
            if (time > 0) {
                add(
                        one.get(1),
                        one.get(2),
                        Instant.ofEpochMilli(time).atZone(data.asker().zone()).getYear());
            }
        }
    }

    private long findLatest(int kind) throws IOException {
        long now = System.currentTimeMillis();
        CallerRecords records = data.openIndex();
        return new KindDays(records.snapshot().reader(), Kinds.code(kind), now).findLatest(query -> {
            long[] latest = new long[1];
            records.forEach(query, document -> {
                long time = document.time(records.offset());
                latest[0] = Math.max(latest[0], document.kind() == kind && time <= now ? time : 0);
            });
            return latest[0];
        });
    }

    private void add(String english, String german, Object date) {
        questions.add((inGerman ? german : english).replace("#", date.toString()));
    }
}
