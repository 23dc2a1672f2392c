package datapunk.lake.bench.accounts;

import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.bench.process.LakeProcess.StartedImport;
import datapunk.lake.bench.search.SampleMailbox;
import datapunk.lake.bench.search.SearchClient;
import datapunk.lake.sample.LongLife;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** A lake whose accounts each upload the points and emails of the same period. The data depends only on the account's number. */
public final class FilledLake {
    /** The first day of the data. */
    static final LocalDate FIRST_DAY = LocalDate.of(2023, 1, 1);

    /** Two for each of three accounts, which is enough to keep every slot for imports busy. */
    private static final int UNFINISHED_IMPORTS = 6;

    private final LakeProcess lake;
    private final int days;
    private final int emails;
    private final List<Account> accounts = new ArrayList<>();
    private long records;

    private record Account(int id, String token, SampleMailbox mailbox) {}

    /** An empty lake, whose accounts will each have this many days of points and this many emails. */
    public FilledLake(LakeProcess lake, int days, int emails) {
        this.lake = lake;
        this.days = days;
        this.emails = emails;
    }

    /** Its process. */
    public LakeProcess lake() {
        return lake;
    }

    /** The number of records that its imports have stored. */
    public long records() {
        return records;
    }

    /** The token of each account; that of the administrator is the first. */
    public List<String> tokens() {
        return accounts.stream().map(Account::token).toList();
    }

    /** Creates accounts, and returns when the data of each is imported and searchable by words. */
    public void fill(int count, Path folder) throws IOException, InterruptedException {
        Deque<StartedImport> unfinished = new ArrayDeque<>();
        for (int number = 1; number <= count; number++) {
            Account account = create(number);
            accounts.add(account);
            for (Path file :
                    List.of(writePoints(number, folder), account.mailbox().write(folder))) {
                unfinished.add(lake.importUpload(lake.upload(file, account.token()), account.token()));
            }
            while (unfinished.size() > (number < count ? UNFINISHED_IMPORTS - 2 : 0)) {
                finish(unfinished.remove());
            }
        }
        for (String token : tokens()) {
            new SearchClient(lake, token).awaitWords(emails);
        }
    }

    private Account create(int number) throws IOException, InterruptedException {
        JsonObject invitation;
        int id = 1;
        if (number == 1) {
            invitation = lake.post("/api/session/code", new JsonObject());
        } else {
            JsonObject created = lake.post("/api/accounts", JsonObject.of("name", "member" + number));
            id = created.getJsonObject("account").getInteger("id");
            invitation = created.getJsonObject("invitation");
        }
        JsonObject session = lake.post("/api/session", JsonObject.of("token", invitation.getString("code")));
        var mailbox = new SampleMailbox(
                number, emails, FIRST_DAY.atStartOfDay(ZoneOffset.UTC).toInstant(), Duration.ofDays(days));
        return new Account(id, session.getString("secret"), mailbox);
    }

    private Path writePoints(int seed, Path folder) throws IOException {
        Path file = Files.createDirectories(folder).resolve("takeout.zip");
        try (var zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.setLevel(Deflater.BEST_SPEED);
            zip.putNextEntry(new ZipEntry("Records.json"));
            LongLife.writeOnce(FIRST_DAY, FIRST_DAY.plusDays(days), seed, zip);
        }
        return file;
    }

    private void finish(StartedImport started) throws IOException, InterruptedException {
        JsonObject ledger = lake.awaitEnd(started);
        if (!"done".equals(ledger.getString("status")) || ledger.getLong("stored") == 0) {
            throw new IOException("An import failed: " + ledger.encode());
        }
        records += ledger.getLong("stored");
    }

    /**
     * Completes the embeddings with copies, and returns when no background work is left.
     *
     * @param database a connection to the lake's database
     * @return the number of copies
     */
    public long settle(Connection database) throws IOException, InterruptedException, SQLException {
        new SearchClient(lake, tokens().getFirst()).awaitFirstEmbedding();
        long copies = 0;
        for (Account account : accounts) {
            copies += account.mailbox().completeEmbeddings(database, account.id());
        }
        for (String token : tokens()) {
            new SearchClient(lake, token).awaitMeaning();
            lake.awaitDerived(token);
        }
        lake.awaitRouteTiles();
        try (var statement = database.createStatement()) {
            statement.execute("vacuum analyze");
            statement.execute("checkpoint");
        }
        return copies;
    }

    /** Lets every account open its overview and search, so that the lake holds what it keeps for each user. */
    public void visit() throws IOException, InterruptedException {
        for (String token : tokens()) {
            lake.json("/api/life", token);
            lake.json("/api/people", token);
            lake.json("/api/search?q=holiday+plans", token);
        }
    }
}
