package datapunk.lake.sample.everyday;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.sample.SampleLife;
import datapunk.lake.sample.everyday.files.Thing;
import datapunk.lake.sample.everyday.files.Thing.Appointment;
import datapunk.lake.sample.everyday.files.Thing.Mail;
import datapunk.lake.sample.everyday.files.Thing.Markup;
import datapunk.lake.sample.everyday.files.Thing.Paper;
import datapunk.lake.sample.everyday.files.Thing.Payment;
import datapunk.lake.sample.life.Episode;
import datapunk.lake.sample.life.Episode.Stay;
import datapunk.lake.sample.life.SamplePeriod;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The demo's records agree with its life, whenever it ends: in a flight, on a trip, on a leap day or years from now. */
class DemoLifeTest {
    private final TreeMap<Long, Episode> life = new TreeMap<>();
    private List<Thing> things;

    @ParameterizedTest
    @ValueSource(
            strings = {"2027-05-09T09:30:00Z", "2027-08-05T22:30:00Z", "2028-02-29T12:00:00Z", "2031-08-11T06:00:00Z"})
    void theRecordsAgreeWithTheLife(Instant end) throws IOException {
        var period = new SamplePeriod(SamplePeriod.until(end).findStartOfLastMonths(18), end);
        var everyday = new Everyday(period);
        SampleLife.tellDemo(new SamplePeriod(period.firstDay(), end.plus(Duration.ofDays(300))), (episode, _, _) -> {
            everyday.add(episode);
            life.put(episode.start(), episode);
        });
        things = everyday.endDemo();
        long last = -1;
        for (Episode episode : life.values()) {
            assertTrue(last < 0 || episode.start() == last, episode::toString);
            last = episode.end();
        }
        checkFuture(period);
        checkPurchases();
        long checkUps = life.headMap(period.endSecond()).values().stream()
                .filter(episode ->
                        episode instanceof Stay stay && stay.address().name().equals("Dentist"))
                .count();
        assertEquals(3, checkUps);
    }

    private void checkFuture(SamplePeriod period) {
        List<Thing> future = things.stream()
                .filter(thing -> thing.second() >= period.endSecond())
                .toList();
        assertTrue(future.stream().allMatch(thing -> thing instanceof Appointment || thing instanceof Thing.WholeDays));
        List<String> titles = future.stream()
                .flatMap(thing -> thing instanceof Appointment ahead ? Stream.of(ahead.title()) : Stream.empty())
                .toList();
        assertTrue(titles.contains("Dentist"), titles::toString);
        assertTrue(titles.stream().anyMatch(title -> title.matches("(Flight|Train) to .*")), titles::toString);
    }

    private void checkPurchases() {
        Map<Long, Mail> mails =
                select(Mail.class).collect(Collectors.toMap(Mail::second, mail -> mail, (first, _) -> first));
        assertTrue(select(Markup.class).allMatch(markup -> mails.containsKey(markup.second())));
        List<Payment> hotels = select(Payment.class)
                .filter(payment -> payment.counterparty().matches("(Hotel|Chalet) .*"))
                .toList();
        assertFalse(hotels.isEmpty());
        for (Payment payment : hotels) {
            Stay stay = (Stay) life.floorEntry(payment.second()).getValue();
            assertEquals(stay.address().name(), payment.counterparty());
            String reference = payment.purpose().replace("Booking ", "");
            assertTrue(select(Paper.class)
                    .anyMatch(paper ->
                            paper.text().contains(reference) && paper.text().endsWith("EUR " + payment.euros())));
        }
    }

    private <T extends Thing> Stream<T> select(Class<T> kind) {
        return things.stream().filter(kind::isInstance).map(kind::cast);
    }
}
