package datapunk.lake.bus.store.correction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.model.contact.BirthDate;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.Correction.AddMove;
import datapunk.lake.model.correction.Correction.CarryDevice;
import datapunk.lake.model.correction.Correction.ChoosePlays;
import datapunk.lake.model.correction.Correction.ConfirmStay;
import datapunk.lake.model.correction.Correction.Delete;
import datapunk.lake.model.correction.Correction.DisableMode;
import datapunk.lake.model.correction.Correction.ExcludePoints;
import datapunk.lake.model.correction.Correction.HideStay;
import datapunk.lake.model.correction.Correction.MergeStays;
import datapunk.lake.model.correction.Correction.MoveStay;
import datapunk.lake.model.correction.Correction.NamePlace;
import datapunk.lake.model.correction.Correction.Point;
import datapunk.lake.model.correction.Correction.Position;
import datapunk.lake.model.correction.Correction.PreferPayload;
import datapunk.lake.model.correction.Correction.RetimeStay;
import datapunk.lake.model.correction.Correction.SetMode;
import datapunk.lake.model.correction.Correction.SetNote;
import datapunk.lake.model.correction.Correction.SplitStay;
import datapunk.lake.model.correction.DateRange;
import datapunk.lake.model.correction.NoteSubject;
import io.vertx.core.json.JsonObject;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Corrections as people send them. */
class CorrectionJsonTest {
    @Test
    void whatIsWrittenCanBeRead() {
        List<Correction> all = List.of(
                new NamePlace(124_921_000, -556_867_001, "Grandma", 300, "fast_food"),
                new MoveStay(1_557_100_800_000L, 1, 2),
                new RetimeStay(5, 4, 9, Optional.empty(), Optional.of(new Position(1, 2))),
                new MergeStays(5, 6),
                new SplitStay(7),
                new HideStay(8),
                new ConfirmStay(5, 9, -1_800_000_000, 900_000_000),
                new CarryDevice(5, 9, "google.records", "a1"),
                new SetMode(5, "bus", Optional.of(new Correction.Span(4, 9)), Optional.of("")),
                new Delete(5, 9),
                new Correction.SetHome(DateRange.ALWAYS, 1, 2),
                new Correction.DismissHome(DateRange.ALWAYS, 1, 2),
                new Correction.NameTrip(DateRange.ALWAYS, ""),
                new Correction.AddTrip(DateRange.ALWAYS, "Rome"),
                new Correction.MergeTrips(DateRange.ALWAYS),
                new Correction.DismissTrip(DateRange.ALWAYS),
                new DisableMode("ferry"),
                new Correction.FilePhotos("Coast", List.of("A".repeat(32)), false),
                new Correction.NameAlbum("a".repeat(32), "Otters", true),
                new Correction.DeleteAlbum("Coast"),
                new Correction.NameDocument(
                        new Correction.DocumentTarget("A".repeat(32) + ".2", Optional.of(new UUID(1, 2))), "Lease"),
                new Correction.DateDocument(
                        new Correction.DocumentTarget("A".repeat(32), Optional.empty()),
                        Optional.of(LocalDate.of(2020, 1, 2))),
                new Correction.LinkPerson("me", "whatsapp:Ida Brandt", false),
                new Correction.LinkPayment("A".repeat(32), Correction.PaymentLink.PLACE, true, "", OptionalLong.of(5)),
                new ChoosePlays(List.of("Ada"), true),
                new Correction.SetBirthday(BirthDate.parse("1988-02-29")),
                new Correction.SetSource("mail", Optional.of(true), Optional.of(30)),
                new Correction.RetimePhoto("A".repeat(32), LocalDateTime.of(1955, 1, 2, 3, 4)),
                new Correction.MovePhoto("A".repeat(32), 1, 2),
                new SetNote(new NoteSubject.Day(LocalDate.of(2020, 1, 2)), "Two\nlines"),
                new AddMove(
                        5, 9, "train", Optional.of(new Position(1, 2)), Optional.empty(), OptionalInt.of(7), "tram"),
                new ExcludePoints(List.of(new Point(9, 1, 2), new Point(5, -3, 4))),
                new PreferPayload("google.records", "newest-export", OptionalLong.of(5)));
        for (Correction correction : all) {
            String text = CorrectionJson.of(correction).encode();
            assertEquals(correction, CorrectionJson.read(new JsonObject(text)), text);
        }
        assertEquals(
                Stream.of(Correction.class.getPermittedSubclasses())
                        .mapToInt(kind -> kind.isSealed() ? kind.getPermittedSubclasses().length : 1)
                        .sum(),
                all.size());
    }

    @Test
    void aDetailMustBelongToItsMode() {
        var json =
                JsonObject.of("kind", "set-mode", "at", "2020-01-01T00:00:00Z", "mode", "car", "mode_detail", "tram");
        assertTrue(problem(json.encode()).contains("one of taxi, motorcycle for the mode car"));
    }

    @Test
    void aBirthdayIsAPastDateOrADayOrEmpty() {
        var json = JsonObject.of("kind", "set-birthday");
        for (String valid : List.of("--02-29", "")) {
            assertEquals(json.put("birthday", valid), CorrectionJson.of(CorrectionJson.read(json)));
        }
        for (Object invalid : List.of("1987-02-29", "--13-01", "3.2.1987", "1604-02-03", "2999-01-01", 1987)) {
            assertThrows(FaultException.class, () -> CorrectionJson.read(json.put("birthday", invalid)));
        }
    }

    @Test
    void aSourceIsEndedOrGivenAnInterval() {
        var json = JsonObject.of("kind", "set-source", "source", "google.fit");
        assertTrue(problem(json.encode()).contains("set-source needs ended or interval."));
        for (JsonObject valid :
                List.of(json.copy().put("ended", false), json.copy().put("interval", 0))) {
            assertEquals(valid, CorrectionJson.of(CorrectionJson.read(valid)));
        }
        for (Object invalid : List.of(-1, 3651, 1.5, "30")) {
            assertTrue(problem(json.copy().put("interval", invalid).encode()).contains("interval must be"));
        }
        assertTrue(problem(json.copy().put("ended", "yes").encode()).contains("ended must be"));
        assertTrue(
                problem(json.put("ended", true).put("source", "a\0").encode()).contains("source must be"));
    }

    @Test
    void aPaymentLinkHasOnlyTheFieldsOfItsType() {
        String id = "A".repeat(32);
        var json = JsonObject.of("kind", "link-payment", "payment", id, "link", "transfer");
        assertEquals(json, CorrectionJson.of(CorrectionJson.read(json)));
        assertTrue(problem(json.put("link", "refund").encode()).contains("other must be an ID"));
        assertEquals(json.put("other", id), CorrectionJson.of(CorrectionJson.read(json)));
        assertTrue(problem(json.put("link", "place").encode()).contains("other only for"));
        assertTrue(problem(json.put("link", "gift").encode()).contains("link must be"));
    }

    @Test
    void aLinkStoresCanonicalIds() {
        var json = JsonObject.of("kind", "link-person", "person", "Ida@Example.org", "other", "+49 (170) 12-34");
        assertEquals(new Correction.LinkPerson("ida@example.org", "+491701234", true), CorrectionJson.read(json));
        for (String other :
                List.of("Ida", "", "me", "ida@example.org", "sms:a\0", "sms:\ud800", "sms:" + "a".repeat(200))) {
            assertThrows(FaultException.class, () -> CorrectionJson.read(json.put("other", other)), other);
        }
    }

    private static String problem(String json) {
        var error = assertThrows(FaultException.class, () -> CorrectionJson.read(new JsonObject(json)));
        return error.fault().detail();
    }

    @Test
    void aMistakeIsExplained() {
        assertTrue(problem("{}").contains("kind must be"));
        assertTrue(problem("{\"kind\":\"set-mode\",\"at\":\"2020-01-01T00:00:00Z\",\"mode\":\"rocket\"}")
                .contains("walk"));
        assertTrue(problem("{\"kind\":\"hide-stay\",\"at\":\"yesterday\"}").contains("timestamp"));
        assertTrue(problem("{\"kind\":\"name-place\",\"lon\":200,\"lat\":1,\"name\":\"x\"}")
                .contains("lon"));
        assertTrue(problem(
                        "{\"kind\":\"merge-stays\",\"first\":\"2020-01-02T00:00:00Z\",\"last\":\"2020-01-01T00:00:00Z\"}")
                .contains("later"));
    }
}
