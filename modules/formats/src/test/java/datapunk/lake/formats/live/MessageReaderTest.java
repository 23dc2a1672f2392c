package datapunk.lake.formats.live;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.MeasurementRecord;
import datapunk.lake.model.PositionRecord;
import datapunk.lake.model.RecordFlags;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.Message;
import datapunk.lake.model.live.MessageSettings;
import datapunk.lake.model.live.SpeedUnit;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What messages become, above all the odd ones. {@code ReceiversIT} has the usual one of each app. */
class MessageReaderTest {
    private static final long NOON = 1_717_243_200_000L;

    /** Made by libsodium with the secret "blue heron". */
    private static final String BOXED =
            "{'_type':'encrypted','data':'AAECAwQFBgcICQoLDA0ODxAREhMUFRYXdl+z7nJtl5XByyOS5iSYWQa1AaECK3O/H4cUf+ecqBp3JnSk5sJpwxXOsX52s1dx5v9thTGxtiAmLo7bfJQh7GALowsvvVGvkGsFOtfmomGoO2SaVgoYGA2IUMm12ckq4eXUhQg='}";

    private static final String FEATURE =
            "{'geometry':{'coordinates':[2,1]},'properties':{'timestamp':'2024-06-01T05:00:00-0700'}}";
    private static final String GPX =
            "<gpx><trk><trkseg><trkpt lat='1' lon='2'><time>2024-06-01T12:00:00Z</time></trkpt><trkpt lat='x' lon='2'/></trkseg></trk></gpx>";
    private static final String WEBHOOK =
            "{'id':1717000001,'device_id':'cat','air':{'temp':21.5},'fixes':[{'at':'2024-06-01T12:00:00Z','pos':{'coordinates':[2,1]}},{'at':1717243260,'pos':{'coordinates':[4,3]}},{'pos':{'coordinates':[6,5]}}]}";

    /** A body, and what its elements give. {@code @} is a time. */
    private static final String CASES = """
            {'_type':'location','tst':@,'lat':1,'lon':2,'batt':5} | 0 fix, 0 battery
            {'_type':'transition','tst':@,'event':'enter','desc':'Home','lat':1,'lon':2} | 0 app_use
            {'_type':'waypoints','waypoints':[{'tst':@,'lat':1,'lon':2},{'lat':1,'lon':2}]} | 0 place, 1 time-missing
            [{'_type':'lwt','tst':@},{'_type':'status'},{'_type':'card','name':'A'}] | 0 device_state, 1 device_state, 2 contact
            [{'_type':'beacon','tst':@},{'_type':'cmd'},{'_type':'new'}] | 0 app_use, 1 device_state, 2 device_state
            [{'_type':'steps','tst':@,'steps':9},{'_type':'steps','tst':@,'steps':-1}] | 0 steps, 1 value-missing
            BOXED | 0 encrypted-key-needed
            {'locations':[FEATURE,7],'current':FEATURE} | 0 fix, 1 time-missing, 2 fix
            {'locations':[FEATURE,{'geome | 0 fix, 1 cut-off
            {'locations':[FEATURE, | 0 fix, 1 message-damaged
            {'ti~{'time':@,'lat':1,'lon':2}~~{'time':@,'lat':91,'lon':2}~ | 0 json-malformed, 1 fix, 2 latitude-out-of-range
            [{'time':@,'kind':'steps','value':7,'end':@},{'time':@,'kind':'measure','name':'CO2','value':1}] | 0 steps, 1 measure
            [{'time':@,'kind':'weight','value':1,'unit':'lb'},{'time':@,'kind':'wieght'}] | 0 unit-unknown, 1 kind-unknown
            [{'kind':'weight','value':1},{'time':@,'lat':1,'lon':2,'speed':'fast'}] | 0 time-missing, 1 value-not-a-number
            id=7&batt=50&charge=true | 0 device_state, 0 battery
            id=7&location=1,2&timestamp=2024-06-01T14:00:00+02:00&batt=%BATT | 0 fix
            lat=1&lon=2&timestamp=%TIMESTAMP | 0 time-invalid
            dev=7&gprmc=$GPRMC,120000,A,5540.56600,N,1234.09800,E,10.000000,90.000000,010624,,*23&batt=0 | 0 fix
            {'position':{'valid':false,'latitude':0,'longitude':0,'attributes':{'sat':0}},'device':{'name':'a'}} | 0 device_state
            {'location':[{'timestamp':@,'coords':{'latitude':1,'longitude':2},'battery':{'level':-1}},{}]} | 0 fix, 1 latitude-missing
            {'points':[[1,2,@,'',null],[1]]} | 0 fix, 1 longitude-missing
            {'type':'update_location','data':{'location_name':'home'}} | 0 device_state
            GPX | 0 fix, 1 latitude-invalid
            --b~Content-Disposition: form-data; name='f'; filename='a.gpx'~~GPX~--b--~ | 0 fix, 1 latitude-invalid
            --b~Content-Disposition: form-data; name='lat'~~1~--b~Content-Disposition: form-data; name='lon'~~2~--b--~ | 0 fix
            --b~Content-Disposition: form-data; name='lat'~~1 | 0 protocol-unknown
            <html></html> | 0 protocol-unknown
            hello | 0 protocol-unknown
            WEBHOOK | 0 protocol-unknown
            """;

    private record Read(CollectingSink sink, Understood understood, Set<String> senders) {
        List<Map.Entry<Long, String>> found() {
            return Stream.concat(
                            sink.records.stream()
                                    .map(record -> Map.entry(
                                            record.position(),
                                            switch (record) {
                                                case PositionRecord _ -> "fix";
                                                case MeasurementRecord m ->
                                                    m.kind().code();
                                                case ItemRecord i -> i.kind().code();
                                            })),
                            sink.rejects.stream().map(reject -> Map.entry(reject.position(), reject.reason())))
                    .sorted(Map.Entry.comparingByKey())
                    .toList();
        }

        String told() {
            return found().stream()
                    .map(each -> each.getKey() + " " + each.getValue())
                    .collect(Collectors.joining(", "));
        }

        PositionRecord fix() {
            return sink.positions().getFirst();
        }
    }

    static List<String[]> cases() {
        return CASES.lines().map(line -> line.split(" \\| ", 2)).toList();
    }

    private static String filled(String body) {
        return body.replace("FEATURE", FEATURE)
                .replace("GPX", GPX)
                .replace("WEBHOOK", WEBHOOK)
                .replace("BOXED", BOXED)
                .replace("@", "1717243200")
                .replace("~", "\r\n")
                .replace('\'', '"');
    }

    private static Read read(String body, MessageSettings settings, String topic) {
        var sink = new CollectingSink();
        Set<String> senders = new HashSet<>();
        var message = new Message(
                filled(body).getBytes(StandardCharsets.ISO_8859_1), "", Map.of(), topic, App.OTHER, NOON + 5);
        return new Read(
                sink,
                new MessageReader().read(message, settings, sender -> {
                    senders.add(sender);
                    return sink;
                }),
                senders);
    }

    private static Read read(String body) {
        return read(body, MessageSettings.of(App.OTHER), "");
    }

    private static MessageSettings secret(String secret) {
        return new MessageSettings(App.OTHER, Optional.empty(), secret, Map.of());
    }

    private static MessageSettings mappedLike(String example) {
        return new MessageSettings(App.WEBHOOK, Optional.empty(), "", new WebhookExample(filled(example)).suggestion());
    }

    @ParameterizedTest
    @MethodSource("cases")
    void eachElementIsKeptOrRejectedUnderItsIndex(String body, String expected) {
        assertEquals(expected, read(body).told());
    }

    @Test
    void noDamageMakesTheReaderThrowOrPassOverAnElement() {
        var random = new Random(14);
        List<String> pieces = List.of(
                "",
                "null",
                "[]",
                "{}",
                "'",
                "-",
                "1e999",
                "99999999999999999999",
                "\0",
                "\u00ff",
                "%",
                "&",
                "~",
                ",",
                "\\ud800",
                "/");
        for (String[] known : cases()) {
            for (int i = 0; i < 200; i++) {
                List<String> words = new ArrayList<>(List.of(filled(known[0]).split("\\b", -1)));
                for (int changes = 1 + random.nextInt(2); changes > 0; changes--) {
                    List<String> from = random.nextBoolean() ? pieces : words;
                    words.set(random.nextInt(words.size()), from.get(random.nextInt(from.size())));
                }
                String body = String.join("", words);
                Read read = assertDoesNotThrow(
                        () -> read(body, random.nextInt(8) == 0 ? mappedLike(body) : secret("blue heron"), ""), body);
                assertEquals(
                        LongStream.range(0, read.understood.elements()).boxed().toList(),
                        read.found().stream().map(Map.Entry::getKey).distinct().toList(),
                        body);
                assertFalse(read.sink.rejects.toString().contains("\0"), body);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'_type':'location','tst':@,'lat':1,'lon':2,'created_at':#,'_id':'#'}
            {'locations':[{'geometry':{'coordinates':[2,1]},'properties':{'timestamp':@,'locations_in_payload':#}}]}
            lat=1&lon=2&timestamp=@&starttimestamp=#&filename=#&dist=#&desc=
            {'position':{'id':#,'serverTime':#,'fixTime':@,'latitude':1,'longitude':2,'valid':true},'device':{'uniqueId':'a'}}
            """)
    void aMessageThatIsSentAgainStatesTheSame(String body) {
        assertEquals(
                read(body.replace('#', '1')).fix(), read(body.replace('#', '2')).fix());
        assertNull(read(body.replace('#', '1')).fix().attributes());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            GPSLOGGER | -    | 10       | {'_type':'location','tst':@,'lat':1,'lon':2,'vel':36}
            GPSLOGGER | m/s  | 36       | {'_type':'location','tst':@,'lat':1,'lon':2,'vel':36}
            COLOTA    | -    | 36       | {'_type':'location','tst':@,'lat':1,'lon':2,'vel':36}
            OTHER     | -    | 18.52    | id=1&lat=1&lon=2&speed=36
            OSMAND    | -    | 36       | id=1&lat=1&lon=2&speed=36
            OTHER     | mph  | 16.09344 | id=1&lat=1&lon=2&speed=36
            GPSLOGGER | kn   | 10       | lat=1&lon=2&spd_kph=36
            OTHER     | -    | NaN      | lat=1&lon=2&speed=-1
            """)
    void speedHasTheUnitOfTheDeviceOrElseOfItsApp(App app, String unit, double expected, String body) {
        assertEquals(
                expected,
                read(body, new MessageSettings(app, SpeedUnit.of(unit), "", Map.of()), "")
                        .fix()
                        .measurements()
                        .speed(),
                1e-9);
    }

    @Test
    void aPointWithoutATimeHasThatOfItsArrivalAndSaysSo() {
        PositionRecord fix = read("latitude=1&longitude=2&activity=walking").fix();
        assertEquals(NOON + 5, fix.time());
        assertEquals(RecordFlags.TIME_COMPUTED, fix.flags());
        assertEquals(filled("{'activity':'walking'}"), fix.attributes());
        assertEquals(
                NOON, read("lat=1&lon=2&time=2024-06-01T14:00:00+02:00").fix().time());
    }

    @Test
    void theTopicOfThePublicationNamesTheSenderWhateverTheBodySays() {
        assertEquals(
                Set.of("", "anna/phone"),
                read("{'_type':'lwt','topic':'owntracks/ben/x'}", secret(""), "owntracks/Anna/phone/event").senders);
    }

    @Test
    void theSettingsOfAnAppAreCountedButNotKept() {
        Read read = read("{'_type':'configuration','username':'anna'}");
        assertEquals("0 device_state", read.told());
        assertFalse(read.sink.records.toString().contains("anna"));
    }

    @Test
    void boxesOfLibsodiumOpenOnlyWithTheirSecret() {
        assertEquals(
                55_676_100_000L, read(BOXED, secret("blue heron"), "").fix().latE9());
        assertEquals(
                "0 encrypted-key-wrong", read(BOXED, secret("grey heron"), "").told());
        assertEquals(
                "0 encrypted-key-wrong",
                read(BOXED.replace("m12c", "m13c"), secret("blue heron"), "").told());
        String homeAssistant =
                "{'type':'update_location','encrypted':true,'encrypted_data':'AAECAwQFBgcICQoLDA0ODxAREhMUFRYXxVaUWJv59G/GmtHxMjX+2bA8+SYrqo3RbVhu07zWNhPvNAOTp1hbs508UpHPd8Yg+AjqcU5lpSqihhw='}";
        assertEquals(
                12_568_300_000L,
                read(homeAssistant, secret("ab".repeat(32)), "").fix().lonE9());
    }

    @Test
    void aSuggestedMappingReadsEveryItemOfAList() {
        MessageSettings settings = mappedLike(WEBHOOK);
        assertEquals(
                Map.of(
                        "records",
                        "/fixes",
                        "time",
                        "/fixes/0/at",
                        "lon",
                        "/fixes/0/pos/coordinates/0",
                        "lat",
                        "/fixes/0/pos/coordinates/1",
                        "device",
                        "/device_id",
                        "temperature",
                        "/air/temp"),
                settings.mapping());
        Read read = read(WEBHOOK, settings, "");
        assertEquals("0 fix, 0 temperature, 1 fix, 1 temperature, 2 time-missing", read.told());
        assertEquals(3_000_000_000L, read.sink.positions().getLast().latE9());
        assertEquals("0 weight", read("Weight=70", mappedLike("Weight=1"), "").told());
    }

    @Test
    void theRestOfAnEndlessListIsOneReject() {
        assertEquals(
                "too-many-records",
                read("[" + "1,".repeat(300_000) + "1]").sink.rejects.getLast().reason());
    }

    @Test
    void whatABatchSaysOnceCannotFillTheMemory() {
        Read read = read("{'note':'" + "x".repeat(4000) + "','location':[" + "{'lat':1,'lon':2},".repeat(2200)
                + "{'lat':1,'lon':2}]}");
        assertEquals(Set.of("record-too-large attributes"), Set.copyOf(read.sink.reasons()));
    }
}
