package datapunk.lake.connections.dav;

/**
 * What was imported last of a part, and its place in a kept original, from which a cancelled copy can be made.
 *
 * @param revision its content starts with a minus if the lake no longer has the part as the server sent it
 * @param isListed false once the part has vanished from the server
 * @param position -1 for a card, which is never cancelled
 */
record PartCursor(int epoch, Revision revision, boolean isListed, long position, String original) {
    private static final String WITHDRAWN = "-";
    private static final String UNLISTED = "~";

    static PartCursor parse(String text) {
        String[] fields = text.split(" ", 7);
        var revision = new Revision(
                fields[1].replace(UNLISTED, ""),
                Integer.parseInt(fields[2]),
                Long.parseLong(fields[3]),
                Long.parseLong(fields[4]));
        boolean isListed = !fields[1].startsWith(UNLISTED) && !fields[1].startsWith(WITHDRAWN);
        return new PartCursor(
                Integer.parseInt(fields[0]), revision, isListed, Long.parseLong(fields[5]), fields[6].intern());
    }

    String format() {
        return epoch + " " + (isListed ? "" : UNLISTED) + revision.content() + " " + revision.start() + " "
                + revision.sequence() + " " + revision.modified() + " " + position + " " + original;
    }

    /** Returns the hash of what the server sent last. */
    String sentContent() {
        return revision.content().replace(WITHDRAWN, "");
    }

    PartCursor withListed(boolean listed) {
        return new PartCursor(epoch, revision, listed, position, original);
    }

    PartCursor withOriginal(String key) {
        return new PartCursor(epoch, revision, isListed, position, key);
    }

    /** Returns a cursor that no part matches, so that the part is imported again if it returns. */
    PartCursor withdraw() {
        return new PartCursor(epoch, revision.withContent(WITHDRAWN + sentContent()), false, position, original);
    }
}
