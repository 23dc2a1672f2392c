package datapunk.lake.formats.booking;

import datapunk.lake.formats.limit.ItemBudget;
import datapunk.lake.formats.text.BoundedHtml;
import datapunk.lake.formats.text.HtmlText;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;
import org.jsoup.parser.Parser;

/** Finds the things that an HTML text describes in JSON-LD or microdata. */
final class HtmlMarkup {
    private static final int MAX_TEXT = 1000;
    /** What a step through the tree costs the budget. */
    private static final int STEP_BYTES = 8;

    private static final Pattern WRAPPER = Pattern.compile("(//\\s*)?(<!\\[CDATA\\[|<!--)");
    private static final Pattern VOID_TAG = Pattern.compile("(?i)<(meta|link)\\b");

    /** An action describes what the reader could book, and not what is booked. */
    private static final Set<String> IGNORED = Set.of("potentialaction", "action", "@context");

    private final ItemBudget budget;

    private HtmlMarkup(ItemBudget budget) {
        this.budget = budget;
    }

    /** Lists all things once, each before those within it. */
    static List<Thing> listThings(String html, ItemBudget budget) {
        // A browser moves a meta element out of its table, and so out of its item. A hidden input stays.
        Document document = BoundedHtml.parse(VOID_TAG.matcher(html).replaceAll("<input type=hidden "), budget);
        budget.check();
        List<Thing> roots = new ArrayList<>();
        for (Element script : document.select("script[type*=ld+json]")) {
            String json = WRAPPER.matcher(script.data()).replaceAll(" ");
            roots.addAll(LenientJson.parse(json.contains("\"") ? json : Parser.unescapeEntities(json, true), budget));
        }
        roots.addAll(new HtmlMarkup(budget).readMicrodata(document));
        List<Thing> things = flatten(roots);
        resolveReferences(things);
        return things;
    }

    private static List<Thing> flatten(List<Thing> roots) {
        Set<Thing> seen = new LinkedHashSet<>();
        Deque<Thing> pending = new ArrayDeque<>(roots);
        while (!pending.isEmpty()) {
            Thing thing = pending.pop();
            if (seen.add(thing)) {
                for (String name : thing.listNames()) {
                    if (!IGNORED.contains(name)) {
                        thing.listNested(name).reversed().forEach(pending::push);
                    }
                }
            }
        }
        return List.copyOf(seen);
    }

    /** Gives an object that has only an {@code @id} the properties of the one that it refers to. */
    private static void resolveReferences(List<Thing> things) {
        Map<String, Thing> described = new HashMap<>();
        things.stream()
                .filter(thing -> thing.listNames().size() > 1)
                .forEach(thing -> described.putIfAbsent(thing.getText("@id"), thing));
        for (Thing thing : things) {
            Thing target = described.get(thing.getText("@id"));
            if (target != null && thing.listNames().equals(Set.of("@id"))) {
                thing.complete(target);
            }
        }
    }

    private List<Thing> readMicrodata(Document document) {
        var items = new IdentityHashMap<Element, Thing>();
        Map<String, List<Thing>> referrers = new HashMap<>();
        List<Thing> roots = new ArrayList<>();
        for (Element element : document.select("[itemscope], [itemtype]")) {
            var item = new Thing(budget);
            item.add("@type", element.attr("itemtype"));
            items.put(element, item);
            for (String id : splitWords(element.attr("itemref"))) {
                referrers.computeIfAbsent(id, _ -> new ArrayList<>()).add(item);
            }
        }
        Thing last = null;
        for (Element element : document.select("[itemscope], [itemtype], [itemprop]")) {
            Thing item = items.get(element);
            List<String> names = splitWords(element.attr("itemprop"));
            List<Thing> owners = names.isEmpty() ? List.of() : findOwners(element, items, referrers);
            if (!names.isEmpty() && owners.isEmpty() && last != null) {
                // Broken HTML has ended its item early, as a div within a paragraph does.
                owners = List.of(last);
            }
            if (!owners.isEmpty()) {
                Object value = item == null ? readValue(element) : item;
                owners.forEach(owner -> names.forEach(name -> owner.add(name, value)));
            } else if (item != null) {
                roots.add(item);
                last = item;
            }
        }
        return roots;
    }

    /** Finds the item around a property, and those that refer to it with {@code itemref}. */
    private List<Thing> findOwners(Element property, Map<Element, Thing> items, Map<String, List<Thing>> referrers) {
        List<Thing> owners = new ArrayList<>();
        for (Element element = property; element != null; element = element.parent()) {
            Thing item = items.get(element);
            if (item != null && !element.equals(property)) {
                owners.add(item);
                break;
            }
            List<Thing> referring = referrers.getOrDefault(element.id(), List.of());
            budget.spend(STEP_BYTES * (1L + referring.size()) + element.id().length());
            owners.addAll(referring);
        }
        return owners;
    }

    private String readValue(Element element) {
        for (String attribute : List.of("content", "datetime", "value")) {
            if (element.hasAttr(attribute)) {
                return element.attr(attribute);
            }
        }
        element.forEachNode(this::payForVisit);
        String text = HtmlText.of(element, MAX_TEXT);
        return text.isBlank() ? element.attr("href") : text;
    }

    /** The text of a property is read again for each property around it. */
    private void payForVisit(Node node) {
        String examined = node instanceof TextNode words ? words.getWholeText() : node.attr("style");
        budget.spend(STEP_BYTES + examined.length());
    }

    private List<String> splitWords(String text) {
        List<String> words = text.isBlank() ? List.of() : List.of(text.strip().split("\\s+"));
        budget.spend(text.length() + (long) ItemBudget.OBJECT_BYTES * words.size());
        return words;
    }
}
