package datapunk.lake.store.query.ways;

import java.util.Arrays;

/** The squares of a tile that each link of a net passes. They are found on demand, because a selection uses few links. */
final class LinkSquares {
    private static final int UNKNOWN = -1;

    private final Sheet sheet;
    private final Net net;
    private final int[] first;
    private final int[] ends;
    private int[] squares = new int[1024];
    private int size;

    LinkSquares(Sheet sheet, Net net) {
        this.sheet = sheet;
        this.net = net;
        first = new int[net.links().size()];
        ends = new int[net.links().size()];
        Arrays.fill(first, UNKNOWN);
    }

    private void find(int link, DaySquares days) {
        double[] last = {Double.NaN, Double.NaN};
        int start = size;
        Bends.Pen pen = (column, row) -> {
            double x = sheet.unit(column);
            double y = sheet.unit(row);
            if (!Double.isNaN(last[0])) {
                piece(days, start, last[0], last[1], x, y);
            }
            last[0] = x;
            last[1] = y;
        };
        if (!net.isOutside(link, sheet)) {
            net.bends().draw(link, net.links().start(link), pen);
            int end = net.links().end(link);
            pen.to(net.nodes().x(end), net.nodes().y(end));
        }
        first[link] = start;
        ends[link] = size;
    }

    /** Adds the squares of a straight piece of the link whose squares begin at a start. */
    private void piece(DaySquares days, int start, double x0, double y0, double x1, double y1) {
        int steps = 1 + (int) (2 * Math.max(Math.abs(x1 - x0), Math.abs(y1 - y0)) / days.width());
        for (int i = 0; i <= steps; i++) {
            int square = days.at(x0 + (x1 - x0) * i / steps, y0 + (y1 - y0) * i / steps);
            if (square != DaySquares.OUTSIDE && (size == start || squares[size - 1] != square)) {
                if (size == squares.length) {
                    squares = Arrays.copyOf(squares, 2 * size);
                }
                squares[size++] = square;
            }
        }
    }

    /** Counts a day for the squares of a link. */
    void add(int link, int day, DaySquares days) {
        if (first[link] == UNKNOWN) {
            find(link, days);
        }
        for (int i = first[link]; i < ends[link]; i++) {
            days.add(squares[i], day, day);
        }
    }
}
