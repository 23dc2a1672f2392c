package datapunk.lake.media.document;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.Charset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;

class GarbledTextTest {
    private static final String LETTER =
            "Dear Ms Reed, we confirm that your order of two kitchen chairs has left our warehouse today. ";
    private static final String RUSSIAN =
            "Уважаемая госпожа Рид, подтверждаем, что ваш заказ сегодня покинул наш склад. ";

    private static String map(String text, IntUnaryOperator font) {
        return text.chars()
                .map(font)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    /** A subset of a font numbers its characters in the order of their first use. */
    private static String number(String text, int first) {
        Map<Integer, Integer> codes = new HashMap<>();
        return map(text, c -> codes.computeIfAbsent(c, _ -> first + codes.size()));
    }

    @Test
    void theUsualFaultsOfFontsAreFoundAlsoBelowReadableText() {
        for (String garbled : List.of(
                map(LETTER, c -> c - 29),
                number(LETTER, 1),
                number(LETTER, '!'),
                number(LETTER, 0x102),
                number(LETTER, 0xe000),
                new String(RUSSIAN.getBytes(Charset.forName("windows-1251")), ISO_8859_1))) {
            assertTrue(GarbledText.isGarbled(garbled), garbled);
            assertTrue(GarbledText.isGarbled(LETTER.repeat(20) + garbled.repeat(5)), garbled);
        }
    }

    @Test
    void otherLanguagesTablesAndCodesAreNotGarbled() {
        for (String text : List.of(
                LETTER,
                RUSSIAN,
                "Szanowna Pani, potwierdzamy, że zamówienie zostało dzisiaj wysłane z naszego magazynu w Szczecinie. ",
                "Chúng tôi xác nhận rằng đơn đặt hàng của bà đã được gửi đi từ kho hôm nay. ",
                "ご注文のPDFファイルと椅子は本日倉庫から発送されました。",
                "03.04.2021 SEPA Lastschrift DE89370400440532013000 COBADEFF370 Ref. QX7KZW -12,50 EUR\n",
                "Contents . . . . . . . . ........ ______ 12\n\uf0b7 Item\n",
                "v(x) = vL(x) + vH(x) · xD−W mod P(x)\n")) {
            assertFalse(GarbledText.isGarbled(text) || GarbledText.isGarbled(text.repeat(40)), text);
        }
    }

    @Test
    void recognitionAddsToATextLayerAndReplacesAGarbledOne() {
        assertEquals(
                "Signed by Ada\nThe tenancy ends",
                PageRecogniser.merge("Signed by Ada", "The tenancy ends\nSigned by Ada", false));
        assertEquals(
                "Page 100\nDear Robin", PageRecogniser.merge("'HDU 5RELQ\nPage 100", "Dear Robin\nPage 100", true));
        assertEquals("'HDU", PageRecogniser.merge("'HDU", "", true).strip());
        assertEquals(
                "Password:\nq7Zk\nPassword:\n\nq7Zx",
                PageRecogniser.merge("Password:\nq7Zk", "Password:\n\nq7Zx", false));
    }
}
