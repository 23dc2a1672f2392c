package datapunk.lake.bus.store;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Seen;
import datapunk.lake.bus.Topic;
import datapunk.lake.bus.json.JsonField;
import datapunk.lake.bus.store.removal.deletion.DeletionApi;
import datapunk.lake.bus.store.removal.deletion.DeletionReport;
import datapunk.lake.model.Owner;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.table.FixTable;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/** Calls and topics of {@code store} for all modules; those for {@code ingest} alone are in {@link StoreWriteApi}. */
public final class StoreApi {
    private static final Duration SHORT = Duration.ofSeconds(10);

    /** Answers a question from the database. Modules above the cache use {@code CacheApi.ANSWER} instead. */
    public static final Call<Question, Answer> ANSWER = new Call<>("store.question.answer", Duration.ofSeconds(30));

    /**
     * Like {@link #ANSWER}, for prefetching. It uses a few connections of its own and a short timeout, so that it never
     * delays a question that somebody waits for.
     */
    public static final Call<Question, Answer> PREFETCH = new Call<>("store.question.prepare", Duration.ofSeconds(5));

    /** The fixes of some days as tables, for modules that compute with them; fault {@code too-many-days}. */
    public static final Call<ReadFixes, FixesByFeed> READ_FIXES =
            new Call<>("store.fixes.read", Duration.ofSeconds(30));

    /**
     * Reads the change log for commits of other processes. Every change that this process has not published yet is
     * published on {@link #CHANGED}, in order, before the answer comes.
     */
    public static final Call<CatchUp, CaughtUp> CATCH_UP = new Call<>("store.changes.read", Duration.ofSeconds(25));

    /** The generation of an owner's lake, a number that grows with every commit. */
    public static final Call<ReadGeneration, Generation> GENERATION = new Call<>("store.generation.read", SHORT);

    /**
     * Lets everything that is derived from an owner's observations be derived again, in the background. Answers stay
     * complete meanwhile.
     */
    public static final Call<Rebuild, Done> REBUILD = new Call<>("store.derived.rebuild", Duration.ofMinutes(10));

    /** Adds what a person says about their own life. Answers show it when this one comes. */
    public static final Call<Correct, Corrected> CORRECT = new Call<>("store.correction.add", Duration.ofMinutes(2));

    /** Takes a correction back; fault {@code correction-unknown}. */
    public static final Call<TakeBack, Done> TAKE_BACK = new Call<>("store.correction.remove", Duration.ofMinutes(2));

    /** The imports of an owner, newest first. */
    public static final Call<ListImports, Imports> LIST_IMPORTS =
            new Call<>("store.imports.list", Duration.ofSeconds(30));

    /** The ledger of one import; fault {@code import-unknown}. */
    public static final Call<ReadImport, Ledger> READ_IMPORT = new Call<>("store.import.read", Duration.ofSeconds(30));

    /** A page of rejected records. */
    public static final Call<ReadRejects, Rejects> READ_REJECTS = new Call<>("store.rejects.read", SHORT);

    /** The account behind an access token or the secret of a session; fault {@code token-unknown}. */
    public static final Call<FindAccount, Account> FIND_ACCOUNT = new Call<>("store.account.find", SHORT);

    /** Creates an account; fault {@code name-taken}. */
    public static final Call<CreateAccount, Account> CREATE_ACCOUNT = new Call<>("store.account.create", SHORT);

    /** Replaces the token of an account; the old one becomes invalid, and all sessions of the account end. */
    public static final Call<RenewToken, Account> RENEW_TOKEN = new Call<>("store.account.renew", SHORT);

    /** All accounts, oldest first. */
    public static final Call<ListAccounts, Accounts> LIST_ACCOUNTS = new Call<>("store.accounts.list", SHORT);

    /** The schema was changed or restored under this process, which must stop. Repeated every second. */
    public static final Topic<SchemaReplaced> SCHEMA_REPLACED = new Topic<>("store.schema.replaced");

    /** How busy the database is with questions, every second. */
    public static final Topic<DatabaseLoad> LOAD_MEASURED = new Topic<>("store.load.measured");

    /**
     * Something was committed, by this process or another, and is visible to questions. Each generation of an owner's
     * lake is published at most once and in order. If the change log no longer has some of them, one change of
     * everything is published in their place.
     */
    public static final Topic<Change> CHANGED = new Topic<>("store.observations.changed");

    private StoreApi() {}

    /**
     * Asks for the fixes of whole UTC days.
     *
     * @param firstDay days since the epoch
     * @param endDay first day after them, at most 31 days later
     */
    public record ReadFixes(Owner owner, int firstDay, int endDay) implements BusMessage {}

    /**
     * The fixes of some days. Of several payloads under one natural key there is one, as in all answers.
     *
     * @param generation of the owner's lake when they were read
     * @param days by name of the feed, one table for each day with fixes, both in ascending order. The tables must not
     *     be changed; they may lack activity samples and attributes.
     */
    public record FixesByFeed(long generation, SortedMap<String, List<FixTable>> days) implements BusMessage {
        public FixesByFeed {
            var copy = new TreeMap<String, List<FixTable>>();
            days.forEach((feed, tables) -> copy.put(feed, List.copyOf(tables)));
            days = Collections.unmodifiableSortedMap(copy);
        }
    }

    /**
     * Asks to add corrections, all or none. The options apply to a deletion.
     *
     * @param seen empty, or for each correction the values that it expects to replace
     * @param key if not empty, a repeated request with the same key and corrections adds nothing
     */
    public record Correct(
            Owner owner, List<Correction> corrections, DeletionApi.Options options, List<Seen> seen, String key)
            implements BusMessage {
        public Correct {
            corrections = List.copyOf(corrections);
            seen = List.copyOf(seen);
        }

        /** Whatever is stored. */
        public Correct(Owner owner, List<Correction> corrections, DeletionApi.Options options) {
            this(owner, corrections, options, List.of(), "");
        }

        /** With the default options. */
        public Correct(Owner owner, List<Correction> corrections) {
            this(owner, corrections, DeletionApi.Options.DEFAULT);
        }
    }

    /** Corrections were added, each under the id in the same place. @param deleted present for a deletion */
    public record Corrected(
            List<UUID> ids, @JsonField(omitEmpty = true) Optional<DeletionReport> deleted) implements BusMessage {
        public Corrected {
            ids = List.copyOf(ids);
        }
    }

    /**
     * Asks to take a correction back.
     *
     * @param isBatch whether the corrections that were saved together with it are taken back too
     */
    public record TakeBack(Owner owner, UUID id, boolean isBatch) implements BusMessage {
        /** Asks to take back only this correction. */
        public TakeBack(Owner owner, UUID id) {
            this(owner, id, false);
        }
    }

    /** Asks to derive everything again. */
    public record Rebuild(Owner owner) implements BusMessage {}

    /** Asks for the generation. */
    public record ReadGeneration(Owner owner) implements BusMessage {}

    /** Another schema was found. @param advice what happened, and what to do */
    public record SchemaReplaced(String advice) implements BusMessage {}

    /** A generation; 0 when nothing was committed yet. The first one differs between databases. */
    public record Generation(long value) implements BusMessage {}

    /**
     * Asks what has changed.
     *
     * @param known last generation of each owner that the caller knows; 0 asks for all changes in the log
     */
    public record CatchUp(Map<Owner, Long> known) implements BusMessage {
        public CatchUp {
            known = Map.copyOf(known);
        }
    }

    /** The changes of all owners asked for. @param lake id of the lake, another one for every database */
    public record CaughtUp(UUID lake, List<MissedChanges> missed) implements BusMessage {
        public CaughtUp {
            missed = List.copyOf(missed);
        }
    }

    /**
     * The changes of one owner's lake.
     *
     * @param generation the last commit, 0 if there was none
     * @param changes changes after the known generation, oldest first, as far as the log has them; those that this
     *     process had not published before are published now
     */
    public record MissedChanges(Owner owner, long generation, List<Change> changes) {
        public MissedChanges {
            changes = List.copyOf(changes);
        }
    }

    /**
     * How busy the database is with questions.
     *
     * @param busyShare share of the connections for questions that are in use, 0 to 1
     * @param waiting number of questions that wait for a connection
     * @param p95Millis 95th percentile of the duration of the last minute's questions
     */
    public record DatabaseLoad(double busyShare, int waiting, double p95Millis) implements BusMessage {}

    /** Requests the imports whose ID has a prefix. The offset and limit apply to those of each connection, and to no others. */
    public record ListImports(Owner owner, Optional<UUID> connection, String prefix, int offset, int limit)
            implements BusMessage {
        /** Requests all imports. */
        public ListImports(Owner owner) {
            this(owner, Optional.empty(), "", 0, Integer.MAX_VALUE);
        }
    }

    /** Imports, newest first. */
    public record Imports(List<Ledger> imports) implements BusMessage {
        public Imports {
            imports = List.copyOf(imports);
        }
    }

    /** Asks for one import. A report for the user, like the list, does not name files whose records are all hidden. */
    public record ReadImport(Owner owner, UUID id, boolean isForUser) implements BusMessage {
        /** Asks for it with the true names. */
        public ReadImport(Owner owner, UUID id) {
            this(owner, id, false);
        }
    }

    /** Asks for rejects of an import. @param path only of this file, if given */
    public record ReadRejects(Owner owner, UUID id, Optional<String> path, int offset, int limit)
            implements BusMessage {}

    /** One page of rejects. @param total number of all rejects */
    public record Rejects(List<Reject> rejects, long total) implements BusMessage {
        public Rejects {
            rejects = List.copyOf(rejects);
        }
    }

    /**
     * One quarantined record.
     *
     * @param path file it came from
     * @param reason kebab-case code
     * @param field the source's name of the invalid field, or empty
     * @param position byte offset in the (decompressed) file
     * @param fragment beginning of the record as text
     */
    public record Reject(String path, String reason, String field, long position, String fragment) {}

    /**
     * Asks for an account.
     *
     * @param tokenHash SHA-256 of the access token or session secret, hex
     * @param forSetUp whether to accept the session of a member who has yet to set up a required second factor
     */
    public record FindAccount(String tokenHash, boolean forSetUp) implements BusMessage {
        /** Asks for an account with full access. */
        public FindAccount(String tokenHash) {
            this(tokenHash, false);
        }
    }

    /** Asks for a new account. @param tokenHash SHA-256 of its token, hex */
    public record CreateAccount(String name, String tokenHash) implements BusMessage {}

    /** Asks to replace a token. @param tokenHash SHA-256 of the new one, hex */
    public record RenewToken(Owner owner, String tokenHash) implements BusMessage {}

    /** Asks for all accounts. */
    public record ListAccounts() implements BusMessage {}

    /** An account. */
    public record Account(Owner owner, String name) implements BusMessage {}

    /** All accounts. */
    public record Accounts(List<Account> accounts) implements BusMessage {
        public Accounts {
            accounts = List.copyOf(accounts);
        }
    }
}
