package datapunk.lake.formats.outlook.mapi;

import datapunk.lake.formats.text.Charsets;
import java.nio.charset.Charset;
import java.util.Optional;

/** Finds the charsets that Windows means by the numbers of code pages and locales. */
final class CodePages {
    private static final int WESTERN = 1252;
    private static final int ASCII = 20127;
    private static final int UTF_8 = 65001;

    private CodePages() {}

    /** Looking for an unknown charset is slow, so the numbers for "none" and for ASCII are answered at once. */
    static Optional<Charset> findCharset(int codePage) {
        if (codePage == 0 || codePage == ASCII) {
            return Optional.empty();
        }
        return Charsets.forLabel(
                switch (codePage) {
                    case UTF_8 -> "utf-8";
                    case 932 -> "shift_jis";
                    case 936, 54936 -> "gbk";
                    case 949, 51949 -> "euc-kr";
                    case 950 -> "big5";
                    case 10000 -> "macintosh";
                    case 20866 -> "koi8-r";
                    case 21866 -> "koi8-u";
                    case 50220, 50221, 50222 -> "iso-2022-jp";
                    case 51932 -> "euc-jp";
                    default ->
                        codePage > 28590 && codePage <= 28605
                                ? "iso-8859-" + (codePage - 28590)
                                : "windows-" + codePage;
                });
    }

    /** Returns the code page in which Windows keeps text that has travelled in this one, or 0 if that says nothing. */
    static int findForInternet(int codePage) {
        return switch (codePage) {
            case 874, 932, 936, 949, 950, 1250, 1251, 1253, 1254, 1255, 1256, 1257, 1258 -> codePage;
            case 50220, 50221, 50222, 51932 -> 932;
            case 52936, 54936 -> 936;
            case 50225, 51949 -> 949;
            case 28592 -> 1250;
            case 20866, 21866, 28595 -> 1251;
            case 28597 -> 1253;
            case 28599 -> 1254;
            case 28598, 38598 -> 1255;
            case 28596 -> 1256;
            case 28594, 28603 -> 1257;
            default -> 0;
        };
    }

    /** The low ten bits of a locale are its language, such as 0x19 for Russian. */
    static int findForLocale(int locale) {
        return switch (locale & 0x3ff) {
            case 0x04 -> locale == 0x0804 || locale == 0x1004 ? 936 : 950;
            case 0x11 -> 932;
            case 0x12 -> 949;
            case 0x1e -> 874;
            case 0x05, 0x0e, 0x15, 0x18, 0x1a, 0x1b, 0x1c, 0x24 -> 1250;
            case 0x02, 0x19, 0x22, 0x23, 0x2f, 0x3f -> 1251;
            case 0x08 -> 1253;
            case 0x1f -> 1254;
            case 0x0d -> 1255;
            case 0x01, 0x20, 0x29 -> 1256;
            case 0x25, 0x26, 0x27 -> 1257;
            case 0x2a -> 1258;
            default -> WESTERN;
        };
    }
}
