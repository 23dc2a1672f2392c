package datapunk.lake.store.query;

import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Question;
import datapunk.lake.store.query.json.JsonAnswer;
import datapunk.lake.store.query.scan.ItemScan;
import datapunk.lake.store.query.scan.ItemScan.Wanted;
import datapunk.lake.store.query.scan.LakeSnapshot;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** Answers {@link Question.Day}: all fixes and items of one UTC day. */
final class DayAnswer {
    /** If there are more, the answer has the cursor at which {@code /api/shapes} continues. */
    private static final int MAX_ITEMS = 100_000;

    /** More than one a second. Many phones have more; the answer then says where the points go on. */
    private static final int MAX_FIXES = 100_000;

    /** Days with so many items are {@link LargeAnswers}. */
    private static final int MANY_ITEMS = 10_000;

    private DayAnswer() {}

    static Answer of(LakeSnapshot snapshot, Question.Day question) {
        ItemScan.requireRoom(snapshot, question.period());
        RowSet<Row> few = ItemScan.begin(snapshot, Wanted.all(question.period(), MANY_ITEMS))
                .get();
        if (few.size() < MANY_ITEMS) {
            return answer(snapshot, question, few);
        }
        Wanted all = Wanted.all(question.period(), MAX_ITEMS + 1);
        return LargeAnswers.build(
                () -> answer(snapshot, question, ItemScan.begin(snapshot, all).get()));
    }

    private static Answer answer(LakeSnapshot snapshot, Question.Day question, RowSet<Row> items) {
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
        return JsonAnswer.of(snapshot, 1 << 16, out -> {
            out.writeStringField("day", LocalDate.ofEpochDay(question.day()).toString());
            out.writeNumberField("generation", snapshot.generation());
            out.writeObjectFieldStart("fixes");
            fixes.writePage(out);
            out.writeEndObject();
            List<Row> found = items.stream().toList();
            if (found.size() > MAX_ITEMS) {
                out.writeStringField(
                        "features_next",
                        ItemScan.Cursor.of(found.get(MAX_ITEMS - 1)).text());
            }
            out.writeArrayFieldStart("features");
            ShapesAnswer.write(out, found.subList(0, Math.min(found.size(), MAX_ITEMS)));
            out.writeEndArray();
        });
    }
}
