package datapunk.lake.acceptance.isolation;

import static java.nio.charset.StandardCharsets.UTF_8;

import datapunk.lake.sample.PdfWriter;
import datapunk.lake.testkit.TestPhoto;
import datapunk.lake.testkit.TestXmp;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * The files of a member. All members have the same days, feeds, file names and message IDs, so that a query without its
 * account condition joins their rows. They differ in a word, in their towns, in their figures and in one year. The
 * items have that word as {@code mark}, so that it can be another one.
 */
final class Life {
    private static final Instant START = Instant.parse("2019-04-01T00:00:00Z");
    private static final Instant LEAVE = Instant.parse("2019-04-08T10:00:00Z");
    private static final Instant BACK = Instant.parse("2019-04-11T16:00:00Z");
    private static final Duration FLIGHT = Duration.ofHours(4);
    private static final int POINTS = 14 * 72;

    private static final String MAIL = """
            From a@example.org Tue Apr  2 09:00:00 2019
            From: {mark} Holm <holm@example.org>
            Message-ID: <first@example.org>
            Date: 2 Apr 2019 09:00:00 +0000
            Subject: Ramen with {mark}
            X-Gmail-Labels: Inbox,{mark}
            Content-Type: multipart/mixed; boundary=b

            --b
            Content-Type: text/plain

            The soup of {mark} is ready.
            --b
            Content-Type: text/plain
            Content-Disposition: attachment; filename={mark}.txt

            The recipe of {mark}
            --b--

            From a@example.org Wed Apr  3 09:00:00 2019
            From: Inn <inn@example.org>
            Message-ID: <second@example.org>
            In-Reply-To: <first@example.org>
            Date: 3 Apr 2019 09:00:00 +0000
            Subject: Re: Ramen with {mark}

            A table for {mark}.

            From a@example.org Thu Apr  4 09:00:00 2019
            From: Pen friend {mark} <pen@example.org>
            To: holm@example.org
            Date: 4 Apr 2019 09:00:00 +0000
            Subject: A letter

            From a@example.org Thu Apr  4 10:00:00 2019
            From: holm@example.org
            To: pen@example.org
            Date: 4 Apr 2019 10:00:00 +0000
            Subject: An answer

            From a@example.org Thu Apr  4 11:00:00 2019
            From: holm@example.org
            To: pen@example.org
            Date: 4 Apr 2019 11:00:00 +0000
            Subject: A postcard
            Content-Type: text/html

            <script type="application/ld+json">{"@type": "EventReservation", "reservationNumber": "R1",
            "reservationFor": {"name": "Concert of {mark}", "startDate": "2019-04-04T19:00:00Z"}}</script>

            """;
    private static final String CARD = """
            BEGIN:VCARD
            VERSION:3.0
            FN:{mark} Holm
            EMAIL:holm@example.org
            BDAY:{year}-05-05
            END:VCARD
            """;
    private static final String NEIGHBOUR = "BEGIN:VCARD\nVERSION:3.0\nFN:Zoe %d\nEND:VCARD\n";
    private static final String CALENDAR = """
            BEGIN:VCALENDAR
            BEGIN:VEVENT
            UID:1
            DTSTART:20190402T170000Z
            SUMMARY:Dinner with {mark}
            LOCATION:Kitchen of {mark}
            ATTENDEE:mailto:holm@example.org
            ATTENDEE;CN=Pen friend {mark}:mailto:pen@example.org
            END:VEVENT
            BEGIN:VEVENT
            UID:2
            DTSTART:{year}0505T120000Z
            SUMMARY:Birthday of {mark}
            END:VEVENT
            END:VCALENDAR
            """;
    private static final String HEALTH = """
            <HealthData locale='en_GB'>
            <Record type='HKQuantityTypeIdentifierStepCount' sourceName='Watch of {word}' unit='count'
             startDate='2019-04-02 10:00:00 +0000' endDate='2019-04-02 10:50:00 +0000' value='{steps}'/>
            <Record type='HKQuantityTypeIdentifierStepCount' sourceName='Watch of {word}' unit='count'
             startDate='{year}-05-05 10:00:00 +0000' endDate='{year}-05-05 10:10:00 +0000' value='100'/>
            <Record type='HKCategoryTypeIdentifierSleepAnalysis' sourceName='Watch of {word}'
             startDate='{year}-05-05 08:00:00 +0000' endDate='{year}-05-05 09:00:00 +0000'
             value='HKCategoryValueSleepAnalysisAsleepDeep'/>
            <Record type='HKQuantityTypeIdentifierBodyMass' sourceName='Watch of {word}' unit='kg'
             startDate='{year}-05-05 07:00:00 +0000' endDate='{year}-05-05 07:00:00 +0000' value='70'/>
            <Workout workoutActivityType='HKWorkoutActivityTypeRunning' sourceName='Watch of {word}'
             totalDistance='{steps}' totalDistanceUnit='m'
             startDate='2019-04-02 18:00:00 +0000' endDate='2019-04-02 18:30:00 +0000'/>
            </HealthData>
            """;
    private static final String STATEMENT = """
            Type,Product,Started Date,Completed Date,Description,Amount,Fee,Currency,State,Balance
            CARD_PAYMENT,Current,2019-04-02 12:31:00,2019-04-03 09:02:41,Bakery of {mark},-{steps}.50,0.00,EUR,COMPLETED,1.00
            """;
    private static final String VISIT = """
            {'timelineObjects':[{'placeVisit':{'location':{'latitudeE7':{latE7},'longitudeE7':{lonE7},'placeId':'p',
             'name':'House of {mark}'},
             'duration':{'startTimestamp':'2019-04-02T18:00:00Z','endTimestamp':'2019-04-02T23:00:00Z'}}}]}""";

    private final Account member;
    private final String year;
    private final Map<String, byte[]> files = new TreeMap<>();

    private Life(Account member, int year) {
        this.year = Integer.toString(year);
        this.member = member;
    }

    /** An archive with data of every kind, and one record that is rejected. */
    static byte[] archive(Account member) throws IOException {
        return archive(member, 2019);
    }

    /** The same with most of its records in another year. */
    static byte[] archive(Account member, int year) throws IOException {
        var life = new Life(member, year);
        member.put("latE7", Math.round(life.degrees("lat") * 1e7));
        member.put("lonE7", Math.round(life.degrees("lon") * 1e7));
        life.add("Takeout/{word}.csv", life.points());
        life.add("Takeout/Mail/All mail.mbox", MAIL);
        life.add(
                "Takeout/Contacts/all.vcf",
                CARD
                        + IntStream.range(0, member.number)
                                .mapToObj(NEIGHBOUR::formatted)
                                .collect(Collectors.joining()));
        life.add("WhatsApp Chat with Holm {mark}.txt", "20/04/2019, 09:15 - Holm: A walk with {mark}\n");
        life.add("StreamingHistory0.json", """
                [{"endTime": "2019-04-05 18:00", "artistName": "{mark}", "trackName": "Tune", "msPlayed": 90000}]""");
        life.add(
                "ViewingActivity.csv",
                "Profile Name,Start Time,Duration,Title\n{mark},2019-04-05 20:00:00,00:45:00,Dark\n");
        life.addWebActivity();
        life.add("account-statement.csv", STATEMENT);
        life.add("spending.csv", "Date,Description,Amount\n2019-04-02,Kiosk of {mark},-2.50\n");
        life.add("Takeout/Calendar/me.ics", CALENDAR);
        if (member.get("lastTopic").equals("tasks")) {
            life.add("tasks.ics", "BEGIN:VCALENDAR\nBEGIN:VTODO\nUID:3\nSUMMARY:Sweep\nEND:VTODO\nEND:VCALENDAR\n");
        }
        life.files.put("Takeout/Drive/ticket.pdf", PdfWriter.write(member.fill("The ticket of {mark}")));
        life.add("apple_health_export/export.xml", HEALTH);
        life.add("Takeout/Location History/Semantic Location History/2019/2019_APRIL.json", VISIT);
        life.add("Takeout/Google Photos/Album/metadata.json", "{'albumData':{'title':'Album of {mark}'}}");
        String taken = member.fill("{year}-05-05T12:00:00Z");
        try (InputStream clip = Life.class.getResourceAsStream("/photos/clip.mp4")) {
            byte[] video = Objects.requireNonNull(clip).readAllBytes();
            life.addMedia("clip.mp4", "2019-04-02T19:00:00Z", video);
            var motionPhoto = new ByteArrayOutputStream();
            motionPhoto.write(TestPhoto.at(taken).withXmp(TestXmp.face(member.fill("{mark} Holm"))));
            motionPhoto.write(video);
            life.addMedia("{mark}.jpg", taken, motionPhoto.toByteArray());
        }
        return zip(life.files);
    }

    /** A browser history that is the same for all members, so that their parse results and items have the same IDs. */
    static byte[] pageVisit(String day) {
        return """
                {"Browser History":[{"page_transition":"LINK","title":"Timetable","url":"https://trains.example/",
                 "client_id":"a","time_usec":%d000}]}""".formatted(Instant.parse(day + "T12:00:00Z").toEpochMilli()).getBytes(UTF_8);
    }

    static byte[] zip(Map<String, byte[]> files) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            for (var file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue());
            }
        }
        return bytes.toByteArray();
    }

    private void addWebActivity() {
        add("tweets.js", """
                window.YTD.tweets.part0 = [{'tweet':{'id_str':'1','full_text':'A post by {mark}',
                 'created_at':'Sat Apr 06 10:00:00 +0000 2019'}}]""");
        add("Takeout/My Activity/Search/MyActivity.json", """
                [{'header':'Search','title':'Searched for {mark}','titleUrl':'https://www.google.com/search?q={mark}',
                 'time':'2019-04-06T11:00:00Z','products':['Search']}]""");
        add("Takeout/Chrome/BrowserHistory.json", """
                {'Browser History':[{'page_transition':'LINK','title':'A page about {mark}','url':'https://blog.example/',
                 'client_id':'a','time_usec':1554552000000000}]}""");
    }

    private void add(String name, String template) {
        files.put(member.fill(name), member.fill(template).replace("2019", year).getBytes(UTF_8));
    }

    /** The member's word follows the bytes of the file, in the form of an MP4 box that players skip. */
    private void addMedia(String name, String time, byte[] content) {
        String path = "Takeout/Google Photos/Album/" + name;
        byte[] word = member.get("mark").getBytes(UTF_8);
        var bytes = new ByteArrayOutputStream();
        bytes.writeBytes(content);
        bytes.writeBytes(new byte[] {0, 0, 0, (byte) (8 + word.length), 'f', 'r', 'e', 'e'});
        bytes.writeBytes(word);
        files.put(member.fill(path), bytes.toByteArray());
        add(path + ".json", """
                {'title':'%s','description':'A picture of {mark}','photoTakenTime':{'timestamp':'%d'},
                 'geoData':{'latitude':{lat},'longitude':{lon}}}""".formatted(name, Instant.parse(time).getEpochSecond()));
    }

    private double degrees(String name) {
        return Double.parseDouble(member.get(name));
    }

    /** Two weeks between home and work with a trip and an outlier, and a single point in the member's own year. */
    private String points() {
        var csv = new StringBuilder("time,latitude,longitude,accuracy\n{year}-05-05T12:00:00Z,{lat},{lon},10\n");
        int count = 1;
        for (int i = 0; i < POINTS + member.number; i++) {
            Instant time = START.plus(Duration.ofMinutes(20L * i));
            boolean home = !time.isAfter(LEAVE) || !time.isBefore(BACK);
            boolean away = time.isAfter(LEAVE.plus(FLIGHT)) && time.isBefore(BACK.minus(FLIGHT));
            int hour = time.atOffset(ZoneOffset.UTC).getHour();
            double north = i == 76 ? 3 : hour >= 8 && hour < 15 ? 0.02 : 0;
            if (home || away) {
                csv.append(String.format(
                        Locale.ROOT,
                        "%s,%.4f%d,%s,10\n",
                        time,
                        home ? degrees("lat") + north : degrees("awayLat"),
                        i % 7,
                        home ? "{lon}" : "{awayLon}"));
                count++;
            }
        }
        member.put("filePoints", count);
        member.put("points", count + Belongings.DEVICES.size());
        return csv + "2019-04-03T00:01:00Z,{word},{lon},10\n";
    }
}
