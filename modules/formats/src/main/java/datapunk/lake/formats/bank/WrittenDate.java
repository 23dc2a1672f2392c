package datapunk.lake.formats.bank;

import datapunk.lake.formats.bank.Payment.PaymentTime;
import datapunk.lake.formats.csv.CsvCell;
import datapunk.lake.formats.csv.CsvTimestamp;
import datapunk.lake.formats.csv.CsvTimestamp.Order;
import datapunk.lake.formats.csv.SerialDays;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.regex.Pattern;

/** Recognises the dates of a statement before their order is known. */
final class WrittenDate {
    private static final int MIN_DIGITS = 3;
    private static final int MAX_LENGTH = 40;
    private static final int COMPACT_DATE = "yyyymmdd".length();
    private static final int COMPACT_TIME = "yyyymmddhhmmss".length();
    private static final int SERIAL_DIGITS = 5;
    private static final Pattern SERIAL = Pattern.compile("\\d{5}([.,]\\d{1,15})?");

    /** The parser skips unknown words, so it would find three numbers in {@code tx_9T1N1} or {@code INV-1-2-2024}. */
    private static final Pattern IDENTIFIER = Pattern.compile("[A-Za-z]+[-_#]?\\d|\\d+[A-Za-z]+\\d");

    private WrittenDate() {}

    /** Prepares a date for the parser. Some tables have OFX's times, as in {@code 20091224120000[0:GMT]}, which are filler. */
    static CsvCell toCell(String date) {
        return CsvCell.of(date.indexOf('[') == COMPACT_TIME ? date.substring(0, COMPACT_DATE) : replaceSerial(date));
    }

    /** A spreadsheet may have saved a date as its number of days. */
    private static String replaceSerial(String date) {
        boolean startsWithDays = date.length() >= SERIAL_DIGITS
                && Character.isDigit(date.charAt(2))
                && Character.isDigit(date.charAt(SERIAL_DIGITS - 1));
        if (!startsWithDays || !SERIAL.matcher(date).matches()) {
            return date;
        }
        CsvCell days = CsvCell.of(date.replace(',', '.'));
        return SerialDays.isDate(days.number())
                ? DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(
                        Instant.ofEpochMilli(SerialDays.date(days)).atOffset(ZoneOffset.UTC))
                : date;
    }

    /** Whether a text is a number that the parser would take for seconds since 1970. */
    static boolean isLongNumber(String text) {
        return text.length() > COMPACT_DATE
                && text.length() < COMPACT_TIME
                && AccountNumbers.countDigits(text) == text.length();
    }

    /** Whether a cell is a date in any order. */
    static boolean isDate(String cell) {
        int digits = AccountNumbers.countDigits(cell);
        boolean isNumber = digits == cell.length();
        if (digits < MIN_DIGITS || cell.length() > MAX_LENGTH || (isNumber && digits != COMPACT_DATE)) {
            return false;
        }
        var parser = new CsvTimestamp(Order.DAY_MONTH_YEAR);
        boolean isValid = parser.parse(toCell(cell))
                || (parser.numericDate().isPresent()
                        && (parser.reorder(Order.MONTH_DAY_YEAR) || parser.reorder(Order.YEAR_MONTH_DAY)));
        return isValid
                && !(parser.numericDate().isPresent()
                        && IDENTIFIER.matcher(cell).lookingAt())
                && PaymentTime.of(parser).isPlausible()
                && (isNumber || WrittenAmount.parse(cell).isEmpty());
    }
}
