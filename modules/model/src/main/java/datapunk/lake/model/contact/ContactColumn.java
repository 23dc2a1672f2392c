package datapunk.lake.model.contact;

import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;

/** What a column of an address book holds, by its name in English, German, French, Spanish, Italian or Dutch. */
public enum ContactColumn {
    DISPLAY_NAME("displayname|fullname|anzeigename|nomaafficher|nomcomplet|nombremostrado|nombrecompleto|weergavenaam"),
    FIRST_NAME("firstname|givenname|vorname|prenom|nombre|nome|voornaam"),
    MIDDLE_NAME("middlename|weiterevornamen|deuxiemeprenom|segundonombre|secondonome|middelstenaam|tussenvoegsel"),
    LAST_NAME("lastname|familyname|surname|nachname|nom|nomdefamille|apellidos?|cognome|achternaam"),
    SUFFIX("suffixe?|sufijo|suffisso|achtervoegsel"),
    NICKNAME("nickname|spitzname|surnom|apodo|soprannome|bijnaam"),
    COMPANY("company|organi[sz]ation|firma|societe|organizacion|empresa|societa|bedrijf"),
    JOB(
            "jobtitle|position|department|abteilung|service|profession|puesto|departamento|posizione|reparto|functie|afdeling"),
    BIRTHDAY("birthday|geburtstag|anniversaire|cumpleanos|compleanno|verjaardag"),
    NOTES("notes?|notizen|notas|notities"),
    LINK("webpage.?|website|url|webseite.?|pageweb.?|paginaweb.?|webpagina.?"),
    /** Outlook has a type and a display name for each address. */
    IGNORED(".*(typ|displayname|angezeigter|nomcomplet|tipo|nombre|nome|naam).*"),
    MAIL(".*(email|messagerie|adresseelectronique|correoelectronico|postaelettronica).*"),
    PHONE(".*(phone|telefo|mobil|cellulare|handy|fax|telecopie|pager).*"),
    ADDRESS(
            ".*(street|address|city|state|postalcode|zipcode|country|stra(ss|ß)e|postleitzahl|ville|codepostal|pays|calle|ciudad"
                    + "|codigopostal|citta|straat|plaats|postcode).*|(ort|region|land|rue|via).*"),
    OTHER(".*");

    private static final Pattern NOT_A_LETTER = Pattern.compile("[^\\p{L}0-9]");
    private static final int LONGEST = 80;

    private final Pattern names;

    ContactColumn(String names) {
        this.names = Pattern.compile(names);
    }

    /** Whether a column of this name may have this meaning; faster than {@link #of}. */
    public boolean isMeaningOf(String name) {
        return name.length() <= LONGEST
                && !name.isEmpty()
                && !Character.isDigit(name.charAt(0))
                && names.matcher(plain(name)).matches();
    }

    private static String plain(String name) {
        return NOT_A_LETTER
                .matcher(Normalizer.normalize(name, Normalizer.Form.NFD))
                .replaceAll("")
                .toLowerCase(Locale.ROOT);
    }

    /** The meaning of the column with this name. */
    public static ContactColumn of(String name) {
        if (name.length() > LONGEST) {
            return OTHER;
        }
        String plain = plain(name);
        for (ContactColumn column : values()) {
            if (column.names.matcher(plain).matches()) {
                return column;
            }
        }
        return OTHER;
    }
}
