package datapunk.lake.search.quote;

import datapunk.lake.bus.search.QuotesApi;
import datapunk.lake.model.text.WordPattern;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A sentence, a line of a form or list, or a part of either that is short enough to be quoted.
 *
 * @param paragraph a number that changes at each line break, unless that only wraps a line
 * @param isSecondary whether it is in a quoted reply or a signature
 */
record Sentence(int start, int end, int paragraph, boolean isSecondary) {
    /** A shorter line was not broken to fit a page. */
    private static final int WRAPPED_LINE = 50;

    private static final Pattern END = Pattern.compile("[.!?…][\"'”’)\\]]*+(?=\\s++[^\\p{Ll}])|[。！？]");
    private static final Pattern ABBREVIATION = WordPattern.compile(
            "(?:\\b(?:\\p{L}|Dr|Mrs?|Ms|St|Prof|[Nn][or]|[Rr]ef|Tel"
                    + "|[Ss]tr|ca|bzw|inkl|incl|approx|vs|Jr|Inc|Co|Mio)|(?i:\\b(?:am|vom|zum|de[mnr]|bis|ab|im) \\d\\d?))\\.$");
    private static final Pattern GERMAN_DAY =
            Pattern.compile("(?<=\\d\\.)\\s(?:Jan|Feb|März|Apr|Mai|Ju[nl]i|Aug|Sep|Okt|Nov|Dez|Jahrh)");
    private static final Pattern ITEM = Pattern.compile("[> ]*+(?:[-*•] |\\d\\d?[.)] |\\p{Lu}[\\p{L} .-]{1,30}:\\s)");
    private static final Pattern TRAILER = Pattern.compile("(?i)--|-{3,} ?(?:original|ursprüngliche) .*|_{10,}"
            + "|(?:(?:best|kind|warm) regards|regards|(?:yours )?sincerely|mit freundlichen grüßen|\\p{L}+ grüße),?");

    /** Splits a text. Only an email has quoted replies and a signature. */
    static List<Sentence> split(String text, boolean isEmail) {
        List<Sentence> sentences = new ArrayList<>();
        int paragraph = 0;
        boolean isInTrailer = false;
        for (int start = 0; start < text.length(); ) {
            int end = findEndOfBlock(text, start);
            String block = text.substring(start, end).strip();
            if (isEmail && TRAILER.matcher(block).matches()) {
                isInTrailer = true;
            } else {
                boolean isSecondary = isInTrailer || (isEmail && block.startsWith(">"));
                new Sentence(start, end, paragraph++, isSecondary).addSentences(text, sentences);
            }
            start = end + 1;
        }
        return sentences;
    }

    /** A block is a line, with those that continue it. */
    private static int findEndOfBlock(String text, int start) {
        int line = start;
        int end = findEndOfLine(text, line);
        while (end < text.length()) {
            int next = findEndOfLine(text, end + 1);
            String following = text.substring(end + 1, next).replace('>', ' ').strip();
            boolean isContinued = !following.isEmpty()
                    && !text.substring(line, end).replace('>', ' ').isBlank()
                    && text.startsWith(">", line) == text.startsWith(">", end + 1)
                    && !ITEM.matcher(following).lookingAt()
                    && (end - line >= WRAPPED_LINE || Character.isLowerCase(following.charAt(0)));
            if (!isContinued) {
                break;
            }
            line = end + 1;
            end = next;
        }
        return end;
    }

    private static int findEndOfLine(String text, int start) {
        int end = text.indexOf('\n', start);
        return end < 0 ? text.length() : end;
    }

    private void addSentences(String text, List<Sentence> sentences) {
        int from = start;
        Matcher mark = END.matcher(text).region(start, end);
        while (mark.find()) {
            String before = text.substring(Math.max(from, mark.end() - 8), mark.end());
            boolean isDay = GERMAN_DAY
                    .matcher(text)
                    .region(mark.end(), end)
                    .useTransparentBounds(true)
                    .lookingAt();
            if (!isDay && !ABBREVIATION.matcher(before).find()) {
                addParts(text, from, mark.end(), sentences);
                from = mark.end();
            }
        }
        addParts(text, from, end, sentences);
    }

    /** A sentence that is too long is divided into clauses, which a passage joins again as far as they fit. */
    private void addParts(String text, int first, int last, List<Sentence> sentences) {
        int from = skipSpace(text, first, last);
        boolean isLong = last - from > QuotesApi.MAX_CHARS;
        while (from < last) {
            int to = isLong && last - from > QuotesApi.MAX_CHARS / 2 ? findGap(text, from) : last;
            sentences.add(new Sentence(from, to, paragraph, isSecondary));
            from = skipSpace(text, to, last);
        }
    }

    private static int skipSpace(String text, int from, int to) {
        int at = from;
        while (at < to && (Character.isWhitespace(text.charAt(at)) || text.charAt(at) == '>')) {
            at++;
        }
        return at;
    }

    /** Finds the last comma, or else the last space, within half of the longest quote. */
    private static int findGap(String text, int from) {
        int limit = from + QuotesApi.MAX_CHARS / 2;
        int space = 0;
        for (int at = limit; at > from + WRAPPED_LINE; at--) {
            if (Character.isWhitespace(text.charAt(at))) {
                if (",;:".indexOf(text.charAt(at - 1)) >= 0) {
                    return at;
                }
                space = Math.max(space, at);
            }
        }
        return space > 0 ? space : Character.isLowSurrogate(text.charAt(limit)) ? limit - 1 : limit;
    }
}
