package datapunk.lake.timeline.life;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import datapunk.lake.geo.Gazetteer;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.Correction.AddTrip;
import datapunk.lake.model.correction.Correction.DismissHome;
import datapunk.lake.model.correction.Correction.DismissTrip;
import datapunk.lake.model.correction.Correction.MergeTrips;
import datapunk.lake.model.correction.Correction.NameTrip;
import datapunk.lake.model.correction.Correction.SetHome;
import datapunk.lake.model.correction.DateRange;
import datapunk.lake.timeline.stay.Stay;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The periods of homes, and corrections of homes and trips. Days are counted from 1 January 2010. */
class LifeEditsTest {
    private static final LocalDate START = LocalDate.of(2010, 1, 1);
    private static final Position COPENHAGEN = new Position(124_921_000, 556_867_000);
    private static final Position ODENSE = new Position(103_883_000, 553_959_000);
    private static final Position LISBON = new Position(-91_393_000, 387_223_000);
    private final List<Stay> stays = new ArrayList<>();

    private LifeEditsTest stay(Position at, int first, int last) {
        stays.add(new Stay(toNoon(first), toNoon(last), at.lon(), at.lat(), 10));
        return this;
    }

    private static long toNoon(int day) {
        return (START.toEpochDay() + day) * 86_400_000 + 43_200_000;
    }

    private static DateRange span(int first, int last) {
        return new DateRange(START.plusDays(first), START.plusDays(last));
    }

    private static String format(LocalDate first, LocalDate last) {
        return ChronoUnit.DAYS.between(START, first) + "-" + ChronoUnit.DAYS.between(START, last);
    }

    private Life derive(Correction... edits) {
        return Life.of(stays, List.of(), new Localities(Gazetteer.load()), List.of(edits));
    }

    private List<String> listHomes(Correction... edits) {
        Life life = derive(edits);
        assertEquals(Home.of(life.days(), stays), life.candidates());
        return life.homes().stream()
                .map(home -> life.localities().at(home.lon(), home.lat()).town() + " " + format(home.from(), home.to()))
                .toList();
    }

    private List<String> listTrips(Correction... edits) {
        Life life = derive(edits);
        return life.trips().stream()
                .map(trip -> trip.name() + format(life.dateOf(trip.start()), life.dateOf(trip.end())))
                .toList();
    }

    private void travel(int shift) {
        stays.clear();
        stay(COPENHAGEN, 0, 50 + shift)
                .stay(ODENSE, 50 + shift, 51 + shift)
                .stay(COPENHAGEN, 51 + shift, 54 + shift)
                .stay(LISBON, 54 + shift, 64 + shift)
                .stay(COPENHAGEN, 64 + shift, 120);
    }

    @Test
    void threeNightsMakeNoHomeInOtherYears() {
        stay(LISBON, 0, 1).stay(COPENHAGEN, 1000, 1003).stay(ODENSE, 2000, 2001);
        assertEquals(List.of("Copenhagen 1000-1003"), listHomes());
        assertFalse(BestDay.of(derive()).get(2010).stream().anyMatch(day -> day.kind() == BestDay.Kind.FARTHEST));
    }

    @Test
    void aHomeOutlastsMonthsWithoutDataButNotYears() {
        stay(COPENHAGEN, 0, 10).stay(COPENHAGEN, 200, 210).stay(COPENHAGEN, 1000, 1010);
        assertEquals(List.of("Copenhagen 0-210", "Copenhagen 1000-1010"), listHomes());
    }

    @Test
    void aLongJourneyAtTheEndRemainsATrip() {
        stay(COPENHAGEN, 0, 100).stay(LISBON, 100, 120).stay(ODENSE, 120, 140);
        assertEquals(List.of("100-140"), listTrips());
    }

    @Test
    void aSetHomeReplacesOthersOnlyInItsPeriod() {
        travel(0);
        var edit = new SetHome(span(54, 64), LISBON.lon() + 3000, LISBON.lat());
        assertEquals(List.of("Copenhagen 0-53", "Lisbon 54-64", "Copenhagen 65-120"), listHomes(edit));
        assertEquals(LISBON.lon(), derive(edit).homes().get(1).lon());
        assertEquals(List.of("50-51"), listTrips(edit));
    }

    @Test
    void aDismissedHomeBecomesATrip() {
        stay(COPENHAGEN, 0, 100).stay(LISBON, 100, 170).stay(COPENHAGEN, 170, 300);
        assertEquals(3, listHomes().size());
        var edit = new DismissHome(span(103, 168), LISBON.lon(), LISBON.lat());
        assertEquals(List.of("Copenhagen 0-300"), listHomes(edit));
        assertEquals(List.of("100-170"), listTrips(edit));
    }

    @Test
    void editsFollowTripsThatShift() {
        for (int shift = -1; shift <= 1; shift++) {
            travel(shift);
            String first = (50 + shift) + "-" + (51 + shift);
            String second = (54 + shift) + "-" + (64 + shift);
            var title = new NameTrip(span(50, 51), "A");
            assertEquals(List.of("A" + first, second), listTrips(title));
            assertEquals(List.of(first, second), listTrips(title, new NameTrip(span(50, 51), "")));
            assertEquals(List.of(second), listTrips(new DismissTrip(span(50, 51))));
            assertEquals(
                    List.of("A" + (50 + shift) + "-" + (64 + shift)), listTrips(title, new MergeTrips(span(50, 64))));
            assertEquals(List.of(first, "B54-64"), listTrips(new AddTrip(span(54, 64), "B")));
        }
    }

    @Test
    void anAddedTripSplitsAnotherAndEachPartCanBeEdited() {
        travel(0);
        var added = new AddTrip(span(57, 60), "A");
        assertEquals(List.of("50-51", "54-57", "A57-60", "60-64"), listTrips(added));
        assertEquals(List.of("50-51", "54-57", "60-64"), listTrips(added, new DismissTrip(span(57, 60))));
        assertEquals(List.of("50-51", "54-57", "A57-64"), listTrips(added, new MergeTrips(span(57, 64))));
    }

    @Test
    void editsOutlastTheirData() {
        assertEquals(
                List.of(),
                listTrips(
                        new SetHome(DateRange.ALWAYS, 1, 1), new AddTrip(span(1, 2), ""), new MergeTrips(span(1, 9))));
    }
}
