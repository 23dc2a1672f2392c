package datapunk.lake.timeline.source;

import datapunk.lake.model.text.WordPattern;
import datapunk.lake.timeline.move.ReportedMode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** Understands what apps and devices call a sport or a travel mode: {@code EBikeRide}, {@code trail_running}, … */
public final class ActivityNames {
    private static final int LONGEST = 100;
    private static final Pattern CAMEL_CASE = Pattern.compile("(?<=\\p{Ll})(?=\\p{Lu})");
    private static final Pattern SEPARATORS = Pattern.compile("[^\\p{L}\\d]+");
    /** Older GPX files from Strava have a number as their type. */
    private static final Map<String, String> STRAVA =
            Map.of("1", "ride", "4", "hike", "9", "run", "10", "walk", "17", "virtual ride", "18", "ride");

    private static final Pattern VIRTUAL = WordPattern.compile("virtu[ae]|indoor|treadmill|laufband|\\bspin(ning)?\\b"
            + "|(stationary|exercise) (bik|bicycl|cycl)|(biking|cycling) stationary");
    private static final Pattern SIMULATOR = Pattern.compile(
            "(zwift|rouvy|mywhoosh|fulgaz|kinomap|bkool)( run| running)?(\\s*[-–:].*)?",
            Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

    private record Mode(String word, Pattern pattern) {
        Mode(String word, String regex) {
            this(word, Pattern.compile(regex, Pattern.UNICODE_CHARACTER_CLASS));
        }
    }

    /** The first match counts. */
    private static final List<Mode> MODES = List.of(
            new Mode("", "horse|\\bski|\\bsnow ?(board|mobil)|cable car|\\bdisc\\b|paddl|dragon|langlauf|eislauf"),
            new Mode("subway", "subway|\\bm[eé]tro\\b|underground|\\bu bahn"),
            new Mode("tram", "\\btram|light rail|streetcar|straßenbahn"),
            new Mode("taxi", "\\btaxi"),
            new Mode("motorcycle", "motor ?(cycl|bik|rad|scooter)|moped"),
            new Mode("train", "\\b(train|rail|railway|zug)\\b"),
            new Mode("bus", "\\b(bus|coach)\\b"),
            new Mode("ferry", "ferry|boat|\\b(ship|sail)|fähre|segeln"),
            new Mode("plane", "\\b(plane|airplane|aeroplane|aircraft|flight|flying|flug)\\b"),
            new Mode("car", "\\b(car|drive|driving|auto|automotive|autofahrt)\\b"),
            new Mode("run", "\\b(trail)?run(ning)?\\b|\\bjog|lauf(en)?\\b|course à pied|carrera|corsa|corrida|hardlo"),
            new Mode("hiking", "\\bhik(e|ing)|\\btrekking$|backpacking|mountaineering|wander|randonn|senderismo"),
            new Mode("walk", "walk|on foot|pedestrian|\\bgehen|spazier|\\bmarche|camina|cammina|wandel"),
            new Mode("e_bike", "\\b(e ?(mountain )?bik|e ?mtb|pedelec)"),
            new Mode("cycle", "cycl|bik(e|ing)|\\b(ride|mtb|vtt|rad)\\b|radfahr|fahrrad|rennrad|vélo|cicl|fiets"));

    private ActivityNames() {}

    /** A word that {@link ReportedMode#ofWord} knows for this activity; empty if it is no travel mode, or is virtual. */
    public static String modeWord(String name) {
        if (name.isEmpty() || ReportedMode.ofWord(name).isPresent()) {
            return name;
        }
        String words = words(name);
        return VIRTUAL.matcher(words).find()
                ? ""
                : MODES.stream()
                        .filter(mode -> mode.pattern.matcher(words).find())
                        .findFirst()
                        .map(Mode::word)
                        .orElse("");
    }

    /** Whether an activity of this type takes place indoors or in a game, so that its positions are not real. */
    public static boolean isVirtual(String type) {
        return !type.isEmpty() && VIRTUAL.matcher(words(type)).find();
    }

    /** Whether this is the name of a training game, or a title that one gives: {@code Zwift - Watopia}. */
    public static boolean isSimulator(String name) {
        return SIMULATOR.matcher(name).matches();
    }

    private static String words(String name) {
        String spaced = CAMEL_CASE
                .matcher(name.substring(0, Math.min(LONGEST, name.length())))
                .replaceAll(" ");
        String words = SEPARATORS.matcher(spaced).replaceAll(" ").strip().toLowerCase(Locale.ROOT);
        return STRAVA.getOrDefault(words, words);
    }
}
