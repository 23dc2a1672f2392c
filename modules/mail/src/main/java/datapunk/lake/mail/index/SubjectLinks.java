package datapunk.lake.mail.index;

import datapunk.lake.pg.Statements;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Threads replies by their subject where the headers fail. A link depends only on the emails that exist, so it is
 * checked again whenever one near it is added or removed.
 */
final class SubjectLinks {
    /** How long before a reply the email that it answers may have been sent. */
    private static final long REACH = Duration.ofDays(14).toMillis();

    private final Statements sql;
    private final Threading threading;
    private final int shard;
    private final List<Changed> changed = new ArrayList<>();

    private record Changed(long time, long own, long subject) {}

    SubjectLinks(Threading threading) {
        this.sql = threading.sql();
        this.threading = threading;
        this.shard = threading.shard();
    }

    /** Notes an email that was added or removed. */
    void note(long time, long own, long subject) {
        changed.add(new Changed(time, own, subject));
    }

    /** Makes the new links, and returns the times of the replies that have to be added again to lose a wrong one. */
    List<Long> update() throws SQLException {
        List<Long> outdated = new ArrayList<>();
        List<long[]> links = new ArrayList<>();
        sql.query(
                        "link",
                        shard,
                        REACH,
                        changed.stream().mapToLong(Changed::time).toArray(),
                        changed.stream().mapToLong(Changed::own).toArray(),
                        changed.stream().mapToLong(Changed::subject).toArray())
                .forEach(IndexUpdate.FETCH_SIZE, row -> {
                    if (row.getBoolean(2)) {
                        outdated.add(row.getLong(1));
                    } else {
                        links.add(new long[] {row.getLong(3), row.getLong(4)});
                    }
                });
        changed.clear();
        if (!links.isEmpty()) {
            threading.assign(links);
        }
        return outdated;
    }
}
