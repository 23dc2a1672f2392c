package datapunk.lake.media.document;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the pages of a PDF that a picture covers, whatever header, footer or stamp they have as text. Blocks.
 *
 * <p>{@code pdfimages} says how large each picture is drawn, and {@code pdftohtml} where the visible text is. A covered
 * page with invisible text has been recognised by its scanner, and is left alone. One with little text between its
 * margins is a scan. With much text, or with a picture that several pages share, it is probably a letterhead or a slide:
 * recognition may find more there, but the document is ready without it.
 */
record ScannedPages(DocumentTools tools, Path folder) {
    /** A scan that was pasted into a text document leaves wide margins. */
    private static final double MIN_COVER = 0.4;

    /** That share of a business card, in square points. */
    private static final double MIN_AREA = 15_000;

    private static final double SIDE_MARGIN = 0.08;
    private static final double TOP_MARGIN = 0.2;
    private static final int MIN_BODY_LETTERS = 200;
    private static final int MIN_INVISIBLE_LETTERS = 40;
    private static final int MIN_PAGES_OF_BACKGROUND = 3;
    private static final double POINTS_PER_INCH = 72;

    /** The columns of pdfimages: page, width, height, object, and pixels per inch in both directions. */
    private static final Pattern PICTURE = Pattern.compile("(?m)^ *(\\d{1,9}) +\\d+ (?:image|stencil) +(\\d+) +(\\d+)"
            + "(?: +\\S+){5} +(\\d+ +\\d+|\\[inline]) +([\\d.]+) +([\\d.]+) ");

    private record Picture(int page, String object, double area) {}

    /** The size of a page, and how many visible letters it has in all and between its margins. */
    private static final class Layout {
        private double width;
        private double height;
        private long letters;
        private long bodyLetters;
    }

    /** Examines some pages, which are given with the number of letters in their text, visible or not. */
    Map<Integer, Extraction.Scan> find(SortedMap<Integer, Long> letters) throws IOException {
        List<Picture> pictures = listPictures(letters);
        SortedMap<Integer, Double> areas = new TreeMap<>(sumAreas(pictures));
        areas.entrySet().removeIf(page -> page.getValue() < MIN_AREA || !letters.containsKey(page.getKey()));
        Map<String, Set<Integer>> users = pictures.stream()
                .collect(Collectors.groupingBy(Picture::object, Collectors.mapping(Picture::page, Collectors.toSet())));
        Map<Integer, Double> ownAreas = sumAreas(pictures.stream()
                .filter(one -> users.getOrDefault(one.object(), Set.of()).size() < MIN_PAGES_OF_BACKGROUND)
                .toList());
        Map<Integer, Extraction.Scan> found = new HashMap<>();
        readLayouts(areas).forEach((page, layout) -> {
            double covering = MIN_COVER * layout.width * layout.height;
            if (areas.getOrDefault(page, 0.0) >= Math.max(1, covering)
                    && letters.getOrDefault(page, 0L) - layout.letters < MIN_INVISIBLE_LETTERS) {
                boolean isScan = layout.bodyLetters < MIN_BODY_LETTERS && ownAreas.getOrDefault(page, 0.0) >= covering;
                found.put(page, isScan ? Extraction.Scan.CERTAIN : Extraction.Scan.POSSIBLE);
            }
        });
        return found;
    }

    private static Map<Integer, Double> sumAreas(List<Picture> pictures) {
        return pictures.stream().collect(Collectors.groupingBy(Picture::page, Collectors.summingDouble(Picture::area)));
    }

    private List<Picture> listPictures(SortedMap<Integer, ?> pages) throws IOException {
        List<Picture> pictures = new ArrayList<>();
        for (var row = PICTURE.matcher(run("pdfimages", "-list", pages)); row.find(); ) {
            double width = Double.parseDouble(row.group(2)) / Double.parseDouble(row.group(5));
            double height = Double.parseDouble(row.group(3)) / Double.parseDouble(row.group(6));
            String object = row.group(4).startsWith("[") ? "inline " + row.start() : row.group(4);
            // A picture of a few pixels is only a colour.
            if (row.group(2).length() > 2 || row.group(3).length() > 2) {
                double area = width * height * POINTS_PER_INCH * POINTS_PER_INCH;
                pictures.add(new Picture(Integer.parseInt(row.group(1)), object, area));
            }
        }
        return pictures;
    }

    private Map<Integer, Layout> readLayouts(SortedMap<Integer, ?> pages) throws IOException {
        Map<Integer, Layout> layouts = new HashMap<>();
        MarkupCursor.visit(run("pdftohtml", "-xml -i -stdout -nodrm -zoom 1", pages), new MarkupCursor.Visitor() {
            private Layout layout = new Layout();
            private boolean isInBody;

            @Override
            public void start(String name, MarkupCursor cursor) {
                if (name.equals("page")) {
                    layout = new Layout();
                    layout.width = readNumber(cursor, "width");
                    layout.height = readNumber(cursor, "height");
                    layouts.put((int) readNumber(cursor, "number"), layout);
                } else if (name.equals("text")) {
                    double x = (readNumber(cursor, "left") + readNumber(cursor, "width") / 2) / layout.width;
                    double y = (readNumber(cursor, "top") + readNumber(cursor, "height") / 2) / layout.height;
                    isInBody = Math.min(x, 1 - x) > SIDE_MARGIN && Math.min(y, 1 - y) > TOP_MARGIN;
                } else if (name.equals("outline")) {
                    layout = new Layout();
                }
            }

            @Override
            public void text(String text) {
                long letters = Extraction.countLetters(text);
                layout.letters += letters;
                layout.bodyLetters += isInBody ? letters : 0;
            }
        });
        return layouts;
    }

    private static double readNumber(MarkupCursor cursor, String attribute) {
        String value = cursor.getAttribute(attribute);
        return value.matches("-?\\d+(\\.\\d+)?") ? Double.parseDouble(value) : 0;
    }

    /** Returns what a program prints for the range of some pages, also if it fails later. */
    private String run(String program, String options, SortedMap<Integer, ?> pages) throws IOException {
        if (pages.isEmpty() || !tools.has(program)) {
            return "";
        }
        tools.run(folder, true, program, options + " -f " + pages.firstKey() + " -l " + pages.lastKey() + " file");
        return new String(Files.readAllBytes(folder.resolve(DocumentTools.OUTPUT)), StandardCharsets.UTF_8);
    }
}
