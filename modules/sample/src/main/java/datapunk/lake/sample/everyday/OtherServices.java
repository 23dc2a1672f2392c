package datapunk.lake.sample.everyday;

import datapunk.lake.sample.everyday.Phrases.Occasion;
import datapunk.lake.sample.everyday.files.Thing;
import datapunk.lake.sample.life.SeededRandom;
import java.util.List;
import java.util.function.Consumer;

/** Music at the desk, films late in the evening and posts, on services other than Google's. */
final class OtherServices implements Habit {
    private final Phrases phrases;

    OtherServices(Phrases phrases) {
        this.phrases = phrases;
    }

    @Override
    public void follow(Day day, SeededRandom random, Consumer<Thing> things) {
        var occasion = new Occasion(day.date(), random);
        long second = Clocks.second(day.home(), day.date(), random.between(9.5, 17));
        if (day.isAtDesk(second) && random.chance(0.15)) {
            List<String> band = phrases.any("band", occasion).orElseThrow();
            for (String title : band.subList(1, band.size())) {
                int length = 150 + Math.floorMod(title.hashCode(), 150);
                things.accept(new Thing.Song(second, length, title, band.getFirst(), band.getLast()));
                second += length;
            }
        }
        long evening = Clocks.second(day.home(), day.date(), random.between(21.6, 22));
        if (day.isAtHome(evening) && random.chance(0.08)) {
            things.accept(new Thing.Film(
                    evening,
                    random.between(1500, 3300),
                    phrases.any("streamed film", occasion).orElseThrow().getFirst()));
        }
        if (day.endsAtHome() && random.chance(0.02)) {
            phrases.seldom("post", occasion)
                    .ifPresent(post -> things.accept(new Thing.Post(evening - 3600, post.getFirst())));
        }
    }
}
