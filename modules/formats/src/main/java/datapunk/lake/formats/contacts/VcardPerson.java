package datapunk.lake.formats.contacts;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.limit.ItemBudget;
import datapunk.lake.formats.vobject.Component;
import datapunk.lake.formats.vobject.Property;
import datapunk.lake.formats.vobject.RepeatedKeys;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Makes a contact of each card in one file. */
final class VcardPerson {
    private static final Feed FEED = new Feed("vcf", Feed.Precision.DAY, false);

    /** What changes with the program that writes the file, or is a label of another property. */
    private static final Set<String> ELSEWHERE = Set.of("VERSION", "PRODID", "X-ABLABEL");

    /** Types that say nothing to a person. */
    private static final Set<String> TECHNICAL = Set.of("internet", "pref", "voice", "x-internet", "other");

    /** What a character of a label costs the budget. Each property of its group repeats it, in the text and in JSON. */
    private static final int LABEL_COST = 32;

    private final RepeatedKeys keys = new RepeatedKeys();
    private final RepeatedKeys uids = new RepeatedKeys();
    private final boolean isLocation;

    /** The cards of a file that only shares a location are marked as such. */
    VcardPerson(boolean isLocation) {
        this.isLocation = isLocation;
    }

    /** The contact of the file's next card. */
    ItemRecord item(Component card) {
        Map<String, String> labels = labels(card);
        var budget = new ItemBudget();
        for (Property property : card.properties()) {
            budget.spend((long) LABEL_COST
                    * labels.getOrDefault(property.group(), "").length());
            budget.spendOnParts(property.value(), ',');
        }
        var person = new Person(name(card));
        addNames(card, person);
        for (Property phone : card.all("TEL")) {
            String number = phone.text();
            person.addPhone(number.startsWith("tel:") ? number.substring(4) : number, label(phone, labels));
        }
        for (Property mail : card.all("EMAIL")) {
            person.addMail(withoutScheme(mail.text()), label(mail, labels));
        }
        for (Property address : card.all("ADR")) {
            person.addLine(join(", ", address.parts(';')).replace("\n", ", "), label(address, labels));
        }
        for (Property other : card.all("RELATED", "X-ABRELATEDNAMES", "X-ABDATE", "ANNIVERSARY", "X-ANNIVERSARY")) {
            String label = label(other, labels);
            person.addLine(
                    other.text(), label.isEmpty() && other.name().endsWith("ANNIVERSARY") ? "Anniversary" : label);
        }
        for (Property link : card.all("URL", "X-SOCIALPROFILE")) {
            person.addLink(link.text());
        }
        String birthday = Birthday.of(card.text("BDAY"));
        person.addLine(birthday, "Birthday");
        card.all("NOTE").forEach(note -> person.addLine(note.text(), ""));
        var attributes = new AttributesBuilder();
        card.addTo(attributes, ELSEWHERE, labels);
        if (!birthday.isEmpty()) {
            attributes.put("birthday", birthday);
        }
        if (isLocation) {
            attributes.putJson("isLocation", "true");
        }
        String uid = card.text("UID");
        if (!uid.isEmpty()
                && !uids.addition(uid, Person.withSingleBlanks(name(card))).isEmpty()) {
            attributes.putJson("sharedUid", "true");
        }
        return person.item(FEED, uid, keys, attributes.build(), card.position());
    }

    private static String withoutScheme(String mail) {
        return mail.regionMatches(true, 0, "mailto:", 0, 7) ? mail.substring(7) : mail;
    }

    /** The name as it is written, or made of its parts, or else what there is instead of a name. */
    private static String name(Component card) {
        String name = card.text("FN");
        if (name.isEmpty()) {
            List<String> parts = card.first("N").map(n -> n.parts(';')).orElse(List.of());
            var inOrder = new ArrayList<String>();
            for (int part : new int[] {3, 1, 2, 0, 4}) {
                inOrder.add(part < parts.size() ? parts.get(part) : "");
            }
            name = join(" ", inOrder);
        }
        for (String instead : List.of("NICKNAME", "ORG", "EMAIL", "TEL")) {
            name = name.isEmpty()
                    ? join(", ", card.first(instead).map(p -> p.parts(';')).orElse(List.of()))
                    : name;
        }
        return name;
    }

    private static void addNames(Component card, Person person) {
        for (Property nickname :
                card.all("NICKNAME", "X-MAIDENNAME", "X-PHONETIC-FIRST-NAME", "X-PHONETIC-LAST-NAME")) {
            nickname.parts(',').forEach(person::addName);
        }
        for (Property job : card.all("ORG", "TITLE", "ROLE")) {
            person.addLine(join(", ", job.parts(';')), "");
        }
    }

    private static String join(String separator, List<String> parts) {
        return String.join(
                separator, parts.stream().filter(part -> !part.isBlank()).toList());
    }

    /** What the person calls the properties of each group; Apple marks its own names: {@code _$!<HomePage>!$_}. */
    private static Map<String, String> labels(Component card) {
        var labels = new HashMap<String, String>();
        for (Property label : card.all("X-ABLABEL")) {
            String text = label.text();
            boolean marked = text.length() >= 8 && text.startsWith("_$!<") && text.endsWith(">!$_");
            labels.put(label.group(), marked ? text.substring(4, text.length() - 4) : text);
        }
        return labels;
    }

    private static String label(Property property, Map<String, String> labels) {
        String own = labels.get(property.group());
        if (own != null && !property.group().isEmpty()) {
            return own;
        }
        var types = new ArrayList<String>();
        for (String type : property.parameter("TYPE").toLowerCase(Locale.ROOT).split(",", 20)) {
            if (!TECHNICAL.contains(type)) {
                types.add(type);
            }
        }
        return join(" ", types);
    }
}
