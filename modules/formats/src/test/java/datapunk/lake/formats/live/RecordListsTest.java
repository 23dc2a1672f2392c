package datapunk.lake.formats.live;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.MeasurementRecord;
import datapunk.lake.model.PositionRecord;
import datapunk.lake.model.SourceRecord;
import datapunk.lake.model.Span;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.Message;
import datapunk.lake.model.live.MessageSettings;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordListsTest {
    private static final String STEPS =
            "{'count':5,'start_time':'2024-06-01T10:00:00Z','end_time':'2024-06-01T10:01:00Z'}";

    /** Returns the records, followed by the reason of the first rejection. */
    private static List<String> read(App app, String grouping, String body) {
        FoundRecords found = find(app, grouping, body);
        return Stream.concat(found.records().stream().map(RecordListsTest::describe), found.firstReason().stream())
                .toList();
    }

    private static FoundRecords find(App app, String grouping, String body) {
        var found = new FoundRecords();
        var message = new Message(
                body.replace('\'', '"').getBytes(StandardCharsets.UTF_8),
                "",
                Map.of(Message.GROUPING, grouping),
                "",
                App.OTHER,
                0);
        new MessageReader().read(message, MessageSettings.of(app), _ -> found);
        return found;
    }

    private static String describe(SourceRecord record) {
        return switch (record) {
            case MeasurementRecord m -> m.kind().code() + " " + m.value() + describe(m.span());
            case ItemRecord i -> i.kind().code() + " " + i.texts().title() + describe(i.span());
            case PositionRecord _ -> "point";
        };
    }

    private static String describe(Span span) {
        long start = span.start().orElseThrow();
        return " " + Instant.ofEpochMilli(start).toString().substring(11, 16) + "+"
                + (span.end().orElse(start) - start) / 60_000;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            Default | step_count | count | 00:00:00 | 'qty':5 | steps 5.0 22:00+1440
            Minutes | step_count | count | 00:00:00 | 'qty':5 | steps 5.0 22:00+1
            Default | step_count | count | 3:00:00\u202fPM | 'qty':5 | steps 5.0 13:00+60
            Default | step_count | count | 12:01:07 am | 'qty':5 | steps 5.0 22:01+0
            Weeks | step_count | count | 00:00:00 | 'qty':5 | interval-too-long
            Default | step_count | count | soon | 'qty':5 | time-invalid
            Default | step_count | count | 12:00:00 | 'qty':-5 | value-negative
            Default | weight_body_mass | lb | 12:00:00 | 'qty':150 | weight 68.0389 10:00+0
            Default | weight_body_mass | sack | 12:00:00 | 'qty':2 | unit-unknown
            Default | heart_rate | bpm | 12:00:00 | 'Min':50,'Avg':60 | heart_rate 60.0 10:00+0
            Default | blood_pressure | mmHg | 12:00:00 | 'systolic':120 | value-missing
            Default | new_metric | g | 12:00:00 | 'qty':1 | measure New metric 10:00+0
            Default | sleep_analysis | hr | 02:00:00 | 'value':'Kern','endDate':1717203600 | sleep Light sleep 00:00+60
            Default | sleep_analysis | hr | 02:00:00 | 'value':'Au lit' | kind-unknown
            """)
    void aMetricIsConvertedKeptOrRejected(
            String grouping, String name, String unit, String time, String values, String expected) {
        String body = "{'data':{'metrics':[{'name':'%s','units':'%s','data':[{'date':'2024-06-01 %s +0200',%s}]}]}}"
                .formatted(name, unit, time, values);
        assertEquals(List.of(expected), read(App.OTHER, grouping, body));
    }

    @Test
    void aWorkoutBringsItsHeartRateAndRoute() {
        assertEquals(
                List.of("measure Cough 10:00+0", "workout Run 10:00+30", "heart_rate 99.0 10:00+0", "point"),
                read(App.OTHER, "", """
                {'data':{'symptoms':[{'name':'Cough','start':NOON}],
                'workouts':[{'name':'Run','start':NOON,'end':'2024-06-01 12:30:00 +0200',
                'heartRateData':[{'date':NOON,'qty':99,'units':'count'}],
                'route':[{'latitude':1,'longitude':2,'timestamp':NOON}]}]}}
                """.replace("NOON", "'2024-06-01 12:00:00 +0200'")));
    }

    @Test
    void healthConnectNamesStagesAndSportsByNumber() {
        assertEquals(
                List.of(
                        "workout Running 10:00+60",
                        "measure Mood 10:00+60",
                        "sleep Sleep 10:00+60",
                        "sleep Deep sleep 10:00+60"),
                read(App.OTHER, "", """
                {'app_version':'1','exercise':[{'type':'56',HOUR}],'mood':[{HOUR}],
                'sleep':[{'session_end_time':'2024-06-01T11:00:00Z','duration_seconds':3600,'stages':[{'stage':'5',HOUR}]}]}
                """.replace(
                                "HOUR", "'start_time':'2024-06-01T10:00:00Z','end_time':'2024-06-01T11:00:00Z'")));
    }

    @ParameterizedTest
    @CsvSource({
        "heart_rate_variability, avg, ms, Heart rate variability",
        "skin_temperature, avg_delta_celsius, °C, Skin temperature"
    })
    void aMeanOfHealthConnectHasAValueAndAUnitAndKeepsItsId(String list, String field, String unit, String title) {
        String body = "{'app_version':'1','%s':[{'time':'2024-06-01T10:00:00Z','%s':1.5}]}".formatted(list, field);
        var item = (ItemRecord)
                find(App.HEALTH_CONNECT_WEBHOOK, "", body).records().getFirst();

        assertEquals("{\"%s\":1.5,\"unit\":\"%s\",\"value\":1.5}".formatted(field, unit), item.attributes());
        assertEquals(ItemRecord.key(title, item.span().end(), "{\"" + field + "\":1.5}"), item.key());
    }

    @Test
    void testDataAndTheTrackThatIsPlayingAreNotStored() {
        assertEquals(List.of(), read(App.OTHER, "", "{'app_version':'1','test':true,'steps':[" + STEPS + "]}"));
        assertEquals(List.of(), read(App.OTHER, "", "{'listen_type':'playing_now','payload':[{}]}"));
        assertEquals(List.of("value-missing"), read(App.OTHER, "", "{'listen_type':'single','payload':[{}]}"));
    }

    @Test
    @Tag("integrity")
    void aCutOrLargeMessageKeepsItsRecords() {
        String start = "{'app_version':'1','steps':[" + STEPS;
        assertEquals(List.of("steps 5.0 10:00+1", "cut-off"), read(App.HEALTH_CONNECT_WEBHOOK, "", start + ",{'cou"));
        assertEquals(
                List.of("steps 5.0 10:00+1", "measure Mood 10:00+1"),
                read(App.HEALTH_CONNECT_WEBHOOK, "", start + "]," + " ".repeat(5 << 20) + "'mood':[" + STEPS + "]}"));
    }
}
