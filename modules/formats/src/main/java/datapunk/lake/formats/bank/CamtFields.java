package datapunk.lake.formats.bank;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The texts within one element of a CAMT file, by their paths below it, as in {@code Acct/Id/IBAN}. */
final class CamtFields {
    private static final int MAX_FIELDS = 500;
    private static final Pattern NUMBER = Pattern.compile("[-+]?(\\d{1,20}\\.?\\d{0,20}|\\.\\d{1,20})");

    private final Map<String, String> texts = new LinkedHashMap<>();
    private long length;

    /** Adds a text. Those with the same path are joined. */
    void add(String path, String text) {
        length += path.length() > StatementText.MAX_NAME ? StatementText.MAX_LENGTH + 1 : text.length();
        if (!text.isEmpty() && !isTooLong()) {
            texts.merge(path, text, (first, second) -> first + " " + second);
        }
    }

    boolean isTooLong() {
        return length > StatementText.MAX_LENGTH || texts.size() >= MAX_FIELDS;
    }

    /** Returns the text of the first of these paths that has one, or an empty one. */
    String get(String... paths) {
        for (String path : paths) {
            String text = texts.get(path);
            if (text != null) {
                return text;
            }
        }
        return "";
    }

    Map<String, String> getAll() {
        return texts;
    }

    /** Returns {@code Amt} with the sign of {@code CdtDbtInd}, if both are valid. */
    Optional<BigDecimal> readAmount() {
        String side = get("CdtDbtInd");
        return readNumber("Amt")
                .filter(_ -> side.equals("DBIT") || side.equals("CRDT"))
                .map(amount -> side.equals("DBIT") ? amount.abs().negate() : amount.abs());
    }

    Optional<BigDecimal> readNumber(String path) {
        return Optional.of(get(path))
                .filter(text -> !text.isEmpty() && NUMBER.matcher(text).matches())
                .map(BigDecimal::new);
    }
}
