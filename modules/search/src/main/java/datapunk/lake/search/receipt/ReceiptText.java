package datapunk.lake.search.receipt;

import datapunk.lake.search.booking.Price;
import datapunk.lake.search.syntax.Dates;
import datapunk.lake.search.text.Tokens;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads what an email or document says about a purchase, by English and German labels. Whatever it does not state
 * clearly is empty.
 *
 * <p>"Booking H60050 at Hotel Corvo, Prague. Arrival: 11 February 2022. Total: EUR 267.00" has the reference H60050, the
 * kind hotel, the venue Hotel Corvo, the town Prague and the first day 11 February 2022.
 *
 * @param sender the name of an email's sender
 * @param subject of an email, or the title of a document
 * @param body with the texts of the attachments
 */
public record ReceiptText(String sender, String subject, String body) {
    /** Each notice of a cancellation has one of these words. */
    static final List<String> CANCELLATION_WORDS = List.of(
            "cancelled",
            "canceled",
            "cancellation",
            "storniert",
            "stornierung",
            "stornobestatigung",
            "stornierungsbestatigung");

    private static final Keywords TRANSACTION = new Keywords(
            "book(ing|ed)-, reserv-, confirm-, order-, receipt, invoice, purchase-, paid, payment, ticket-, bill, your stay,"
                    + " -buchung-, gebucht, -bestätig-, -bestell-, quittung, -rechnung-, -beleg, -kauf-, -zahlung-, bezahlt, fahrkarte-, aufenthalt");

    /** These are the subjects of adverts, of offers that were not taken, and of money that comes in. */
    private static final Pattern NO_PURCHASE = compile(
            "\\b(?:newsletter|offers?|deals?|sale|save|cart|basket|quote|quotation|estimate|refund\\w*|payslip|statement"
                    + "|reminder to pay|you(?:.ve| have)? (?:sold|received)|(?:complete|finish) your|still (?:interested|looking|available)|price (?:alert|drop))\\b|% off|rabatt"
                    + "|angebot|warenkorb|voranschlag|gutschrift|erstattung|gehalt|kontoauszug|verkauft|mahnung");

    private static final Keywords ADVERT = new Keywords(
            "unsubscribe, newsletter, (book|buy|order|shop) (now|today), abbestellen, jetzt (buchen|kaufen|bestellen)");
    private static final Pattern CANCELLED_SUBJECT = compile(
            "(?<!free )(?<!kostenlose )\\b(?:cancell?ed|cancellation(?! (?:policy|deadline|period))|storniert\\b|storn(?:o|ierungs)bestätigung|stornierung\\b)");
    private static final Pattern CANCELLED_BODY = compile(
            "\\b(?:(?:has|have) (?:now )?been (?:successfully )?|(?:we have|we|you have) |(?:status:?|is now) )cancell?ed"
                    + "|\\b(?:wurde|haben|ist)(?: [^\\s.,]+){0,6} storniert(?! werden)");
    private static final Pattern REFERENCE =
            compile("(?:\\b(?:booking|reservation|confirmation|order|invoice|reference|ref|pnr)\\b"
                    + "|\\b(?:buchung|reservierung|bestell|bestätigung|auftrag|rechnung|referenz)\\p{L}{0,10})"
                    + "(?:[.-]?\\h?(?:number|no|nr|reference|ref|code|id|nummer|is|lautet)\\b){0,2}[\\s\\h:#.]{1,10}"
                    + "(?-i:((?=[A-Z-]{0,12}\\d)[A-Z\\d][A-Z\\d-]{2,28}[A-Z\\d]|[A-Z]{6}))(?![\\p{L}\\d]|[.,/]\\d)");
    private static final String DATE =
            "(\\d{4}-\\d\\d-\\d\\d|\\d\\d?\\.\\d\\d?\\.\\d{4}|\\d\\d?(?:st|nd|rd|th|\\.)? \\p{L}{3,9}\\.?,? \\d{4}|\\p{L}{3,9}\\.? \\d\\d?(?:st|nd|rd|th)?,? \\d{4})";
    private static final String BEFORE_DATE = "(?: date| on| am)?[\\s\\h:|]{1,20}(?:\\p{L}{2,10}\\.?,? (?:den )?)??";
    private static final List<Pattern> FIRST_DAYS = List.of(
            compile("\\b(?:arrival|arriv(?:e|ing)|check[ -]?in|anreise(?:tag|datum)?|ankunft|pick[ -]?up|abholung)"
                    + BEFORE_DATE + DATE),
            compile(
                    "\\b(?:depart(?:ure|s|ing)|outbound|travel date|date of (?:travel|journey)|abfahrt|abflug|hinfahrt|hinflug|reise(?:tag|datum))"
                            + BEFORE_DATE + DATE),
            compile(
                    "(?<!(?:booked|paid|issued|ordered|placed|due|gebucht|bezahlt|bestellt) )\\b(?:on|from|am|vom) (?:\\p{L}{2,10}\\.?,? )??"
                            + DATE));
    private static final String NAME = "(?-i:\\p{Lu}[\\p{L}’'-]+(?: \\p{Lu}[\\p{L}’'-]+){0,2})";
    private static final String LODGINGS =
            "hotel, hostel, pension, guest house, guesthouse, gästehaus, gasthof, ryokan, resort, motel, inn, lodge, apartment";
    private static final String LODGING = "(?:" + LODGINGS.replace(", ", "|") + ")";
    private static final Pattern VENUE = compile("\\b(?:at|im|in der|ins|to|für das) (?:the )?((?=\\p{Lu})(?:" + NAME
            + " )?" + LODGING + "\\b(?: " + NAME + ")?)");
    private static final Pattern DESTINATION = compile("(?:\\b(?:to|nach)|→) (" + NAME + ")");
    private static final Pattern POSTAL_TOWN = compile("(?:^|,|\\n) ?\\d{4,5}(?:-\\d{3})? (" + NAME + ")");
    private static final Keywords ORDER = new Keywords("order, -bestell-");
    private static final Keywords BOOKING = new Keywords("booking-, reservation-, buchung-, reservierung-");
    private static final Keywords STAY = new Keywords("check(-| |)out, departure, anreise-, abreise-, nights, nächte");
    private static final Keywords CANCELLATION = new Keywords("cancelled, canceled, storniert");
    private static final Keywords REFERENCE_STARTS = new Keywords(
            "booking, reserv-, confirmation, order, invoice, ref-, pnr, buchung-, bestell-, bestätigung-, auftrag-, rechnung-");
    private static final Map<PurchaseKind, Keywords> KINDS = new EnumMap<>(Map.of(
            PurchaseKind.HOTEL,
                    new Keywords(LODGINGS + ", accommodation, your stay, (double|single|twin) room, airbnb, unterkunft,"
                            + " übernachtung-, -zimmer, ferienwohnung, hotel(buchung|rechnung|reservierung)"),
            PurchaseKind.FLIGHT,
                    new Keywords(
                            "flight[s], air(line|lines|ways), [hin|rück|ab]flug, flüge, flug(ticket|buchung|nummer)"),
            PurchaseKind.TRAIN, new Keywords("train, rail[way|ways], (zug|bahn)[ticket|fahrt|fahrkarte]"),
            PurchaseKind.BUS, new Keywords("[fern|flix]bus, coach ticket, bus(ticket|fahrt)"),
            PurchaseKind.CAR, new Keywords("(rental|hire) car, car (rental|hire), mietwagen-, autovermietung"),
            PurchaseKind.EVENT,
                    new Keywords("concert-, festival, theatre, theater-, konzert-, veranstaltung, eintrittskarte-")));

    private static final int MAX_CHARS = 50_000;
    private static final int HEADING_CHARS = 1000;
    private static final Keywords INVOICE = new Keywords("invoice, receipt, bill, -rechnung-, quittung, -beleg");

    /** Returns what is read of a text. A long one is a report, a contract or a book, unless it begins as an invoice. */
    static String selectPart(String text) {
        if (text.length() <= MAX_CHARS) {
            return text;
        }
        return INVOICE.occurIn(text.substring(0, HEADING_CHARS)) ? text.substring(0, MAX_CHARS) : "";
    }

    private static Pattern compile(String expression) {
        return Pattern.compile("(?iU)" + expression);
    }

    /** Finds what was paid. An advert or an offer has no such total, and neither has a text that names no transaction. */
    public Optional<Price> findTotal() {
        return LabelledTotal.find(body)
                .filter(_ -> TRANSACTION.occurIn(subject + "\n" + body)
                        && !NO_PURCHASE.matcher(subject).find()
                        && (!ADVERT.occurIn(body) || !findReference().isEmpty()));
    }

    /** Whether it says that something has been cancelled, and not only that it could be. */
    public boolean isCancellation() {
        return CANCELLED_SUBJECT.matcher(subject).find()
                || (CANCELLATION.occurIn(body)
                        && CANCELLED_BODY
                                .matcher(body)
                                .results()
                                .anyMatch(found -> !body.substring(Math.max(0, found.start() - 60), found.start())
                                        .matches("(?isU).*\\b(?:if|once|when|unless|falls|wenn|sobald)\\b[^.]*")));
    }

    /** Finds the first number of a booking or order. */
    public String findReference() {
        return REFERENCE_STARTS
                .match(REFERENCE, subject + "\n" + body)
                .map(found -> found.group(1))
                .filter(code -> !code.matches("\\d{4}-\\d\\d-\\d\\d|(?:19|20)\\d\\d|NUMBER|NUMMER|STATUS|AMOUNT"))
                .findFirst()
                .orElse("");
    }

    /** Returns the kind that the heading names, or else the first that the text does. Goods are ordered and have no day. */
    public PurchaseKind findKind() {
        String text = subject + "\n" + sender + "\n" + body;
        PurchaseKind kind = PurchaseKind.ORDER;
        int earliest = text.length();
        for (Map.Entry<PurchaseKind, Keywords> words : KINDS.entrySet()) {
            NavigableSet<Integer> starts = words.getValue().listStarts(text).headSet(earliest, false);
            if (!starts.isEmpty()) {
                earliest = starts.first();
                kind = words.getKey();
            }
        }
        if (kind == PurchaseKind.ORDER) {
            boolean isStay =
                    STAY.occurIn(text) && findFirstDay(PurchaseKind.HOTEL).isPresent();
            kind = isStay ? PurchaseKind.HOTEL : PurchaseKind.BOOKING;
        }
        boolean isInHeading = earliest < subject.length() + 1 + sender.length();
        boolean hasDay = kind != PurchaseKind.BOOKING && findFirstDay(kind).isPresent();
        boolean isOrder = isInHeading
                ? !hasDay && ORDER.occurIn(subject)
                : ORDER.occurIn(text.substring(0, earliest)) || (!hasDay && !BOOKING.occurIn(text));
        return isOrder ? PurchaseKind.ORDER : kind;
    }

    /** Finds the day of arrival at a hotel, or that on which a journey or event begins. */
    public Optional<LocalDate> findFirstDay(PurchaseKind kind) {
        var dates = new Dates(LocalDate.EPOCH, ZoneOffset.UTC);
        return FIRST_DAYS.stream()
                .filter(label -> kind != PurchaseKind.ORDER && !label.equals(FIRST_DAYS.get(kind.isJourney() ? 0 : 1)))
                .flatMap(label -> findGroups(label, body))
                .flatMap(date -> dates.parse(Tokens.fold(date).replaceAll("(?<![.,])[.,]++ ", " ")).stream())
                .map(Dates.Days::first)
                .findFirst();
    }

    /** Names what was bought: a hotel by its own name, and all else by the sender and the subject. */
    public String findName(PurchaseKind kind) {
        if (kind != PurchaseKind.HOTEL) {
            return sender.isEmpty() || subject.contains(sender) ? subject : sender + ": " + subject;
        }
        return findGroups(VENUE, subject + "\n" + body)
                .filter(name -> name.contains(" ") && !name.matches("(?i)guest house"))
                .findFirst()
                .orElse(sender.isEmpty() ? subject : sender);
    }

    /** Lists the words that may name the town of a booking, the most likely first. */
    public List<String> listTowns(PurchaseKind kind) {
        String text = subject + "\n" + body;
        if (kind == PurchaseKind.ORDER || kind.isJourney()) {
            return kind.isJourney() ? findGroups(DESTINATION, text).toList() : List.of();
        }
        Pattern afterName = compile(Pattern.quote(findName(kind)) + "(?:,| in| \\() ?(" + NAME + ")");
        Pattern afterWord = compile(
                "\\b(?:stay|room|hotel|aufenthalt|zimmer|unterkunft|pick[ -]?up|car|mietwagen) in (" + NAME + ")");
        return Stream.of(afterName, afterWord, POSTAL_TOWN)
                .flatMap(form -> findGroups(form, text))
                .toList();
    }

    /** Returns the words that may name the goods of an order. If it has other prices, the total is not theirs alone. */
    public String findGoods(PurchaseKind kind) {
        return kind == PurchaseKind.ORDER && LabelledTotal.listAmounts(body).size() == 1
                ? body.substring(0, LabelledTotal.findEnd(body))
                : "";
    }

    private static Stream<String> findGroups(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(found -> found.group(1));
    }
}
