package datapunk.lake.mail.render;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.owasp.html.CssSchema;
import org.owasp.html.HtmlPolicyBuilder;
import org.owasp.html.HtmlSanitizer;
import org.owasp.html.HtmlTextEscapingMode;
import org.owasp.html.PolicyFactory;

/**
 * Sanitises the HTML of one email, so that it runs nothing and loads nothing, and counts what was removed. An inline
 * image gets the number of its part as {@code data-part} instead of a source. On request, a remote image gets its
 * address as {@code data-remote}.
 */
final class SafeHtml {
    /** The sanitiser drops the text of anything nested deeper. */
    private static final int DEEPEST = 256;

    /** Limits the memory for one email. */
    private static final int MOST_ELEMENTS = 50_000;

    /** The sanitiser compares all attributes of an element with each other. */
    private static final int MOST_ATTRIBUTES = 100;

    private static final String PART = "data-part";
    private static final String ADDRESS = "data-remote";
    private static final Pattern LOADABLE = Pattern.compile("(?i)(?:https?:)?//[^/\\\\\\s]");
    private static final Pattern PIXEL = Pattern.compile("\\s*[01](?:px)?\\s*");
    private static final Pattern LINK = Pattern.compile("(?is)^\\s*+(?:https?://|mailto:|tel:).*");
    private static final Pattern REMOTE = Pattern.compile("(?i)(?:https?:|ftp:|//)");
    private static final Pattern REMOTE_CSS = Pattern.compile("(?i)url\\([\\s'\"]{0,9}(?:https?:|//)");
    private static final Pattern DATA = Pattern.compile("(?i)data:[^,]{0,99};base64,");
    private static final Set<String> ACTIVE =
            Set.of("script form input svg math iframe object embed applet video audio".split(" "));

    private static final PolicyFactory POLICY = new HtmlPolicyBuilder()
            .allowElements(
                    ("a abbr address b bdi big blockquote body br caption center cite code col colgroup dd del div dl"
                                    + " dt em font h1 h2 h3 h4 h5 h6 hr i img ins kbd li mark ol p pre q s small span strike strong"
                                    + " sub sup table tbody td tfoot th thead tr tt u ul wbr")
                            .split(" "))
            .allowElements(
                    (_, _) -> "div",
                    "article",
                    "aside",
                    "figcaption",
                    "figure",
                    "footer",
                    "header",
                    "main",
                    "nav",
                    "section")
            .allowAttributes(
                    "align valign bgcolor border cellpadding cellspacing color colspan rowspan dir face height lang size start width"
                            .split(" "))
            .matching(Pattern.compile("[\\w\\s#%.,'-]{1,200}"))
            .globally()
            .allowAttributes("title")
            .globally()
            .allowAttributes("text")
            .matching(Pattern.compile("#?\\w{1,20}"))
            .onElements("body")
            .allowAttributes("type")
            .matching(Pattern.compile("\\w{1,6}"))
            .onElements("blockquote", "ol", "ul")
            .allowAttributes("href")
            .matching(LINK)
            .onElements("a")
            .allowAttributes("src", "alt", PART, ADDRESS)
            .onElements("img")
            .allowUrlProtocols("http", "https", "mailto", "tel", "data")
            .allowStyling(CssSchema.union(
                    CssSchema.DEFAULT,
                    CssSchema.withProperties(List.of("display", "float", "clear", "overflow", "visibility"))))
            .toFactory();

    private final Map<String, Integer> images;
    private final HtmlEvents events = new HtmlEvents();
    private final Set<Integer> usedParts = new HashSet<>();
    private final Set<Notice> notices = EnumSet.noneOf(Notice.class);
    private final boolean revealsImages;
    private int blockedImages;
    private int remoteImages;
    private int elements;

    /** @param images the parts that are raster images, by {@code cid:} URL or content location */
    SafeHtml(Map<String, Integer> images, boolean revealsImages) {
        this.images = images;
        this.revealsImages = revealsImages;
    }

    /** Appends a part of the body. */
    void addHtml(String html) {
        HtmlSanitizer.sanitize(html, new Inspection(POLICY.apply(events)));
    }

    /** Appends a part that is plain text. */
    void addText(String text) {
        events.openTag("pre", List.of());
        events.text(text);
        events.closeTag("pre");
    }

    /** The masked HTML; empty if it is too complex to be shown completely. */
    Optional<String> render(Secrets secrets, String subject) {
        return notices.contains(Notice.HTML_TOO_COMPLEX)
                ? Optional.empty()
                : Optional.of(events.render(secrets, subject));
    }

    int blockedImages() {
        return blockedImages;
    }

    /** The number of images that can be loaded on request. */
    int remoteImages() {
        return remoteImages;
    }

    Set<Integer> usedParts() {
        return usedParts;
    }

    Set<Notice> notices() {
        return notices;
    }

    private void replaceSource(Map<String, String> attributes) {
        String source = attributes.getOrDefault("src", "").strip();
        attributes.keySet().removeAll(Set.of("src", PART, ADDRESS));
        Integer part = images.get(
                source.regionMatches(true, 0, "cid:", 0, 4) ? "cid:" + unescaped(source.substring(4)) : source);
        Optional<String> data = embedded(source);
        if (part != null) {
            usedParts.add(part);
            attributes.put(PART, part.toString());
        } else if (data.isPresent()) {
            attributes.put("src", data.get());
        } else if (REMOTE.matcher(source).lookingAt() || attributes.containsKey("srcset")) {
            replaceRemote(attributes, source);
        } else if (!source.isEmpty()) {
            notices.add(Notice.IMAGE_UNAVAILABLE);
        }
        attributes.putIfAbsent("alt", "");
    }

    /** A tracking pixel shows nothing, so it stays blocked. */
    private void replaceRemote(Map<String, String> attributes, String source) {
        boolean isPixel = Stream.of("width", "height")
                .allMatch(
                        side -> PIXEL.matcher(attributes.getOrDefault(side, "")).matches());
        boolean isLoadable = !isPixel && LOADABLE.matcher(source).lookingAt();
        remoteImages += isLoadable ? 1 : 0;
        if (isLoadable && revealsImages) {
            attributes.put(ADDRESS, source.startsWith("//") ? "https:" + source : source);
        } else {
            blockedImages++;
        }
    }

    private static String unescaped(String contentId) {
        try {
            return URLDecoder.decode(contentId.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException _) {
            return contentId;
        }
    }

    /** A {@code data:} URL with its detected type, if it holds a raster image. */
    private static Optional<String> embedded(String source) {
        Matcher prefix = DATA.matcher(source);
        try {
            byte[] bytes =
                    prefix.lookingAt() ? Base64.getMimeDecoder().decode(source.substring(prefix.end())) : new byte[0];
            return RasterImage.type(bytes)
                    .map(type ->
                            "data:" + type + ";base64," + Base64.getEncoder().encodeToString(bytes));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Sees the balanced HTML before the policy does. */
    private final class Inspection implements HtmlSanitizer.Policy {
        private final HtmlSanitizer.Policy policy;
        private int depth;
        private boolean isInStyle;

        Inspection(HtmlSanitizer.Policy policy) {
            this.policy = policy;
        }

        @Override
        public void openDocument() {
            policy.openDocument();
        }

        @Override
        public void closeDocument() {
            policy.closeDocument();
        }

        @Override
        public void openTag(String name, List<String> pairs) {
            depth += HtmlTextEscapingMode.isVoidElement(name) ? 0 : 1;
            if (depth >= DEEPEST || ++elements > MOST_ELEMENTS || pairs.size() > 2 * MOST_ATTRIBUTES) {
                notices.add(Notice.HTML_TOO_COMPLEX);
            }
            if (notices.contains(Notice.HTML_TOO_COMPLEX)) {
                return;
            }
            isInStyle = name.equals("style");
            Map<String, String> attributes = HtmlEvents.attributes(pairs);
            if (ACTIVE.contains(name) || attributes.keySet().stream().anyMatch(key -> key.startsWith("on"))) {
                notices.add(Notice.ACTIVE_CONTENT);
            }
            countRemote(attributes.getOrDefault("style", ""));
            blockedImages +=
                    REMOTE.matcher(attributes.getOrDefault("background", "").strip())
                                    .lookingAt()
                            ? 1
                            : 0;
            if (name.equals("img")) {
                replaceSource(attributes);
            } else if (name.equals("blockquote")
                    && attributes.getOrDefault("class", "").contains("gmail_quote")) {
                attributes.put("type", "cite");
            }
            policy.openTag(name, HtmlEvents.pairs(attributes));
        }

        @Override
        public void closeTag(String name) {
            depth--;
            isInStyle = false;
            policy.closeTag(name);
        }

        @Override
        public void text(String text) {
            if (isInStyle) {
                countRemote(text.replaceAll("(?i)@(?:import[^;]{0,999}|font-face[^}]{0,9999})", ""));
            }
            if (!notices.contains(Notice.HTML_TOO_COMPLEX)) {
                policy.text(text);
            }
        }

        private void countRemote(String css) {
            blockedImages += (int) REMOTE_CSS.matcher(css).results().count();
        }
    }
}
