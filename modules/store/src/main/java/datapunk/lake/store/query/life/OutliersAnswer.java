package datapunk.lake.store.query.life;

import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Question;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.store.query.scan.LifeScan;
import datapunk.lake.timeline.clean.Outlier;
import io.vertx.sqlclient.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Lists the points that the timeline ignores, with the reason. */
final class OutliersAnswer {
    private OutliersAnswer() {}

    static Answer of(LakeSnapshot snapshot, Question.Life question) {
        List<Outlier> outliers = new ArrayList<>();
        var period = question.period();
        for (Row row : snapshot.rows("outliers", LifeScan.time(period.from()), LifeScan.time(period.to()))) {
            outliers.add(new Outlier(
                    row.getOffsetDateTime(0).toInstant().toEpochMilli(),
                    row.getOffsetDateTime(1).toInstant().toEpochMilli(),
                    row.getInteger(2),
                    row.getInteger(3),
                    row.getInteger(4),
                    Outlier.Reason.valueOf(row.getString(5).toUpperCase(Locale.ROOT))));
        }
        return Page.of(outliers, OutliersAnswer::cursor, question).answer(snapshot, question, (out, outlier) -> {
            out.writeStringField("start", LifeJson.text(outlier.start()));
            out.writeStringField("end", LifeJson.text(outlier.end()));
            LifeJson.position(out, outlier.lon(), outlier.lat());
            out.writeNumberField("points", outlier.fixes());
            out.writeStringField("reason", outlier.reason().code());
            out.writeStringField("text", outlier.reason().text());
        });
    }

    private static String cursor(Outlier outlier) {
        return outlier.start() + "_" + outlier.reason().code() + "_" + outlier.lon() + "_" + outlier.lat();
    }
}
