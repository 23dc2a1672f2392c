package datapunk.lake.mail.query;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Gives one form to the mobile numbers that have two.
 *
 * <p>When a country changes its numbering plan, old cards and WhatsApp keep the former digits. libphonenumber knows only
 * today's plans, and takes Argentina's 9, which callers from abroad dial, for a part of the number. For example,
 * {@code +553195550144} becomes {@code +5531995550144}, but the landline {@code +553135550144} stays as it is.
 */
final class MobileForms {
    private record Rule(Pattern form, String replacement) {
        Rule(String form, String replacement) {
            this(Pattern.compile(form), replacement);
        }
    }

    private static final List<Rule> RULES = List.of(
            // Mexico has dropped the 1 of calls from abroad, and the national prefixes 01, 044 and 045.
            new Rule("\\+52(?:0?1|04[45])(\\d{10})", "+52$1"),
            // In Argentina, the ten digits are unique without the 9.
            new Rule("\\+549(\\d{10})", "+54$1"),
            // Brazil has added a 9 after the area code. Landlines begin with 2 to 5.
            new Rule("\\+55([1-9]{2})([6-9]\\d{7})", "+55$19$2"),
            // Côte d'Ivoire has added the code of the operator, which follows from the second digit.
            new Rule("\\+225([04-9][0-3]\\d{6})", "+22501$1"),
            new Rule("\\+225([04-9][4-6]\\d{6})", "+22505$1"),
            new Rule("\\+225([04-9][7-9]\\d{6})", "+22507$1"),
            // Benin has added 01, and Cameroon 6.
            new Rule("\\+229([2-9]\\d{7})", "+22901$1"),
            new Rule("\\+237([5-9]\\d{7})", "+2376$1"));

    private MobileForms() {}

    /** Returns the one form of a number with a plus, and any other digits unchanged. */
    static String unify(String digits) {
        for (Rule rule : RULES) {
            Matcher number = rule.form().matcher(digits);
            if (number.matches()) {
                return number.replaceFirst(rule.replacement());
            }
        }
        return digits;
    }
}
