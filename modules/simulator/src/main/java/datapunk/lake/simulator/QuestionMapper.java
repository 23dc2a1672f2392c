package datapunk.lake.simulator;

import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.geo.ZOrder;
import datapunk.lake.model.Owner;
import datapunk.lake.warming.QuestionKey;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Translates the keys of a trace into the lake's questions, and invalidated keys into a {@link Change}. */
final class QuestionMapper {
    private final Map<QuestionKey, Question> questions = new HashMap<>();
    private long generation;

    /** The question of a key. */
    Question questionOf(QuestionKey key) {
        return questions.computeIfAbsent(key, QuestionMapper::question);
    }

    private static Question question(QuestionKey key) {
        var owner = new Owner(key.user());
        return switch (key.kind()) {
            case TILE -> new Question.Tile(owner, key.z(), key.x(), key.y(), Period.ALWAYS);
            case DAY_TILE -> new Question.Tile(owner, key.z(), key.x(), key.y(), Period.days(key.day(), key.day() + 1));
            case DAY -> new Question.Day(owner, key.day());
            case SPAN -> new Question.Histogram(owner, key.z() < 3, span(key.z(), key.x()));
            case OTHER, PAGE ->
                new Question.Points(
                        owner,
                        Optional.empty(),
                        Period.ALWAYS,
                        Optional.empty(),
                        1,
                        Optional.of(key.x() + "," + key.y()));
        };
    }

    private static Period span(int unit, int number) {
        return switch (unit) {
            case 0 -> Period.days(number, number + 1);
            case 1 -> Period.days(number * 7 - 3, number * 7 + 4);
            case 2 -> {
                LocalDate first = LocalDate.of(Math.floorDiv(number, 12), Math.floorMod(number, 12) + 1, 1);
                yield Period.days(
                        (int) first.toEpochDay(), (int) first.plusMonths(1).toEpochDay());
            }
            case 3 ->
                Period.days((int) LocalDate.of(number, 1, 1).toEpochDay(), (int)
                        LocalDate.of(number + 1, 1, 1).toEpochDay());
            default -> Period.ALWAYS;
        };
    }

    /** The change that would invalidate these keys: their days, and the level-14 cells among their tiles. */
    Change changeOf(List<QuestionKey> keys) {
        int[] days = keys.stream()
                .filter(k -> k.kind() == QuestionKey.Kind.DAY)
                .mapToInt(QuestionKey::day)
                .toArray();
        long[] cells = keys.stream()
                .filter(k -> k.kind() == QuestionKey.Kind.TILE && k.z() == Change.CELL_LEVEL)
                .mapToLong(k -> ZOrder.code(k.x(), k.y()))
                .toArray();
        generation++;
        return Change.of(new Owner(keys.getFirst().user()), generation, days, cells);
    }
}
