package datapunk.lake.timeline.life;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.geo.Gazetteer;
import datapunk.lake.model.correction.Correction.SetHome;
import datapunk.lake.model.correction.DateRange;
import datapunk.lake.timeline.life.Home.Role;
import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.move.Path;
import datapunk.lake.timeline.move.TravelMode;
import datapunk.lake.timeline.stay.Stay;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Days, nights, homes, trips and years, as people count them. */
class LifeTest {
    private static final int[] COPENHAGEN = {124_921_000, 556_867_000};
    private static final int[] OFFICE = {125_780_000, 556_700_000};
    private static final int[] ODENSE = {103_883_000, 553_959_000};
    private static final int[] TOKYO = {1_397_036_000, 356_938_000};
    private static final int[] FRANKFURT_AIRPORT = {85_706_000, 500_333_000};
    private static final int[] LISBON = {-91_393_000, 387_223_000};

    private final List<Stay> stays = new ArrayList<>();
    private final List<Move> moves = new ArrayList<>();
    private long now;

    private static long at(String time) {
        return Instant.parse(time).toEpochMilli();
    }

    private LifeTest from(String time) {
        now = at(time);
        return this;
    }

    private LifeTest stay(int[] where, String until) {
        stays.add(new Stay(now, at(until), where[0], where[1], 10));
        now = at(until);
        return this;
    }

    private LifeTest go(TravelMode mode, String until, int metres) {
        moves.add(new Move(now, at(until), mode, metres, 3));
        now = at(until);
        return this;
    }

    private LifeTest walk(int[] from, int[] to, String until, int metres) {
        moves.add(new Move(now, at(until), TravelMode.WALK, metres, 3, false, Path.of(from[0], from[1], to[0], to[1])));
        now = at(until);
        return this;
    }

    private Life life() {
        return Life.of(stays, moves, new Localities(Gazetteer.load()));
    }

    private static double hours(LocalDay day) {
        return (day.end() - day.start()) / 3_600_000.0;
    }

    @Test
    void aDayBeginsAtMidnightWhereOneIs() {
        Life life = from("2019-05-06T08:00:00Z")
                .stay(COPENHAGEN, "2019-05-08T09:00:00Z")
                .life();
        assertEquals(3, life.days().size());
        assertEquals(at("2019-05-05T22:00:00Z"), life.days().getFirst().start());
        assertEquals(24, hours(life.days().get(1)));
    }

    @Test
    void aDayHas23Or25HoursWhenTheClockChanges() {
        Life spring = from("2019-03-30T08:00:00Z")
                .stay(COPENHAGEN, "2019-04-01T09:00:00Z")
                .life();
        assertEquals(23, hours(spring.days().get(1)));
        stays.clear();
        Life autumn = from("2019-10-26T08:00:00Z")
                .stay(COPENHAGEN, "2019-10-28T09:00:00Z")
                .life();
        assertEquals(25, hours(autumn.days().get(1)));
    }

    @Test
    void aDayIsLongerWhenOneFliesWest() {
        Life life = from("2019-05-06T00:00:00Z")
                .stay(TOKYO, "2019-05-07T02:00:00Z")
                .go(TravelMode.PLANE, "2019-05-07T14:00:00Z", 8_700_000)
                .stay(COPENHAGEN, "2019-05-09T10:00:00Z")
                .life();
        LocalDay flight = life.days().get(1);
        assertEquals(LocalDate.parse("2019-05-07"), flight.date());
        assertEquals(31, hours(flight));
        assertEquals(at("2019-05-07T22:00:00Z"), life.days().get(2).start());
    }

    @Test
    void midnightAtTheOriginOfAFlightAddsNoNightToATrip() {
        Life life = from("2022-08-01T00:00:00Z")
                .stay(COPENHAGEN, "2022-10-08T10:00:00Z")
                .go(TravelMode.PLANE, "2022-10-08T23:00:00Z", 8_700_000)
                .stay(TOKYO, "2022-10-21T02:00:00Z")
                .go(TravelMode.PLANE, "2022-10-21T15:02:00Z", 8_700_000)
                .go(TravelMode.TRAIN, "2022-10-21T16:00:00Z", 12_000)
                .stay(COPENHAGEN, "2022-12-01T00:00:00Z")
                .life();
        LocalDay arrival = life.dayOf(life.trips().getFirst().end());
        assertEquals(LocalDate.parse("2022-10-21"), arrival.date());
        assertEquals(31, hours(arrival));
        assertEquals("Europe/Copenhagen", life.dayOf(arrival.end()).zone().getId());
        assertEquals(13, life.trips().getFirst().nights());
    }

    @Test
    void aDayThatBeganBeforeTheDepartureRemainsAcrossTheDateLine() {
        int[] honolulu = {-1_578_500_000, 213_100_000};
        Life life = from("2022-10-20T00:00:00Z")
                .stay(TOKYO, "2022-10-22T00:00:00Z")
                .go(TravelMode.PLANE, "2022-10-22T07:00:00Z", 6_200_000)
                .stay(honolulu, "2022-10-25T00:00:00Z")
                .life();
        assertEquals(
                LocalDate.parse("2022-10-22"),
                life.dayOf(at("2022-10-21T23:00:00Z")).date());
    }

    @Test
    void totalsInMinutesKeepTheSecondsOfEachMoveAndStay() {
        Life life = from("2019-05-06T08:00:00Z")
                .stay(OFFICE, "2019-05-06T08:10:30Z")
                .go(TravelMode.WALK, "2019-05-06T08:15:00Z", 300)
                .stay(OFFICE, "2019-05-06T08:25:30Z")
                .go(TravelMode.WALK, "2019-05-06T08:30:00Z", 300)
                .life();
        assertEquals(Map.of(TravelMode.WALK, 9L), Year.of(life).getFirst().minutes());
        assertEquals(21, VisitedPlace.of(life, Map.of(), _ -> "").getFirst().minutes());
    }

    @Test
    void aNightBelongsToTheTownWithMostOfItsHours() {
        Life life = from("2019-05-06T10:00:00Z")
                .stay(COPENHAGEN, "2019-05-06T23:00:00Z")
                .go(TravelMode.CAR, "2019-05-07T00:30:00Z", 165_000)
                .stay(ODENSE, "2019-05-07T12:00:00Z")
                .life();
        assertEquals(LocalDate.parse("2019-05-07"), life.nights().getLast().date());
        assertEquals(ODENSE[0], life.nights().getLast().stay().lon());
    }

    /** Weeks in an office in Copenhagen, and one in Lisbon by way of Frankfurt. */
    private Life workAndHoliday() {
        from("2019-03-01T17:00:00Z");
        for (LocalDate day = LocalDate.parse("2019-03-02"); day.isBefore(LocalDate.parse("2019-06-01")); ) {
            if (day.equals(LocalDate.parse("2019-04-15"))) {
                stay(COPENHAGEN, day + "T06:00:00Z").go(TravelMode.PLANE, day + "T08:00:00Z", 680_000);
                stay(FRANKFURT_AIRPORT, day + "T10:00:00Z").go(TravelMode.PLANE, day + "T13:00:00Z", 1_880_000);
                stay(LISBON, "2019-04-22T09:00:00Z").go(TravelMode.PLANE, "2019-04-22T13:00:00Z", 2_480_000);
                day = LocalDate.parse("2019-04-23");
            }
            stay(COPENHAGEN, day + "T06:00:00Z").go(TravelMode.TRAIN, day + "T06:30:00Z", 6_000);
            stay(OFFICE, day + "T15:00:00Z").go(TravelMode.TRAIN, day + "T15:30:00Z", 6_000);
            day = day.plusDays(1);
        }
        return stay(COPENHAGEN, "2019-06-01T06:00:00Z").life();
    }

    @Test
    void homeIsWhereOneSpendsMostTimeAndWorkWhereOneSpendsMostOfTheRest() {
        List<Home> homes = workAndHoliday().homes();
        assertEquals(
                List.of(Role.HOME, Role.WORK), homes.stream().map(Home::role).toList());
        assertEquals(COPENHAGEN[0], homes.getFirst().lon());
        assertEquals(OFFICE[0], homes.getLast().lon());
    }

    /** Elsewhere trips were a day off (reitti#506, #665). */
    @Test
    void aTripIsTheNightsAwayFromHome() {
        List<Trip> trips = workAndHoliday().trips();
        assertEquals(1, trips.size());
        assertEquals(7, trips.getFirst().nights());
        assertEquals(at("2019-04-15T06:00:00Z"), trips.getFirst().start());
        assertEquals(at("2019-04-22T13:00:00Z"), trips.getFirst().end());
        assertEquals("Lisbon", trips.getFirst().stops().getFirst().locality().town());
    }

    @Test
    void aNightInAPlaneBelongsToNoTownAndStillToTheTrip() {
        Life life = from("2019-03-01T08:00:00Z")
                .stay(COPENHAGEN, "2019-05-06T16:00:00Z")
                .go(TravelMode.PLANE, "2019-05-06T22:00:00Z", 680_000)
                .stay(FRANKFURT_AIRPORT, "2019-05-07T01:30:00Z")
                .go(TravelMode.PLANE, "2019-05-07T13:00:00Z", 9_360_000)
                .stay(TOKYO, "2019-05-10T01:00:00Z")
                .go(TravelMode.PLANE, "2019-05-10T13:00:00Z", 8_700_000)
                .stay(COPENHAGEN, "2019-07-09T10:00:00Z")
                .life();
        Trip trip = life.trips().getFirst();
        assertEquals(4, trip.nights());
        assertEquals(
                List.of("Tokyo"),
                trip.stops().stream().map(stop -> stop.locality().town()).toList());
    }

    @Test
    void aMonthWithALoveIsATripAndNoNewHome() {
        Life life = from("2020-05-01T08:00:00Z")
                .stay(COPENHAGEN, "2020-07-31T06:00:00Z")
                .go(TravelMode.PLANE, "2020-07-31T10:00:00Z", 2_480_000)
                .stay(LISBON, "2020-08-29T10:00:00Z")
                .go(TravelMode.PLANE, "2020-08-29T14:00:00Z", 2_480_000)
                .stay(ODENSE, "2020-12-01T08:00:00Z")
                .life();
        assertEquals(
                List.of(COPENHAGEN[0], ODENSE[0]),
                life.homes().stream().map(Home::lon).toList());
        assertEquals(List.of(29), life.trips().stream().map(Trip::nights).toList());
    }

    @Test
    void aTripEndsWhereNothingIsKnownForLong() {
        Life life = from("2005-05-01T08:00:00Z")
                .stay(ODENSE, "2005-05-01T10:00:00Z")
                .from("2012-07-01T18:00:00Z")
                .stay(LISBON, "2012-07-03T10:00:00Z")
                .from("2021-03-06T15:00:00Z")
                .stay(TOKYO, "2021-03-08T04:00:00Z")
                .from("2026-07-20T10:00:00Z")
                .stay(COPENHAGEN, "2026-07-27T10:00:00Z")
                .life();
        assertEquals(List.of(), life.trips(), "No home is known for those years.");
        life = Life.of(
                stays, moves, life.localities(), List.of(new SetHome(DateRange.ALWAYS, COPENHAGEN[0], COPENHAGEN[1])));
        assertEquals(
                List.of("Lisbon 2", "Tokyo 2"),
                life.trips().stream()
                        .map(trip -> trip.stops().getFirst().locality().town() + " " + trip.nights())
                        .toList());
        assertEquals(at("2012-07-01T18:00:00Z"), life.trips().getFirst().start());
        assertEquals(at("2012-07-03T10:00:00Z"), life.trips().getFirst().end());
    }

    @Test
    void daysOutWithoutAKnownNightBelongToOneTrip() {
        from("2019-03-01T08:00:00Z").stay(COPENHAGEN, "2019-05-06T08:00:00Z");
        from("2019-05-06T12:00:00Z").stay(LISBON, "2019-05-07T09:00:00Z");
        for (int day = 8; day < 13; day++) {
            from("2019-05-%02dT10:00:00Z".formatted(day)).stay(LISBON, "2019-05-%02dT17:00:00Z".formatted(day));
        }
        from("2019-05-13T10:00:00Z").stay(LISBON, "2019-05-14T09:00:00Z");
        Life life = from("2019-05-14T14:00:00Z")
                .stay(COPENHAGEN, "2019-07-09T10:00:00Z")
                .life();
        assertEquals(List.of(8), life.trips().stream().map(Trip::nights).toList());
    }

    @Test
    void aTripBeginsOnTheDateThatOneHadThere() {
        Life life = from("2019-05-06T00:00:00Z")
                .stay(TOKYO, "2019-05-07T21:00:00Z")
                .go(TravelMode.PLANE, "2019-05-08T09:00:00Z", 8_700_000)
                .stay(COPENHAGEN, "2019-05-09T10:00:00Z")
                .life();
        assertEquals(LocalDate.parse("2019-05-08"), life.dateOf(at("2019-05-07T21:00:00Z")));
    }

    @Test
    void whereOneOnlyChangesPlanesOneWasNotInTheCountry() {
        Year year = Year.of(workAndHoliday()).getFirst();
        assertEquals(List.of("Denmark", "Portugal"), year.countries());
        assertEquals(7, year.nightsAway());
        assertEquals(5_040_000, year.metres().get(TravelMode.PLANE));
    }

    @Test
    void yearsOfWhichNothingIsKnownHaveNoDays() {
        Life life = from("1990-05-06T08:00:00Z")
                .stay(COPENHAGEN, "1990-05-06T19:00:00Z")
                .from("2090-05-06T08:00:00Z")
                .stay(COPENHAGEN, "2090-05-06T19:00:00Z")
                .life();
        assertEquals(2, life.days().size());
        assertEquals(24, hours(life.days().getFirst()));
    }

    @Test
    void anEmptyLifeHasNoDays() {
        assertEquals(List.of(), life().days());
        assertEquals(List.of(), Year.of(life()));
    }

    private static String town(Overview overview, String date) {
        int day = (int) (LocalDate.parse(date).toEpochDay() - overview.first().toEpochDay());
        int town = overview.nights()[day];
        return town == Overview.UNKNOWN ? "" : overview.towns().get(town).name().town();
    }

    @Test
    void aDayBelongsToTheTownInWhichOneSleepsAfterIt() {
        Overview overview = Overview.of(workAndHoliday());
        assertEquals("Copenhagen", town(overview, "2019-04-14"));
        assertEquals("Lisbon", town(overview, "2019-04-15"));
        assertEquals("Lisbon", town(overview, "2019-04-21"));
        assertEquals("Copenhagen", town(overview, "2019-04-22"));
        assertEquals("Copenhagen", town(overview, "2019-06-01"), "the last day has no night yet");
    }

    @Test
    void aNightInAPlaneBelongsToTheTownThatOneComesTo() {
        Overview overview = Overview.of(from("2019-05-06T08:00:00Z")
                .stay(COPENHAGEN, "2019-05-07T18:00:00Z")
                .go(TravelMode.PLANE, "2019-05-08T04:00:00Z", 8_700_000)
                .stay(TOKYO, "2019-05-10T10:00:00Z")
                .life());
        assertEquals("Copenhagen", town(overview, "2019-05-06"));
        assertEquals("Tokyo", town(overview, "2019-05-07"));
        assertEquals("{1}", overview.transit().toString());
        assertEquals(3_480_000, overview.metres()[1], "four of ten hours are before midnight");
        assertEquals(5_220_000, overview.metres()[2]);
    }

    @Test
    void daysOfWhichNothingIsKnownStayOpen() {
        Overview overview = Overview.of(from("2019-05-06T08:00:00Z")
                .stay(COPENHAGEN, "2019-05-08T18:00:00Z")
                .from("2019-06-06T08:00:00Z")
                .stay(COPENHAGEN, "2019-06-08T18:00:00Z")
                .life());
        assertEquals("", town(overview, "2019-05-20"));
        assertEquals("Copenhagen", town(overview, "2019-06-06"));
    }

    @Test
    void aWalkAloneMakesADayInItsOwnTimeZone() {
        Life life = from("2019-05-06T22:00:00Z")
                .walk(TOKYO, TOKYO, "2019-05-06T23:00:00Z", 5_000)
                .life();
        LocalDay day = life.days().getFirst();
        assertEquals(
                List.of(LocalDate.parse("2019-05-07")),
                life.days().stream().map(LocalDay::date).toList());
        assertEquals(
                List.of(
                        new Gap(day.start(), at("2019-05-06T22:00:00Z")),
                        new Gap(at("2019-05-06T23:00:00Z"), day.end())),
                day.gaps());
        assertEquals(List.of("Japan"), Year.of(life).getFirst().countries());
        assertEquals(
                List.of(new BestDay(BestDay.Kind.WALKED, day.date(), "Tokyo", 5_000)),
                BestDay.of(life).get(2019));
        Overview overview = Overview.of(life);
        assertEquals("Tokyo", town(overview, "2019-05-07"));
        assertEquals("{0}", overview.lastSeen().toString());
        assertEquals(List.of(), life.nights());
    }

    @Test
    void aDayEndsAtMidnightThoughTheNextRecordingIsDaysLater() {
        Life life = from("2019-05-06T07:00:00Z")
                .stay(COPENHAGEN, "2019-05-06T08:00:00Z")
                .from("2019-05-09T10:00:00Z")
                .stay(COPENHAGEN, "2019-05-09T11:00:00Z")
                .life();
        assertEquals(
                List.of(24.0, 24.0), life.days().stream().map(LifeTest::hours).toList());
    }

    @Test
    void thereIsNoHomeWithoutANight() {
        from("2019-05-06T07:00:00Z").stay(OFFICE, "2019-05-06T20:00:00Z");
        assertEquals(List.of(), life().homes());
        stay(COPENHAGEN, "2019-05-07T04:00:00Z");
        assertEquals(
                List.of(COPENHAGEN[0]), life().homes().stream().map(Home::lon).toList());
    }

    @Test
    void aJourneyReachesNoPlaceBeyondAGap() {
        from("2019-05-06T07:00:00Z").stay(COPENHAGEN, "2019-05-06T08:00:00Z");
        walk(COPENHAGEN, OFFICE, "2019-05-06T09:00:00Z", 6_000);
        from("2019-05-06T20:00:00Z").stay(ODENSE, "2019-05-06T21:00:00Z");
        assertEquals(
                List.of(new Journey(moves, Optional.of(stays.getFirst()), Optional.empty())), Journey.of(stays, moves));
    }

    @Test
    void unnamedPlacesAreToldApartByDistrictAndNumber() {
        from("2025-12-06T07:00:00Z").stay(new int[] {134_300_000, 524_800_000}, "2025-12-06T08:00:00Z");
        stay(new int[] {134_030_000, 524_990_000}, "2025-12-06T09:00:00Z");
        stay(new int[] {134_330_000, 524_780_000}, "2025-12-06T10:00:00Z");
        stay(ODENSE, "2025-12-06T11:00:00Z");
        assertEquals(
                List.of("Place in Neukölln", "Place in Kreuzberg", "Place 2 in Neukölln", "Place in Odense"),
                VisitedPlace.of(life(), Map.of(), _ -> "").stream()
                        .map(VisitedPlace::name)
                        .toList());
    }

    @Test
    void theBestDayIsTheOneFarthestFromHome() {
        BestDay farthest = BestDay.of(workAndHoliday()).get(2019).getFirst();
        assertEquals(BestDay.Kind.FARTHEST, farthest.kind());
        assertEquals(LocalDate.parse("2019-04-15"), farthest.date());
        assertEquals("Lisbon", farthest.town());
        assertEquals(2_480, farthest.value() / 1000, 25);
    }
}
