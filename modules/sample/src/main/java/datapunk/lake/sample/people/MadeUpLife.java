package datapunk.lake.sample.people;

import datapunk.lake.sample.life.Episode;
import datapunk.lake.sample.life.SeededRandom;
import datapunk.lake.sample.phone.PhoneFix;
import datapunk.lake.sample.phone.PhoneHabits;
import datapunk.lake.sample.phone.PocketPhone;
import java.time.LocalDate;
import java.util.List;
import java.util.function.BiConsumer;

/** The life of a made-up person of some kind, and what their devices record of it. */
public final class MadeUpLife {
    private static final City[] HOMES = {
        City.UTRECHT,
        City.LEIPZIG,
        City.LYON,
        City.LEEDS,
        City.MADRID,
        City.COPENHAGEN,
        City.CHICAGO,
        City.DENVER,
        City.TOKYO,
        City.BENGALURU,
        City.MELBOURNE
    };
    private static final long PHONE = 1_100_200_300;
    private static final long TABLET = -77_066_055;

    private final Person person;
    private final PhoneHabits habits;
    private final long seed;
    private final List<Episode> episodes;

    /** The life of somebody, from a day in spring on. */
    public MadeUpLife(Person person, PhoneHabits habits, long seed, int days) {
        this.person = person;
        this.habits = habits;
        this.seed = SeededRandom.hash(seed, person.ordinal());
        SeededRandom random = new SeededRandom(this.seed);
        City city = HOMES[random.between(0, HOMES.length - 1)];
        LocalDate from = LocalDate.of(random.between(2014, 2023), random.between(2, 9), 1);
        episodes = new Days(city, from, person.vehicle(), random).live(person, days);
    }

    /** The life of an office worker in this city, from this day on. */
    public MadeUpLife(City city, LocalDate from, int days) {
        this.person = Person.OFFICE;
        this.habits = PhoneHabits.DENSE;
        this.seed = SeededRandom.hash(city.ordinal(), person.ordinal());
        episodes = new Days(city, from, person.vehicle(), new SeededRandom(seed)).live(person, days);
    }

    /** All that happened, in order and without a gap. */
    public List<Episode> episodes() {
        return episodes;
    }

    /** Sends the fixes of all devices to the consumer, each device in order. A fix is only valid during the call. */
    public void record(BiConsumer<PhoneFix, Long> consumer) {
        new PocketPhone(habits, seed + 1).follow(episodes, fix -> consumer.accept(fix, PHONE));
        if (Math.floorMod(seed, 3) == 0 && episodes.getFirst() instanceof Episode.Stay stay) {
            PocketPhone.atHome(
                    stay.address(),
                    stay.start(),
                    episodes.getLast().end(),
                    seed + 2,
                    fix -> consumer.accept(fix, TABLET));
        }
    }
}
