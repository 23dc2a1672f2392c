package datapunk.lake.mail.render;

import datapunk.lake.bus.ingest.IngestApi.TextRange;
import datapunk.lake.bus.ingest.IngestApi.TitledText;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.owasp.html.Handler;
import org.owasp.html.HtmlStreamEventReceiver;
import org.owasp.html.HtmlStreamRenderer;

/** Records sanitised HTML and writes it without secrets. They are found in the text as it reads, across tags. */
final class HtmlEvents implements HtmlStreamEventReceiver {
    private static final Set<String> BLOCKS =
            Set.of("address blockquote br caption center dd div dl dt h1 h2 h3 h4 h5 h6 hr li ol p pre table tr ul"
                    .split(" "));
    private static final List<String> DISPLAYED = List.of("href", "alt", "title");
    private static final String INVISIBLE = "\u00ad\u034f\u200b\u200c\u200d\u2060\ufeff";

    /** Separates table cells in {@link #visible}. */
    private static final char CELL = '\t';

    private sealed interface Event {}

    private record Open(String name, Map<String, String> attributes) implements Event {}

    private record Close(String name) implements Event {}

    private record Text(String text, int offset) implements Event {}

    private final List<Event> events = new ArrayList<>();
    private final StringBuilder visible = new StringBuilder();

    /** For each character of {@link #visible}, its offset in all text events together. */
    private final IntStream.Builder offsets = IntStream.builder();

    private int length;
    private int preformatted;

    @Override
    public void openDocument() {}

    @Override
    public void closeDocument() {}

    @Override
    public void openTag(String name, List<String> pairs) {
        events.add(new Open(name, attributes(pairs)));
        preformatted += name.equals("pre") ? 1 : 0;
        separate(name);
    }

    @Override
    public void closeTag(String name) {
        events.add(new Close(name));
        preformatted -= name.equals("pre") ? 1 : 0;
        separate(name);
    }

    @Override
    public void text(String text) {
        events.add(new Text(text, length));
        for (int i = 0; i < text.length(); i++, length++) {
            char c = text.charAt(i);
            if (c <= ' ' || c == '\u00a0') {
                space(c == '\n' && preformatted > 0 ? '\n' : ' ');
            } else if (INVISIBLE.indexOf(c) < 0) {
                visible.append(c);
                offsets.add(length);
            }
        }
    }

    private void separate(String element) {
        if (BLOCKS.contains(element)) {
            space('\n');
        } else if (element.equals("td") || element.equals("th")) {
            space(CELL);
        }
    }

    /** Collapses white space, of which a line break outranks a cell's edge, and that a space. */
    private void space(char c) {
        char last = visible.isEmpty() ? '\n' : visible.charAt(visible.length() - 1);
        if (last > ' ') {
            visible.append(c);
            offsets.add(length);
        } else if (last != '\n' && c != ' ') {
            visible.setCharAt(visible.length() - 1, c);
        }
    }

    static Map<String, String> attributes(List<String> pairs) {
        Map<String, String> attributes = new LinkedHashMap<>(pairs.size());
        for (int i = 0; i < pairs.size(); i += 2) {
            attributes.putIfAbsent(pairs.get(i), pairs.get(i + 1));
        }
        return attributes;
    }

    static List<String> pairs(Map<String, String> attributes) {
        List<String> pairs = new ArrayList<>();
        attributes.forEach((name, value) -> pairs.addAll(List.of(name, value)));
        return pairs;
    }

    /** The masked HTML. Call it once. */
    String render(Secrets secrets, String subject) {
        BitSet secret = secretCharacters(secrets, subject);
        maskAttributes(secrets);
        var html = new StringBuilder();
        HtmlStreamRenderer out = HtmlStreamRenderer.create(html, Handler.DO_NOTHING);
        out.openDocument();
        for (Event event : events) {
            switch (event) {
                case Open open -> out.openTag(open.name(), pairs(open.attributes()));
                case Close close -> out.closeTag(close.name());
                case Text text -> out.text(Secrets.replace(text.text(), text.offset(), secret));
            }
        }
        out.closeDocument();
        return html.toString();
    }

    /** A name and its value may be in adjacent cells, so cells are read both as words and as lines. */
    private BitSet secretCharacters(Secrets secrets, String subject) {
        String text = visible.toString();
        List<TitledText> readings = Stream.of(text.replace(CELL, ' '), text.replace(CELL, '\n'))
                .distinct()
                .map(reading -> new TitledText(subject, reading))
                .toList();
        int[] at = offsets.build().toArray();
        var secret = new BitSet();
        for (List<TextRange> ranges : secrets.finder().apply(readings)) {
            ranges.stream().filter(range -> range.to() > range.from()).forEach(range -> {
                int last = range.to() - 1;
                secret.set(at[range.from()], at[last] + (text.charAt(last) > ' ' ? 1 : 0));
            });
        }
        return secret;
    }

    /** A link shows its target as a tooltip. One with a secret would no longer work, so it is not clickable. */
    private void maskAttributes(Secrets secrets) {
        List<Map<String, String>> elements = events.stream()
                .flatMap(event -> event instanceof Open open ? Stream.of(open.attributes()) : Stream.empty())
                .toList();
        Iterator<String> masked = secrets.mask(elements.stream()
                        .flatMap(attributes -> DISPLAYED.stream()
                                .filter(attributes::containsKey)
                                .map(attributes::get))
                        .map(value -> new TitledText("", value))
                        .toList())
                .iterator();
        for (Map<String, String> attributes : elements) {
            String target = attributes.get("href");
            DISPLAYED.forEach(name -> attributes.computeIfPresent(name, (_, _) -> masked.next()));
            if (target != null) {
                String shown = attributes.getOrDefault("href", "");
                attributes.put("title", shown);
                if (shown.equals(target)) {
                    attributes.put("target", "_blank");
                    attributes.put("rel", "noopener noreferrer");
                } else {
                    attributes.remove("href");
                }
            }
        }
    }
}
