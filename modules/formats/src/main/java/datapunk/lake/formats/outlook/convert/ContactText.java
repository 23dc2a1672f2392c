package datapunk.lake.formats.outlook.convert;

import datapunk.lake.formats.outlook.mapi.MapiProperties;
import datapunk.lake.formats.outlook.mapi.MapiProperty;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes a contact as a vCard. It has no UID, like the cards that Outlook saves. */
public final class ContactText {
    private static final List<Map.Entry<MapiProperty, String>> SINGLE_VALUES = List.of(
            Map.entry(MapiProperty.DISPLAY_NAME, "FN"),
            Map.entry(MapiProperty.NICKNAME, "NICKNAME"),
            Map.entry(MapiProperty.JOB_TITLE, "TITLE"),
            Map.entry(MapiProperty.PROFESSION, "ROLE"),
            Map.entry(MapiProperty.MOBILE_PHONE, "TEL;TYPE=CELL"),
            Map.entry(MapiProperty.HOME_PHONE, "TEL;TYPE=HOME"),
            Map.entry(MapiProperty.HOME_PHONE_2, "TEL;TYPE=HOME"),
            Map.entry(MapiProperty.WORK_PHONE, "TEL;TYPE=WORK"),
            Map.entry(MapiProperty.WORK_PHONE_2, "TEL;TYPE=WORK"),
            Map.entry(MapiProperty.COMPANY_PHONE, "TEL;TYPE=WORK"),
            Map.entry(MapiProperty.PRIMARY_PHONE, "TEL;TYPE=PREF"),
            Map.entry(MapiProperty.OTHER_PHONE, "TEL"),
            Map.entry(MapiProperty.CAR_PHONE, "TEL;TYPE=CAR"),
            Map.entry(MapiProperty.PAGER, "TEL;TYPE=PAGER"),
            Map.entry(MapiProperty.HOME_FAX, "TEL;TYPE=HOME,FAX"),
            Map.entry(MapiProperty.WORK_FAX, "TEL;TYPE=WORK,FAX"),
            Map.entry(MapiProperty.PERSONAL_PAGE, "URL;TYPE=HOME"),
            Map.entry(MapiProperty.BUSINESS_PAGE, "URL;TYPE=WORK"),
            Map.entry(MapiProperty.CHAT_ADDRESS, "IMPP"),
            Map.entry(MapiProperty.SPOUSE, "RELATED;TYPE=SPOUSE"));

    private ContactText() {}

    /** Returns the card of a contact. */
    public static InputStream write(MapiProperties contact) throws IOException {
        var card = new VobjectText(contact.getBudget()).addRaw("BEGIN", "VCARD").addRaw("VERSION", "3.0");
        card.addParts(
                "N",
                contact.readTexts(
                        MapiProperty.SURNAME,
                        MapiProperty.GIVEN_NAME,
                        MapiProperty.MIDDLE_NAME,
                        MapiProperty.NAME_PREFIX,
                        MapiProperty.NAME_SUFFIX));
        card.addParts("ORG", contact.readTexts(MapiProperty.COMPANY, MapiProperty.DEPARTMENT));
        for (Map.Entry<MapiProperty, String> value : SINGLE_VALUES) {
            card.addText(value.getValue(), contact.readText(value.getKey()));
        }
        addEmail(card, contact.readText(MapiProperty.EMAIL_1), contact.readText(MapiProperty.EMAIL_1_SHOWN));
        addEmail(card, contact.readText(MapiProperty.EMAIL_2), contact.readText(MapiProperty.EMAIL_2_SHOWN));
        addEmail(card, contact.readText(MapiProperty.EMAIL_3), contact.readText(MapiProperty.EMAIL_3_SHOWN));
        addAddress(
                card,
                "HOME",
                contact,
                MapiProperty.HOME_BOX,
                MapiProperty.HOME_STREET,
                MapiProperty.HOME_CITY,
                MapiProperty.HOME_STATE,
                MapiProperty.HOME_POSTCODE,
                MapiProperty.HOME_COUNTRY);
        addAddress(
                card,
                "WORK",
                contact,
                MapiProperty.WORK_BOX,
                MapiProperty.WORK_STREET,
                MapiProperty.WORK_CITY,
                MapiProperty.WORK_STATE,
                MapiProperty.WORK_POSTCODE,
                MapiProperty.WORK_COUNTRY);
        addAddress(
                card,
                "OTHER",
                contact,
                MapiProperty.OTHER_BOX,
                MapiProperty.OTHER_STREET,
                MapiProperty.OTHER_CITY,
                MapiProperty.OTHER_STATE,
                MapiProperty.OTHER_POSTCODE,
                MapiProperty.OTHER_COUNTRY);
        addDay(card, "BDAY", contact.readTime(MapiProperty.LOCAL_BIRTHDAY, MapiProperty.BIRTHDAY));
        addDay(card, "ANNIVERSARY", contact.readTime(MapiProperty.LOCAL_ANNIVERSARY, MapiProperty.ANNIVERSARY));
        card.addText("NOTE", ItemBody.readPlain(contact));
        card.addCategories(contact);
        card.addTime("REV", contact.readTime(MapiProperty.MODIFICATION_TIME));
        return card.addRaw("END", "VCARD").open();
    }

    /** For a colleague, the address is that within Exchange, and the shown one is the real one. */
    private static void addEmail(VobjectText card, String address, String shown) {
        card.addText("EMAIL", Participant.isAddress(address) || !Participant.isAddress(shown) ? address : shown);
    }

    /** A vCard has one more part after the post office box, which Outlook lacks. */
    private static void addAddress(VobjectText card, String type, MapiProperties contact, MapiProperty... parts)
            throws IOException {
        List<String> texts = contact.readTexts(parts);
        texts.add(1, "");
        card.addParts("ADR;TYPE=" + type, texts);
    }

    private static void addDay(VobjectText card, String name, Optional<Instant> midnight) {
        midnight.ifPresent(
                known -> card.addRaw(name, VobjectText.findNearestDay(known).toString()));
    }
}
