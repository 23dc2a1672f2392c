package datapunk.lake.model.kind;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Texts;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class ForeignPartsTest {
    private static String removeLocation(String text, boolean isLocation) {
        return ForeignParts.remove(KindGroup.PLACES, ObservationKind.CHAT, Texts.of("", text), isLocation)
                .body();
    }

    @Test
    void aStatementIsRecognisedInAnyLayout() {
        for (String text : List.of(
                "Date,Description,Amount\n2024-03-01,Kiosk,-2.50",
                "Date,Description,Amount\n2024/03/01,Kiosk,250\n2024/03/02,Ramen,900",
                "Date  Payee  Amount\n45352  Kiosk  -2.5\n45353  Baker  12",
                "\"Buchungstag\";\"Empfänger\";\"Betrag (€)\"\n\"01.03.24\";\"Kiosk\";\"-2,50\"\n\"02.03.24\";\"Miete\";\"-1.200\"",
                "03/01/2024,KIOSK,2.49\n03/02/2024,BAKER,1.20\n03/04/2024,FUEL,61.07",
                "| Date | Payee | Amount |\n|---|---|---|\n| 1 Mar | Kiosk | £2.50 |\n| 2 Mar | Baker | £1.20 |",
                "Kontoauszug 3/2024\n01.03. 01.03. Lastschrift\nKiosk am Markt 2,50 S",
                "Statement period March\nMar 1 KIOSK $2.50\nNew balance $2.50",
                "Spent so far:\n- 1 March 2024 Kiosk -2.50\n- 2 March 2024 Baker -1.20\n- 4 March 2024 Fuel -61.07",
                "Jour;Libellé;Somme\n15/02/2021;Kiosk;-9,00",
                "Date,Merchant,GBP\n2024-03-01,Kiosk,2.49\n2024-03-02,Baker,1.20\n2024-03-04,Fuel,61.07",
                "Datum;Popis;Částka\n01.03.2024;Kiosk;2,49\n02.03.2024;Baker;1,20\n04.03.2024;Fuel;61,07",
                "Date,Who,What\n2024-03-01,Kiosk,-2.49\n2024-03-02,Baker,-1.20\n2024-03-04,Fuel,-61.07",
                "Mine\nAmount\nDate\nPayee\n-1.20\n2024-03-01\nBaker\n-2.50\n2024-03-02\nKiosk",
                "[\n {\n  \"date\": \"2024-03-01\",\n  \"amount\": -2.5,\n  \"payee\": \"Kiosk\"\n }\n]",
                "{\"text\":\"Kiosk\",\"created\":1709251200,\"amount\":-250}\n{\"created\":1709337600,\"amount\":-120}",
                "<all><tx><day>2024-03-01</day><amount ccy=\"EUR\">2.50</amount><to>Kiosk</to></tx>"
                        + "<tx><day>2024-03-02</day><amount ccy=\"EUR\">1.20</amount></tx></all>",
                "<all><tx on=\"01.03.2024\" betrag=\"2,50\" an=\"Kiosk\"/><tx on=\"02.03.2024\" betrag=\"1,20\"/></all>",
                "[{\"day\":\"2024-03-01\",\"to\":\"Kiosk\",\"value\":2.50,\"currency\":\"EUR\"},"
                        + "{\"day\":\"2024-03-02\",\"value\":12,\"currency\":\"EUR\"}]",
                "01.03.2024  Kiosk  -0,11\n02.03.2024  Kiosk  -0,12\n03.03.2024  Kiosk  -0,13",
                "<OFX><STMTTRN><TRNAMT>-2.50<NAME>Kiosk</STMTTRN>")) {
            assertTrue(BankStatements.occurIn(text), text);
            assertFalse(BankStatements.remove(text).toLowerCase(Locale.ROOT).contains("kiosk"), text);
        }
    }

    @Test
    void otherTextsWithDatesAndNumbersAreNone() {
        for (String text : List.of(
                "2024-03-01 Ran 5.25 km\n2024-03-02 Ran 6.10 km\n2024-03-04 Ran 4.75 km",
                "01.03.2024 Dentist 10.30\n02.03.2024 Choir 19.00\n04.03.2024 Train 8.15",
                "time,weight\n2024-03-01,70.25\n2024-03-02,70.41\n2024-03-03,70.12",
                "Invoice 17\nDate Item Amount\n2024-03-01 Lesson 40.00\n2024-03-08 Lesson 40.00",
                "1 March\nWe paid 12.50 for the ferry.\n2 March\nThe museum was 8.00 each.\n3 March\nRain.",
                "Feb 1, 2023 Version 12.55\nFeb 9, 2023 Version 12.56\nFeb 23, 2023 Version 12.57",
                "0.12\tMay 23, 2021\nFaster\n0.11\tMay 9, 2021\nSmaller\n0.10\tMay 1, 2021\nFirst",
                "9.0.0257  Build on Linux 18.04\n9.0.0265  Test on Linux 18.04\n9.0.0270  Move to Linux 20.04",
                "2010-12-13  Ida\nRebuilt (maker-2.59)\n2010-12-12  Ida\nRebuilt (maker-2.59)\n2010-12-10  Ida\nAgain (maker-2.59)",
                "{\"day\":\"2024-03-01\"}\n".repeat(9)
                        + "{\"name\":\"Ida\"}\n".repeat(200)
                        + "{\"currency\":\"EUR\"}\n".repeat(2),
                "date,Sleep Balance Score\n2024-03-01,81\n2024-03-02,77",
                "Date,Plant,Height\n2024-03-01,Tomato,10.00\n2024-03-02,Tomato,12.25\n2024-03-04,Tomato,14.71",
                "Datum;Gewicht;Notiz\n01.03.2024;71,00;Welpe\n02.03.2024;71,35;Welpe\n04.03.2024;71,70;Welpe",
                "[{\"date\":\"2024-03-01\",\"amount\":250,\"unit\":\"ml\"},{\"date\":\"2024-03-02\",\"amount\":300}]",
                "<Invoice><IssueDate>2024-03-01</IssueDate><DueDate>2024-03-15</DueDate><TaxAmount>1.90</TaxAmount>"
                        + "<PayableAmount>11.90</PayableAmount></Invoice>",
                "Your bank statement is ready. The fee of 2.50 is due on 1 March.")) {
            assertFalse(BankStatements.occurIn(text), text);
        }
    }

    @Test
    void theTextAroundAStatementStaysButNotItsBalances() {
        assertEquals(
                "Ask about these\n•••\nCall on Monday",
                BankStatements.remove("Ask about these\nDate | Payee | Amount\n2024-03-01 | Kiosk | -2.50\n"
                        + "2024-03-02 | Baker | -1.20\nLeft: 96.30\nCall on Monday"));
        assertEquals(
                "Ask about these\n•••\nCall on Monday",
                BankStatements.remove("Ask about these\nAmount\nPayee\nDate\n-2.50\nKiosk\n2024-03-01\n-1.20\nBaker\n"
                        + "2024-03-02\n-61.07\nFuel\n2024-03-04\nCall on Monday"));
    }

    @Test
    void aChatLosesMapLinksCoordinatesAndTheNamesOfSharedPlaces() {
        assertEquals("Meet at", removeLocation("Meet at https://maps.app.goo.gl/a1B2", false));
        assertEquals("I am at  now", removeLocation("I am at 52.5200, 13.4050 now", false));
        assertEquals(" ", removeLocation("52°31'12\"N 13°24'18\"E", false));
        assertEquals("", removeLocation("Café Nord\nHafenstraße 3", true));
        assertEquals("12.50 and 3.20 on 01.03.2024", removeLocation("12.50 and 3.20 on 01.03.2024", false));
    }
}
