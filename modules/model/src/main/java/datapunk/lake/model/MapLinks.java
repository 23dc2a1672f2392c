package datapunk.lake.model;

import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the addresses of places in a text. Readers and the deletion of locations must agree on what they are. */
public final class MapLinks {
    /** With or without a scheme, and without the punctuation after it. */
    private static final Pattern ADDRESS =
            Pattern.compile("(?i)(?:https?://|geo:|(?<![\\w.-])(?:[a-z0-9-]{1,63}+\\.){1,8}[a-z]{2,10}/)"
                    + "[^\\s<>\"]*[^\\s<>\".,;:!?)]");

    /** Their links need no coordinates to name a place. */
    private static final Pattern SERVICE = Pattern.compile(
            "(?i)(?:https?://)?(?:www\\.)?(?:maps\\."
                    + "|(?:goo\\.gl|(?:google|bing|yandex)\\.[a-z.]{2,6})/maps|osm\\.org/go/|foursquare\\.com/v/|4sq\\.com/|waze\\.com/ul|w3w\\.co/)");

    private static final Pattern MAP = Pattern.compile("(?i)map|waze\\.|osm\\.org|here\\.com|^geo:");
    private static final String DECIMAL = "\\d(?:\\.|%(?:25){0,3}2[Ee])\\d\\d";
    private static final Pattern COORDINATES = Pattern.compile(DECIMAL + ".{1,60}?" + DECIMAL);

    private static final Pattern PIN_FILE = Pattern.compile("(?i)\\.loc\\.vcf");

    private MapLinks() {}

    /** Whether a text has the name of a card in which an iPhone shares a location, such as {@code Café Nord.loc.vcf}. */
    public static boolean namesPinFile(String text) {
        return PIN_FILE.matcher(text).find();
    }

    /** Returns a text without the lines that have the name of such a card. */
    public static String removePinFiles(String text) {
        return namesPinFile(text)
                ? text.lines().filter(line -> !namesPinFile(line)).collect(Collectors.joining("\n"))
                : text;
    }

    /** Whether two numbers in an address may be coordinates. */
    public static boolean mentionsMap(String address) {
        return MAP.matcher(address).find();
    }

    /** Whether an address is that of a place. */
    public static boolean isPlace(String address) {
        return SERVICE.matcher(address).lookingAt()
                || (mentionsMap(address) && COORDINATES.matcher(address).find());
    }

    /** The texts of a message without them. One that is only a location loses its whole text, which may name the place. */
    public static Texts remove(Texts texts, boolean isLocation) {
        String body = remove(texts.body());
        return new Texts(
                texts.title(),
                isLocation ? "" : body.equals(texts.body()) ? body : body.strip(),
                texts.people(),
                texts.links().stream()
                        .filter(link -> !isLocation && !isPlace(link))
                        .toList(),
                texts.media());
    }

    /** The text without the addresses of places. */
    public static String remove(String text) {
        if (text.indexOf('/') < 0 && !text.contains("geo:")) {
            return text;
        }
        return ADDRESS.matcher(text).replaceAll(address -> isPlace(address.group()) ? "" : "$0");
    }
}
