package datapunk.lake.bench.ask;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.sample.SampleTakeout;
import datapunk.lake.sample.life.SamplePeriod;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.InflaterInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Derives each expected answer from the text of the sample's files, without any code of the lake. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SampleAnswersTest {
    private static final String MAIL = "Mail/";
    private static final String NOTES = "Keep/";

    private final Map<String, String> files = new TreeMap<>();

    @BeforeAll
    void readSample(@TempDir Path folder) throws IOException {
        Path archive = folder.resolve("sample.zip");
        SampleTakeout.writeDemo(archive, SamplePeriod.FIXED);
        try (var zip = new ZipFile(archive.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (!entry.getName().matches(".*(\\.png|Records\\.json)")) {
                    byte[] bytes = zip.getInputStream(entry).readAllBytes();
                    String text = entry.getName().endsWith(".pdf") ? inflatePage(bytes) : new String(bytes, UTF_8);
                    files.put(entry.getName(), text.replace("\r", ""));
                }
            }
        }
    }

    @Test
    void theCountsAndTotalsAreThoseOfTheFiles() {
        String longest = listFiles("_Running")
                .max(Comparator.comparingInt(this::readMetres))
                .orElseThrow();
        List<String> series = findAll("Netflix/", ",\"([^:]+):");
        assertAnswers(
                "totals",
                listFiles("/2021.*_Running").count(),
                listFiles("/2022.*_Running").mapToInt(this::readMetres).sum() + " m",
                readMetres(longest) + " m",
                listFiles("/2024.*_Biking").count(),
                findSteps(LocalDate.of(2021, 7, 24)),
                findAll("google.weight", "fpVal\":([\\d.]+)").getLast() + " kg",
                countEmails("Maja Holm", "2018"),
                Collections.max(series, Comparator.comparingInt(title -> Collections.frequency(series, title))),
                findAll("calls-2025", "duration=\"[1-9].*(Wim) Verzonnen").size(),
                findAll("Calendar/", "DTSTART:(2023).*\n.*\nSUMMARY:Dentist").size(),
                isInAuckland("2023-01-17") ? "New Zealand" : "elsewhere",
                longest.replaceFirst(".*/(.{10}).*", "$1"));
    }

    @Test
    void theFactsStandInTheFiles() {
        assertAnswers(
                "facts",
                findOne(MAIL, "(?m)^(.*), 1 November 2019 to 7 November 2019"),
                findOne(MAIL, "pigeon\\. He answers to (\\w+)"),
                findOne(NOTES, "named the spider\\. (\\w+)"),
                findOne(NOTES, "tin\\. (\\w+ \\w+).*Samira's tea"),
                findOne(MAIL, "Subject: The key is under the (\\w+)"),
                findOne(MAIL, "(KT \\d+): Helsinki Airport to Narita"),
                findOne("Calendar/", "DTSTART;VALUE=DATE:\\d{4}(\\d{4})\n.*\nSUMMARY:Freja's birthday")
                                .replaceFirst("(..)(..)", "$2.$1.")
                        + findOne("Calendar/", "Freja's birthday\nDESCRIPTION:Born in (\\d+)"),
                findOne(MAIL, "Dad has made (.*) doughnuts"),
                findOne("sms-", "my book about (\\w+).*Samira"),
                findTotal("Hotel in Te Aro") + " EUR",
                findOne(MAIL, "Subject: We have your phone\nFrom: (.*) <"),
                findEmailDate("The job\nFrom: Ilse"));
    }

    @Test
    void theAnswersOfTwoStepsFollowFromTheFiles() {
        assertAnswers(
                "steps",
                (findTotal("Hotel in Baixa") + findTotal("Hotel in Cedofeita")) + " EUR",
                findSteps(findNoteDate("The marmot")),
                ChronoUnit.DAYS.between(
                        findEmailDate("We have your phone"), findEmailDate("You can collect your phone")),
                findSteps(findNoteDate("Her name is Maja")),
                findAll("2019_OCTOBER", "\"name\" : \"(.*)\"(?s:.{1,200}?)" + findNoteDate("171 metres") + "T14:3"),
                (findTotal("Hotel in Te Aro") - findTotal("Flat in Ponsonby")) + " EUR",
                listFiles("/" + findOne(MAIL, "(\\d{4}), .* to Narita Airport") + ".*_Running")
                        .count(),
                countEmails(
                        "Marijke",
                        String.valueOf(findEmailDate("Your house in Oudwijk").getYear())));
    }

    @Test
    void noFileAnswersTheUnanswerableQuestions() {
        String subjects =
                "blood|passport n|salary|payslip|wages?|reykjav\\w+|iceland|licen[cs]e plate|wi-?fi|wlan|grades?";
        assertEquals(List.of(), findAll("", "(?i)\\b(" + subjects + ")\\b"));
        assertEquals("a horse. She lives on the third floor. I say nothing.", findOne(MAIL, "She has bought (.*)"));
    }

    private static void assertAnswers(String group, Object... derived) {
        List<KnownQuestion> questions = KnownQuestion.readAll().stream()
                .filter(question -> question.group().equals(group))
                .toList();
        assertEquals(questions.size(), derived.length);
        assertAll(IntStream.range(0, derived.length)
                .mapToObj(index -> () -> assertTrue(
                        questions.get(index).expected().orElseThrow().isStatedIn(derived[index].toString()),
                        questions.get(index) + " The files say: " + derived[index])));
    }

    /** Whether all visits that begin on a day of January 2023 lie at 36° south and 174° or 175° east. */
    private boolean isInAuckland(String day) {
        List<String> positions = findAll("2023_JANUARY", "(?s)\"location\" : (.{1,400}?)startTimestamp\" : \"" + day);
        return !positions.isEmpty()
                && positions.stream().allMatch(position -> position.matches("(?s).* -36\\d{7},.* 17[45]\\d{7},.*"));
    }

    private int readMetres(String workout) {
        return Integer.parseInt(
                findAll(Pattern.quote(workout), "<DistanceMeters>(\\d+)").getFirst());
    }

    private int findSteps(LocalDate day) {
        return findAll("step_count", "intVal\":(\\d+}.*startTimeNanos\":\\d{10})").stream()
                .filter(point -> toDay(point.substring(point.length() - 10)).equals(day))
                .mapToInt(point -> Integer.parseInt(point.substring(0, point.indexOf('}'))))
                .sum();
    }

    private int findTotal(String hotel) {
        return Integer.parseInt(findOne("Invoice", "(?s)" + hotel + ".*Total.*EUR (\\d+)"));
    }

    private int countEmails(String sender, String year) {
        return findAll(MAIL, "Date: .* (" + year + ") .*\n(?:.+\n)*?From: " + sender)
                .size();
    }

    private LocalDate findEmailDate(String subject) {
        String date = findOne(MAIL, "Date: (.*)\n.*\nSubject: " + subject);
        return LocalDate.parse(date, DateTimeFormatter.RFC_1123_DATE_TIME);
    }

    private LocalDate findNoteDate(String words) {
        return toDay(findOne(NOTES, words + ".*createdTimestampUsec\":(\\d{10})"));
    }

    private static LocalDate toDay(String epochSecond) {
        return LocalDate.ofInstant(Instant.ofEpochSecond(Long.parseLong(epochSecond)), ZoneOffset.UTC);
    }

    private String findOne(String file, String regex) {
        var found = Set.copyOf(findAll(file, regex));
        assertEquals(1, found.size(), regex + " finds " + found);
        return found.iterator().next();
    }

    /** Returns the first group of each match in the files whose path contains a pattern. */
    private List<String> findAll(String file, String regex) {
        Pattern pattern = Pattern.compile(regex);
        return listFiles(file)
                .flatMap(name -> pattern.matcher(files.get(name)).results())
                .map(match -> match.group(1))
                .toList();
    }

    private Stream<String> listFiles(String regex) {
        return files.keySet().stream().filter(Pattern.compile(regex).asPredicate());
    }

    private static String inflatePage(byte[] pdf) throws IOException {
        int start = new String(pdf, ISO_8859_1).indexOf("stream\n") + "stream\n".length();
        try (var page = new InflaterInputStream(new ByteArrayInputStream(pdf, start, pdf.length - start))) {
            return new String(page.readAllBytes(), ISO_8859_1);
        }
    }
}
