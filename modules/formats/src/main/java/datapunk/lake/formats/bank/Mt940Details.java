package datapunk.lake.formats.bank;

import datapunk.lake.model.MaskedNumber;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads field 86 of MT940, which describes an entry. German banks number its parts, as in {@code 166?00GUTSCHRIFT?20Rent?32Ida
 * Brandt}. Dutch banks name them, as in {@code /NAME/Ida Brandt/REMI/Rent}. Others write free text.
 */
final class Mt940Details {
    private static final Pattern NUMBERED = Pattern.compile("\\s*+(\\d{3})?\\s*+([?>~^<])\\d\\d");
    private static final Pattern NAMED = Pattern.compile(
            "/(EREF|PREF|MARF|CSID|BENM|ORDP|NAME|ADDR|REMI|ISDT|TRTP|IBAN|BIC|CNTP|RTRN|PURP|ULT[BCD]|SVCL|ACCW)(?=/)");
    private static final Pattern SEPA_LABEL = Pattern.compile("(?=(?:[EKM]REF|CRED|DEBT|SVWZ|ABW[AE])\\+)");
    private static final Pattern ACCOUNT_IN_FRONT =
            Pattern.compile("^\\s*(?:GIRO\\s+)?(?:P?\\d{6,11}|\\d\\d\\.\\d\\d\\.\\d\\d\\.\\d{3})(?![\\d.,])");

    /** A line of free text that is shorter than this was not broken in the middle of a word. */
    private static final int FULL_LINE = 60;

    private Mt940Details() {}

    /**
     * Adds the parts of the field to a payment.
     *
     * @param decode decodes a text after its lines are joined
     */
    static void describe(Payment payment, List<String> lines, UnaryOperator<String> decode) {
        String joined = decode.apply(String.join("", lines));
        Matcher numbered = NUMBERED.matcher(joined);
        if (numbered.lookingAt()) {
            payment.keep("code", Objects.requireNonNullElse(numbered.group(1), ""));
            readNumbered(payment, joined.substring(numbered.start(2)), numbered.group(2));
        } else if (NAMED.matcher(joined.strip()).lookingAt()) {
            readNamed(payment, joined);
            if (payment.counterparty.isEmpty() && payment.purpose.isEmpty()) {
                payment.purpose = AccountNumbers.maskStrictly(joined);
            }
        } else {
            String text = decode.apply(lines.stream()
                    .map(line -> line.length() < FULL_LINE ? line + " " : line)
                    .collect(Collectors.joining()));
            payment.purpose = ACCOUNT_IN_FRONT.matcher(text).replaceFirst(number -> MaskedNumber.of(number.group()));
        }
    }

    private static void readNumbered(Payment payment, String text, String separator) {
        var purpose = new StringBuilder();
        var name = new StringBuilder();
        for (String part : text.substring(1).split(Pattern.quote(separator) + "(?=\\d\\d)", -1)) {
            int number = Integer.parseInt(part, 0, 2, 10);
            String value = part.substring(2);
            if ((number >= 20 && number <= 29) || (number >= 60 && number <= 65)) {
                purpose.append(value);
            } else if (number == 32 || number == 33) {
                name.append(value);
            } else {
                payment.type = number == 0 ? value + " " + payment.type : payment.type;
                // 30 is the bank's code. Several numbers are in use for the account.
                boolean mayBeAccount =
                        number != 30 && (number == 31 || value.strip().matches("[A-Z]{0,2}\\d{7,}"));
                payment.keep(
                        "?" + part.substring(0, 2), mayBeAccount ? AccountNumbers.maskField(value) : value.strip());
            }
        }
        payment.counterparty = name.isEmpty() ? payment.others.getOrDefault("?00", "") : name.toString();
        payment.purpose = SEPA_LABEL.matcher(purpose).replaceAll(" ");
    }

    private static void readNamed(Payment payment, String text) {
        List<MatchResult> labels = NAMED.matcher(text).results().toList();
        for (int i = 0; i < labels.size(); i++) {
            String label = labels.get(i).group(1);
            String part = text.substring(
                    labels.get(i).end(),
                    i + 1 < labels.size() ? labels.get(i + 1).start() : text.length());
            String value = part.replaceFirst("^/(USTD//)?", "").replaceFirst("/\\s*$", "");
            String[] party = value.split("/", -1); // The account, BIC, name and town.
            if (label.equals("NAME") && payment.counterparty.isEmpty()) {
                payment.counterparty = value;
            } else if (label.equals("REMI")) {
                payment.purpose += " " + value;
            } else if (label.equals("CNTP") && party.length > 2) {
                payment.counterparty = party[2];
                payment.keep(label, AccountNumbers.maskField(party[0]) + value.substring(party[0].length()));
            } else {
                payment.type = label.equals("TRTP") ? value + " " + payment.type : payment.type;
                payment.keep(
                        label, label.equals("IBAN") || label.equals("ACCW") ? AccountNumbers.maskField(value) : value);
            }
        }
    }
}
