package datapunk.lake.formats.text;

import java.util.Optional;

/** Decodes the encodings that occur in mail and that Java lacks: UTF-7, ISO 8859-10 and ISO 8859-14. */
final class RareEncodings {
    private static final String BASE64 = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    private static final int FIRST_HIGH = 0xa1;

    /** The characters from {@link #FIRST_HIGH} on. */
    private static final String NORDIC =
            "ĄĒĢĪĨĶ§ĻĐŠŦŽ\u00adŪŊ°ąēģīĩķ·ļđšŧž―ūŋĀÁÂÃÄÅÆĮČÉĘËĖÍÎÏÐŅŌÓÔÕÖŨØŲÚÛÜÝÞßāáâãäåæįčéęëėíîïðņōóôõöũøųúûüýþĸ";

    private static final String CELTIC =
            "Ḃḃ£ĊċḊ§Ẁ©ẂḋỲ\u00ad®ŸḞḟĠġṀṁ¶ṖẁṗẃṠỳẄẅṡÀÁÂÃÄÅÆÇÈÉÊËÌÍÎÏŴÑÒÓÔÕÖṪØÙÚÛÜÝŶßàáâãäåæçèéêëìíîïŵñòóôõöṫøùúûüýŷÿ";

    private RareEncodings() {}

    /** The text, if the label names one of these encodings. */
    static Optional<String> decode(byte[] bytes, String label) {
        return switch (Charsets.normalized(label)) {
            case "utf7", "unicode11utf7", "csunicode11utf7", "xunicode20utf7" -> Optional.of(utf7(bytes));
            case "iso885910", "latin6", "l6", "csisolatin6", "isoir157" -> Optional.of(singleBytes(bytes, NORDIC));
            case "iso885914", "latin8", "l8" -> Optional.of(singleBytes(bytes, CELTIC));
            default -> Optional.empty();
        };
    }

    private static String singleBytes(byte[] bytes, String high) {
        var text = new StringBuilder(bytes.length);
        for (byte b : bytes) {
            int code = b & 0xff;
            text.append(code < FIRST_HIGH ? (char) code : high.charAt(code - FIRST_HIGH));
        }
        return text.toString();
    }

    /** RFC 2152: a plus starts UTF-16 in base64, which ends at any other character; a closing minus is dropped. */
    private static String utf7(byte[] bytes) {
        var text = new StringBuilder(bytes.length);
        int at = 0;
        while (at < bytes.length) {
            int c = bytes[at++] & 0xff;
            if (c != '+') {
                text.append((char) c);
                continue;
            }
            int start = at;
            int bits = 0;
            int count = 0;
            while (at < bytes.length && BASE64.indexOf(bytes[at]) >= 0) {
                bits = (bits << 6) | BASE64.indexOf(bytes[at++]);
                count += 6;
                if (count >= Character.SIZE) {
                    count -= Character.SIZE;
                    text.append((char) (bits >> count));
                }
            }
            if (at == start) {
                text.append('+');
            }
            if (at < bytes.length && bytes[at] == '-') {
                at++;
            }
        }
        return text.toString();
    }
}
