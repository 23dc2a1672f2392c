package datapunk.lake.ingest.transform;

import datapunk.lake.model.text.WordPattern;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognises prose that only looks like a secret, by the words around it. It is asked only about values that would be masked,
 * and says no when in doubt.
 */
final class OrdinaryText {
    private static final int NEAR = 80;

    /** Words that sentences and forms use and that nobody chooses as a password. */
    private static final Set<String> COMMON = words("""
            a an the this that these those your my our his her their its it is are was were be been has have had do does did
            not no none never must should shall can cannot could may might will would needs need at in on of to from with by as
            if when how what why where who which you we i they he she all any some only same still please see ask use enter
            choose keep click call send sent set reset change changed unchanged forgot forgotten expired expires required
            optional hidden unknown invalid incorrect wrong missing updated saved least minimum maximum min max too yes thanks
            six eight ten twelve characters letters tips
            der die das ein eine einen dein deine ihr ihre mein meine ist sind wird wurde muss soll sollte darf kann nicht nie
            kein keine keines bitte siehe wie im am auf aus bei mit von zu nach mindestens vergessen geändert abgelaufen
            erforderlich unbekannt unverändert folgt falsch zeichen acht danke
            le la les un une des du de votre doit est pas au moins voir oublié obligatoire
            el los las una tu su debe es al menos ver olvidada obligatoria
            il lo deve è non almeno het een je uw moet niet minimaal o os sua ter não""");

    /** What goes on after a secret in a sentence, as in "4711 for the door". */
    private static final Set<String> LINKS = words("""
            for and but or to so if which it is do don please valid expires now again btw thanks at on in by until
            für und aber oder bitte gültig jetzt ein bis et pour mais y para pero e per ma en voor maar""");

    /** What numbers count. */
    private static final Set<String> UNITS = words("""
            lines line characters chars letters digits words pages rows bytes bits kb mb gb times years days hours minutes
            seconds ms euro euros eur dollars usd pounds files commits percent people users m km
            zeilen zeichen buchstaben stellen wörter seiten mal jahre tage stunden minuten sekunden dateien
            lignes caractères fois ans líneas caracteres veces años righe caratteri volte regels tekens linhas""");

    private static final Pattern NEXT_WORDS = Pattern.compile("(?: +\\p{L}+){1,4}");
    private static final Pattern PLAIN_WORD = Pattern.compile("\\p{L}\\p{Ll}*");
    private static final Pattern YEAR = Pattern.compile("(19|20)\\d\\d");
    private static final Pattern FIGURE =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\d\\S*|\\d\\d?[./]\\d\\d?[./]\\d{2,4}|\\d\\d?:\\d\\d\\S*"
                    + "|\\d{1,3}(%|-\\d\\d?|-\\p{L}+)?|(?i:sha|aes|rsa|md|base|utf|argon|pbkdf)-?\\d{1,4}");

    private static final Pattern SWITCH = Pattern.compile("(?i)[01]|true|false|on|off|enabled|disabled|accepted");

    /** A number, a word, a word with a year, or a number after a few capitals. */
    private static final String ID_PART =
            "(?:\\d{1,12}|(?:[A-Za-z][a-z]{0,15}|[A-Z]{2,10})(?:(?:19|20)\\d\\d)?|[A-Z]{1,4}\\d{1,12})";

    private static final Pattern PLAIN_ID = Pattern.compile(ID_PART + "(?:[-_/.+]" + ID_PART + "){0,7}[.,;:!?\\]]*");
    private static final int MOST_ID_DIGITS = 15;

    private static final Pattern CREDENTIALS =
            Pattern.compile("(?i:bearer|digest|negotiate|ntlm|oauth|apikey|api-key|aws\\S*) \\S|\\S+=\\S"
                    + "|(?:\\S+ )?(?=\\S{8})\\S*(?:\\d|=|\\p{Ll}\\p{Lu})|\\S{20}");

    private static final Pattern WEAK_NAME = Pattern.compile("(?i)(?:^|[\\s(])(?:ticket|session|signature)$");
    private static final Pattern WEAK_CODE =
            WordPattern.compile("(?iU)\\b(?:the|this|der|le|ce|el|este|il|questo|de|deze|o) c[oó]d");
    private static final Pattern INDIAN_ADDRESS =
            WordPattern.compile("(?i)\\b(?:india|bharat|postal|post office|district|dist"
                    + "|taluk|nagar|marg|pradesh|karnataka|maharashtra|kerala|tamil nadu|gujarat|rajasthan|bengal|punjab|haryana"
                    + "|telangana|bihar|odisha|assam|goa|delhi|mumbai|bangalore|bengaluru|chennai|kolkata|hyderabad|pune|ahmedabad"
                    + "|jaipur|lucknow|kochi|noida|gurgaon|gurugram)\\b");
    private static final Pattern AFTER_PIN = WordPattern.compile("(?i)\\bpin(?: is)?\\W+$");
    private static final Pattern BANKING =
            WordPattern.compile("(?i)card|karte|carte|tarjeta|carta|visa|amex|\\b(?:atm|upi|sim|my|your|login)\\W+pin");
    private static final Pattern FILE_NAME_END =
            WordPattern.compile("(?i)(?:_\\w+)?\\.(?:jpe?g|png|gif|webp|heic|mp[34]|mov|m4a|aac|wav|ogg|opus)\\b");
    private static final Pattern NUMBER_LABEL =
            WordPattern.compile("(?iU)(?:\\b(?:order|invoice|tracking|parcel|package|shipment"
                    + "|consignment|reference|ref|booking|reservation|confirmation|customer|member|serial|imei|ticket|case|receipt"
                    + "|transaction|policy|contract|item|bestell|auftrag|rechnung|sendung|paket|kunden|buchung|vertrag|serien|referenz"
                    + "|vorgang|commande|facture|colis|suivi|pedido|factura|envío|seguimiento|ordine|fattura|spedizione)\\w*"
                    + "(?:[ -]?(?:no|nr|n°|nº|number|nummer|numéro|número|id|code))?\\.?(?: is| ist| lautet)?[:#\\s]*"
                    + "|(?-i:\\b[A-Z]{2}\\d\\d (?:[A-Z\\d]{4} )*))$");

    private final String in;
    private final int begin;
    private final int end;

    /** For the part of a text between these indexes. */
    OrdinaryText(String in, int begin, int end) {
        this.in = in;
        this.begin = begin;
        this.end = end;
    }

    private static Set<String> words(String text) {
        return Set.copyOf(List.of(text.split("\\s+")));
    }

    /** Whether a word is too common to be a password. */
    static boolean isCommon(String word) {
        return COMMON.contains(word.toLowerCase(Locale.ROOT).replaceFirst("[.,;:!?]$", ""));
    }

    /** Whether the value of a parameter selects a page or an option, as in {@code password=forgot} or {@code cookies=1}. */
    static boolean isSetting(String value) {
        return isCommon(value) || SWITCH.matcher(value).matches();
    }

    /** Whether a value consists of short numbers and words, as {@code 02/08/23/1234} or {@code HELP-10442} do. */
    static boolean isPlainId(CharSequence value) {
        return PLAIN_ID.matcher(value).matches()
                && value.chars().filter(Character::isDigit).count() <= MOST_ID_DIGITS;
    }

    /** Whether the value after a name and a colon is prose, as in "Password: must contain eight letters". */
    boolean followsColon(SecretNames.Secret secret, int name, int from, int to) {
        String value = in.substring(from, Math.min(to, from + 200));
        return switch (secret) {
            case LINE -> !CREDENTIALS.matcher(value).lookingAt();
            case WORD -> isCommon(value) || beginsSentence(value, to) || isFigure(from, to);
            case TOKEN, HANDLE ->
                FIGURE.matcher(value).matches()
                        || (value.length() < 16
                                && WEAK_NAME.matcher(before(name)).find());
            case DIGITS, CODE -> (to - from > 3 && isFigure(from, to)) || isPostalCode(from, to);
        };
    }

    private boolean beginsSentence(String word, int to) {
        List<String> next = wordsAfter(to);
        return PLAIN_WORD.matcher(word).matches()
                && next.size() > 1
                && Character.isLowerCase(next.getFirst().charAt(0))
                && !LINKS.contains(next.getFirst())
                && next.stream().anyMatch(OrdinaryText::isCommon);
    }

    /** Whether a value in a sentence is an amount, a year, a date or the like. */
    boolean isFigure(int from, int to) {
        List<String> next = wordsAfter(to);
        if (next.isEmpty()) {
            return false;
        }
        String value = in.substring(from, to);
        String word = next.getFirst().toLowerCase(Locale.ROOT);
        if (UNITS.contains(word) && value.chars().allMatch(Character::isDigit)) {
            return true;
        }
        return goesOn(next)
                && (YEAR.matcher(value).matches() || FIGURE.matcher(value).matches());
    }

    /** Whether a short number after just "the code" is followed by more of the sentence, so that it is no code. */
    boolean isAboutCode(String sentence, int from, int to) {
        return to - from < 6
                && goesOn(wordsAfter(to))
                && WEAK_CODE.matcher(sentence).find();
    }

    private static boolean goesOn(List<String> next) {
        return !next.isEmpty() && Character.isLowerCase(next.getFirst().charAt(0)) && !LINKS.contains(next.getFirst());
    }

    /** Whether six digits after "PIN" are the postal code of an address in India. */
    boolean isPostalCode(int from, int to) {
        String around = before(from) + in.substring(from, Math.min(end, to + NEAR));
        return to - from == 6
                && AFTER_PIN.matcher(before(from)).find()
                && INDIAN_ADDRESS.matcher(around).find()
                && !BANKING.matcher(around).find();
    }

    /** Whether the words before a number with a card's check digit say that it is something else. */
    boolean isOtherNumber(int from) {
        String before = before(from);
        return NUMBER_LABEL.matcher(before).find()
                && !BANKING.matcher(before.substring(Math.max(0, before.length() - 30)))
                        .find();
    }

    /** Whether the number that ends here is the name of a photo or another file, as Meta gives them. */
    boolean isFileName(int to) {
        return FILE_NAME_END
                .matcher(in)
                .region(to, Math.max(to, Math.min(end, to + NEAR)))
                .lookingAt();
    }

    private String before(int at) {
        return in.substring(Math.max(begin, at - NEAR), at);
    }

    private List<String> wordsAfter(int at) {
        Matcher words = NEXT_WORDS.matcher(in).region(at, Math.max(at, Math.min(end, at + NEAR)));
        return words.lookingAt() ? List.of(words.group().strip().split(" +")) : List.of();
    }
}
