package datapunk.lake.formats.media;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.RecordingVisitor;
import datapunk.lake.formats.media.TestMedia.ExifBlock;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NameDateTest {
    private static ItemRecord read(String name, ExifBlock exif) {
        return RecordingVisitor.of(TestMedia.zipped("Trip/" + name, TestMedia.jpeg(exif.tiff())))
                .all()
                .only(ObservationKind.MEDIA);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Screenshot 2019-05-21 at 10.45.52.png           | 2019-05-21T10:45:52Z local
            Screen Shot 2019-05-21 at 1.45.52\u202fPM.png   | 2019-05-21T13:45:52Z local
            Screen Shot 2019-05-21 at 12.05.52 AM.png       | 2019-05-21T00:05:52Z local
            Bildschirmfoto 2019-05-21 um 10.45.52.png       | 2019-05-21T10:45:52Z local
            Captura de pantalla 2019-05-21 a las 9.45.52.png| 2019-05-21T09:45:52Z local
            Screenshot 2019-05-21 104552.png                | 2019-05-21T10:45:52Z local
            Screenshot_20190521-104552_Maps.jpg             | 2019-05-21T10:45:52Z local
            telegram_2020-01-30_09-57-18.jpg                | 2020-01-30T09:57:18Z local
            signal-2020-01-30-09-57-18-123.jpg              | 2020-01-30T09:57:18Z local
            2020-01-30 09.57.18.jpg                         | 2020-01-30T09:57:18Z local
            IMG20200130095718.jpg                           | 2020-01-30T09:57:18Z local
            20200130T095718.jpg                             | 2020-01-30T09:57:18Z local
            VID_20200130_095718123.mp4                      | 2020-01-30T09:57:18Z local
            PXL_20220724_210650210.NIGHT.mp4                | 2022-07-24T21:06:50Z UTC
            IMG-20190602-WA0001.jpg                         | 2019-06-02T00:00:00Z date
            1965-07-14 wedding.jpg                          | 1965-07-14T00:00:00Z date
            20190602_998877.jpg                             | 2019-06-02T00:00:00Z date
            IMG_4120.JPG                                    | none
            2019-02-30.jpg                                  | none
            21.05.2019.jpg                                  | none
            19650714.jpg                                    | none
            1020190602_4711_n.jpg                           | none
            2019060212.jpg                                  | none
            ab20190602cd.jpg                                | none
            """)
    void aNameGivesOnlyWhatItClearlySays(String name, String expected) {
        var times = new CaptureTime();
        NameDate.read(name, times);
        assertEquals(
                expected,
                times.best()
                        .map(time -> Instant.ofEpochMilli(time.clock())
                                + (time.isDateOnly() ? " date" : time.isUtc() ? " UTC" : " local"))
                        .orElse("none"));
    }

    @Test
    void theNameIsTheLastResortAndStillIdentifiesTheFile() {
        ItemRecord named = read("2020-01-30 09.57.18.jpg", new ExifBlock());
        assertEquals(Span.at(Instant.parse("2020-01-30T09:57:18Z").toEpochMilli()), named.span());
        assertTrue(named.attributes().contains("\"utcAssumed\":true,\"timeFrom\":\"name\""), named.attributes());
        assertNotEquals(
                named.id(), read("2020-01-30 09.57.19.jpg", new ExifBlock()).id());
        assertEquals(
                Span.at(Instant.parse("2016-05-14T15:00:00Z").toEpochMilli()),
                read("2020-01-30 09.57.18.jpg", new ExifBlock().image(0x132, "2016:05:14 15:00:00"))
                        .span());
    }
}
