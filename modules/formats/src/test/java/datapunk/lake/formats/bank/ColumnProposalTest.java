package datapunk.lake.formats.bank;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.StatementOptions;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class ColumnProposalTest {
    private static String propose(String table) {
        return new BankTableReader()
                .outline(new ContentHead(table.getBytes(StandardCharsets.UTF_8)), List.of())
                .map(outline -> StatementOptions.format(outline.columns()))
                .orElse("");
    }

    @Test
    void aTextMayHaveMoreDigitsThanLetters() {
        assertEquals("booked=#3;amount=#4;currency=#5;text=#2", propose("""
                0007575;Miete 654321098765 BG/000002462;22.04.2024;-18,00;EUR
                0007575;333222111333222;23.04.2024;+120,00;EUR
                """));
    }

    @Test
    void twoSidesMayBeFilledWithZeros() {
        assertEquals("booked=#1;debit=#3;credit=#4;text=#2", propose("""
                04/21/2024,Salary,0,500.00,500.00
                04/22/2024,Rent,100.00,0,400.00
                04/23/2024,Shop,20.00,0,380.00
                """));
    }

    @Test
    void aBalanceIsNotTakenForTheAmount() {
        assertEquals("booked=#1;amount=#4;text=#2", propose("""
                21-04-2024,Salary,130.44,223.77
                22-04-2024,Rent,354.21,-200.00
                23-04-2024,Shop,154.21,-2.20
                """));
    }

    @Test
    void amountsWithoutSignsHaveAColumnOfThemOrAreSpending() {
        String table = "Datum;Omschrijving;Af Bij;Bedrag\n20240421;Huur;Af;650\n20240422;Salaris;Bij;2100,50\n";

        assertEquals("booked=Datum;amount=Bedrag;sign=Af Bij;text=Omschrijving", propose(table));
        assertEquals("booked=#1;debit=#3;text=#2", propose("04/21/2024,Shop,8.19,C\n04/22/2024,Cafe,3.20,C\n"));
    }

    @Test
    void aTitleMayLookLikeAnEntry() {
        assertEquals("booked=Jour;amount=Montant;text=Libellé", propose("""
                Compte;21/04/2024;1234,37 EUR
                Jour;Libellé;Montant
                22/04/2024;Loyer;-650,00
                """));
    }

    @Test
    void theCellsCanContradictAKnownHeader() {
        assertEquals(
                "booked=Dag;amount=Soll/Haben;currency=Valuta;text=Text",
                propose("Valuta;Dag;Soll/Haben;Text\nSEK;2024-04-21;-19,99;Shop\n"));
    }

    @Test
    void anIdWithThreeNumbersIsNoDate() {
        assertEquals(
                "booked=made;amount=amount;text=description",
                propose("id,invoice,made,amount,description\ntx_9Tz1NG1,INV-1-2-2024,15Jan2024,-10,Tesco\n"));
    }

    @Test
    void measurementsGetNoProposal() {
        assertEquals("", propose("Date,Value\n2024-04-21,72.50\n2024-04-22,72.25\n"));
        assertEquals("", propose("Date,Steps,Note\n2024-04-21,7250,Rain\n2024-04-22,9100,Sun\n"));
    }
}
