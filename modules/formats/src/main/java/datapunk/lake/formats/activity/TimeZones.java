package datapunk.lake.formats.activity;

import datapunk.lake.formats.Sink;
import java.lang.Character.UnicodeScript;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * Time zone abbreviations. A name stands for one offset, whatever the season of the time beside it: Google writes all
 * entries with the offset that was valid when it made the export. An instance decides between the meanings of ambiguous
 * names once for a file, and reports its choice.
 */
public final class TimeZones {
    private static final int HOUR = 60;
    private static final Pattern ENGLISH_MONTH = Pattern.compile("Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec");

    /** One meaning of a name: minutes from UTC, a zone that uses it, and the script of the language there. */
    private record Meaning(int minutes, ZoneId zone, UnicodeScript script) {
        Meaning(double hours, String zone, UnicodeScript script) {
            this((int) (hours * HOUR), ZoneId.of(zone), script);
        }

        Meaning(double hours, String zone) {
            this(hours, zone, UnicodeScript.UNKNOWN);
        }

        boolean isValid(ZoneId in, Instant at) {
            return in.getRules().getOffset(at).getTotalSeconds() == minutes * 60;
        }
    }

    /** The most common meaning is first. */
    private static final Map<String, List<Meaning>> AMBIGUOUS = Map.of(
            "BST", List.of(new Meaning(1, "Europe/London"), new Meaning(6, "Asia/Dhaka", UnicodeScript.BENGALI)),
            "CST",
                    List.of(
                            new Meaning(-6, "America/Chicago"),
                            new Meaning(8, "Asia/Shanghai", UnicodeScript.HAN),
                            new Meaning(-5, "America/Havana")),
            "CDT", List.of(new Meaning(-5, "America/Chicago"), new Meaning(-4, "America/Havana")),
            "PST", List.of(new Meaning(-8, "America/Los_Angeles"), new Meaning(8, "Asia/Manila")),
            "IST",
                    List.of(
                            new Meaning(5.5, "Asia/Kolkata"),
                            new Meaning(1, "Europe/Dublin"),
                            new Meaning(2, "Asia/Jerusalem", UnicodeScript.HEBREW)),
            "AST", List.of(new Meaning(-4, "America/Puerto_Rico"), new Meaning(3, "Asia/Riyadh", UnicodeScript.ARABIC)),
            "AMT", List.of(new Meaning(-4, "America/Manaus"), new Meaning(4, "Asia/Yerevan", UnicodeScript.ARMENIAN)),
            "GST", List.of(new Meaning(4, "Asia/Dubai"), new Meaning(-2, "Atlantic/South_Georgia")),
            "SST", List.of(new Meaning(-11, "Pacific/Pago_Pago"), new Meaning(8, "Asia/Singapore")));

    /** Hours from UTC, and the names for them. */
    private static final String NAMES = """
            0 UTC GMT Z WET AZOST UCT
            1 CET MEZ WEST WAT SEČ HNEC КЕТ
            2 CEST MESZ EET OEZ CAT SAST SELČ HEEC SAT
            3 EEST OESZ MSK МСК TRT EAT IDT TSİ
            3.5 IRST
            4 SAMT AZT GET MUT RET
            4.5 AFT IRDT
            5 PKT UZT YEKT
            5.5 SLST
            5.75 NPT
            6 BDT OMST ALMT
            6.5 MMT
            7 WIB ICT KRAT NOVT
            8 SGT HKT MYT AWST WITA PHT IRKT HKST ULAT
            9 JST KST WIT YAKT
            9.5 ACST
            10 AEST CHST VLAT
            10.5 ACDT
            11 AEDT MAGT NCT
            12 NZST FJT PETT
            13 NZDT TOT
            -1 AZOT CVT
            -2 FNT
            -2.5 NDT
            -3 ADT BRT ART UYT CLST GFT PYST
            -3.5 NST
            -4 EDT CLT BOT VET PYT GYT HAE
            -5 EST COT PET ECT HNE
            -6 MDT GALT
            -7 MST PDT
            -8 AKDT
            -9 AKST HDT
            -10 HST TAHT
            """;

    private static final Map<String, Integer> OFFSETS = new HashMap<>();

    static {
        NAMES.lines().forEach(line -> {
            String[] words = line.split(" ");
            for (int i = 1; i < words.length; i++) {
                OFFSETS.put(words[i], (int) (Double.parseDouble(words[0]) * HOUR));
            }
        });
    }

    private final Optional<ZoneId> requested;
    private final OptionalLong export;
    private final Sink sink;
    private final Map<String, Integer> chosen = new HashMap<>();

    /**
     * The names in one file.
     *
     * @param requested zone that the user asked for
     * @param export UTC milliseconds of the export, if it is known
     */
    public TimeZones(Optional<ZoneId> requested, OptionalLong export, Sink sink) {
        this.requested = requested;
        this.export = export;
        this.sink = sink;
    }

    /** All offsets that a name such as {@code CEST} can mean, in minutes, the most common first; empty if unknown. */
    public static List<Integer> offsets(String name) {
        String upper = name.toUpperCase(Locale.ROOT);
        List<Meaning> meanings = AMBIGUOUS.get(upper);
        if (meanings != null) {
            return meanings.stream().map(Meaning::minutes).toList();
        }
        Integer offset = OFFSETS.get(upper);
        return offset == null ? List.of() : List.of(offset);
    }

    /**
     * Minutes from UTC; empty if the name is unknown, or if it is ambiguous and fits no offset of the requested zone.
     *
     * @param written the whole time as it is written, whose language may show the meaning
     */
    public OptionalInt offset(String name, String written) {
        String upper = name.toUpperCase(Locale.ROOT);
        Integer known = OFFSETS.getOrDefault(upper, chosen.get(upper));
        List<Meaning> meanings = AMBIGUOUS.get(upper);
        if (known == null && meanings != null) {
            Optional<Meaning> meaning = requested.isPresent()
                    ? meanings.stream()
                            .filter(m -> isUsedIn(m, requested.get()))
                            .findFirst()
                    : Optional.of(guess(upper, meanings, written));
            meaning.ifPresent(found -> chosen.put(upper, found.minutes()));
            known = chosen.get(upper);
        }
        return known == null ? OptionalInt.empty() : OptionalInt.of(known);
    }

    /** Whether the meaning of this name was guessed. */
    boolean isGuessed(String name) {
        return requested.isEmpty() && chosen.containsKey(name);
    }

    private static boolean isUsedIn(Meaning meaning, ZoneId zone) {
        return Arrays.stream(new String[] {"2020-01-15T00:00:00Z", "2020-07-15T00:00:00Z"})
                .anyMatch(season -> meaning.isValid(zone, Instant.parse(season)));
    }

    /**
     * The script decides; otherwise the day of the export, since Chicago has no CST in summer. That holds only for
     * English pages, because Central America uses CST all year. The dates of the entries say nothing about the season.
     */
    private Meaning guess(String name, List<Meaning> meanings, String written) {
        boolean bySeason = export.isPresent() && ENGLISH_MONTH.matcher(written).find();
        Meaning meaning = meanings.stream()
                .filter(m -> m.script() != UnicodeScript.UNKNOWN)
                .filter(m -> written.codePoints().anyMatch(c -> UnicodeScript.of(c) == m.script()))
                .findFirst()
                .or(() -> meanings.stream()
                        .filter(m -> bySeason && m.isValid(m.zone(), Instant.ofEpochMilli(export.getAsLong())))
                        .findFirst())
                .orElse(meanings.getFirst());
        sink.assumed("The time zone " + name + " is ambiguous; assumed UTC"
                + ZoneOffset.ofTotalSeconds(meaning.minutes() * 60) + ", as in " + meaning.zone()
                + ". Use --zone to change this.");
        return meaning;
    }
}
