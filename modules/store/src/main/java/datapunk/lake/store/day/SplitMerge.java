package datapunk.lake.store.day;

import datapunk.lake.store.block.DayPositions;

/** The union of a day, put together from those of its rows in their order. */
final class SplitMerge implements DayPositions {
    private final int[] oldPositions;
    private final int[] newPositions;
    private int oldCount;
    private int newCount;
    private int size;
    private int stored;
    private int duplicate;
    private int superseded;

    SplitMerge(int storedSize, int incomingSize) {
        oldPositions = new int[storedSize];
        newPositions = new int[incomingSize];
    }

    /** Adds a row of this many observations that nothing was merged with. */
    void skip(int observations) {
        for (int i = 0; i < observations; i++) {
            oldPositions[oldCount++] = size++;
        }
    }

    /** Adds the union of the next row. */
    void append(DayPositions row) {
        for (int position : row.oldPositions()) {
            oldPositions[oldCount++] = size + position;
        }
        for (int position : row.newPositions()) {
            newPositions[newCount++] = size + position;
        }
        size += row.size();
        stored += row.stored();
        duplicate += row.duplicate();
        superseded += row.superseded();
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public int[] oldPositions() {
        return oldPositions;
    }

    @Override
    public int[] newPositions() {
        return newPositions;
    }

    @Override
    public int stored() {
        return stored;
    }

    @Override
    public int duplicate() {
        return duplicate;
    }

    @Override
    public int superseded() {
        return superseded;
    }
}
