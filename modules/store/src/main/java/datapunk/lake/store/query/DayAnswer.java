package datapunk.lake.store.query;

import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Question;
import datapunk.lake.store.query.json.JsonAnswer;
import datapunk.lake.store.query.scan.ItemScan;
import datapunk.lake.store.query.scan.ItemScan.Wanted;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.store.query.scan.RowBatches;
import java.time.LocalDate;
import java.util.Optional;

/** Answers {@link Question.Day}: all fixes and items of one UTC day. */
final class DayAnswer {
    /** If there are more, the answer has the cursor at which {@code /api/shapes} continues. */
    private static final int MAX_ITEMS = 100_000;

    /** More than one a second. Many phones have more; the answer then says where the points go on. */
    private static final int MAX_FIXES = 100_000;

    private DayAnswer() {}

    static Answer of(LakeSnapshot snapshot, Question.Day question) {
        RowBatches items = ItemScan.read(snapshot, Wanted.all(question.period(), MAX_ITEMS + 1));
        var fixes = new PointsAnswer(
                snapshot,
                new Question.Points(
                        question.owner(),
                        Optional.empty(),
                        question.period(),
                        Optional.empty(),
                        MAX_FIXES,
                        Optional.empty(),
                        Optional.empty()));
        return JsonAnswer.of(snapshot, out -> {
            out.writeStringField("day", LocalDate.ofEpochDay(question.day()).toString());
            out.writeNumberField("generation", snapshot.generation());
            out.writeObjectFieldStart("fixes");
            fixes.writePage(out);
            out.writeEndObject();
            Optional<String> next = ShapesAnswer.writePage(out, snapshot, items, MAX_ITEMS);
            if (next.isPresent()) {
                out.writeStringField("features_next", next.get());
            }
        });
    }
}
