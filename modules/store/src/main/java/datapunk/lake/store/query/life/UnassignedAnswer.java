package datapunk.lake.store.query.life;

import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.store.query.scan.LifeScan;
import datapunk.lake.timeline.life.LocalDay;
import datapunk.lake.timeline.life.LocalDays;
import datapunk.lake.timeline.life.Localities;
import io.vertx.sqlclient.Row;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Answers the local days that have points but no stay or move, and so are not in the diary. */
final class UnassignedAnswer {
    private UnassignedAnswer() {}

    static Answer of(LakeSnapshot snapshot, Question.Life question, Localities localities) {
        Period around = LifeAnswer.around(question.period());
        TreeMap<Long, LocalDay> known = new TreeMap<>();
        LocalDays.of(LifeScan.stays(snapshot, around), LifeScan.moves(snapshot, around), localities)
                .forEach(day -> known.put(day.start(), day));
        Map<LocalDate, LocalDay> days = new TreeMap<>();
        for (Row point : snapshot.rows("entry_positions", around.firstDay(), around.endDay())) {
            long time = point.getLong(0);
            var before = known.floorEntry(time);
            if (before == null || before.getValue().end() <= time) {
                ZoneId zone = ZoneId.of(
                        localities.at(point.getInteger(1), point.getInteger(2)).timeZone());
                days.computeIfAbsent(LocalDate.ofInstant(Instant.ofEpochMilli(time), zone), date -> day(date, zone));
            }
        }
        known.values().forEach(day -> days.remove(day.date()));
        List<LocalDay> wanted = days.values().stream()
                .filter(day -> LifeAnswer.isIn(day.date(), question.period()))
                .toList();
        return Page.of(wanted, day -> day.date().toString(), question).answer(snapshot, question, (out, day) -> {
            DiaryAnswer.bounds(out, day);
            Row count = snapshot.rows("own_points", day.start(), day.end())
                    .iterator()
                    .next();
            out.writeNumberField("points", count.getLong(0));
        });
    }

    private static LocalDay day(LocalDate date, ZoneId zone) {
        return new LocalDay(
                date,
                date.atStartOfDay(zone).toInstant().toEpochMilli(),
                date.plusDays(1).atStartOfDay(zone).toInstant().toEpochMilli(),
                zone,
                List.of());
    }
}
