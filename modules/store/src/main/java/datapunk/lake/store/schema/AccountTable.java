package datapunk.lake.store.schema;

import static datapunk.lake.store.schema.AccountTable.Deletion.WITH_ACCOUNT;
import static datapunk.lake.store.schema.AccountTable.Deletion.WITH_RECORDS;
import static datapunk.lake.store.schema.AccountTable.Export.DERIVED;
import static datapunk.lake.store.schema.AccountTable.Export.EXPORTED;
import static datapunk.lake.store.schema.AccountTable.Export.INTERNAL;
import static datapunk.lake.store.schema.AccountTable.Export.OMITTED;
import static datapunk.lake.store.schema.AccountTable.KeyAccess.BY_KIND;
import static datapunk.lake.store.schema.AccountTable.KeyAccess.NO_KEY;
import static datapunk.lake.store.schema.AccountTable.Move.DROPPED;
import static datapunk.lake.store.schema.AccountTable.Move.MOVED;
import static datapunk.lake.store.schema.AccountTable.Restore.CREDENTIAL;
import static datapunk.lake.store.schema.AccountTable.Restore.CURRENT;
import static datapunk.lake.store.schema.AccountTable.Restore.LOCAL;
import static datapunk.lake.store.schema.AccountTable.Restore.REBUILT;
import static datapunk.lake.store.schema.AccountTable.Restore.RESTORED;
import static datapunk.lake.store.schema.AccountTable.Restore.REVOKED;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Declares what happens to each table with a {@code shard_key}; see {@code docs/development/extending.md}. */
public enum AccountTable {
    ACCOUNT(INTERNAL, CURRENT, MOVED, WITH_ACCOUNT, NO_KEY),
    ACCOUNT_PASSWORD(OMITTED, CREDENTIAL, MOVED, WITH_ACCOUNT, NO_KEY),
    API_KEY(OMITTED, REVOKED, MOVED, WITH_ACCOUNT, NO_KEY),
    AUDIT_ENTRY(INTERNAL, CURRENT, MOVED, WITH_ACCOUNT, NO_KEY),
    BLOCK(EXPORTED, RESTORED, MOVED, WITH_RECORDS, BY_KIND),
    CELL_MONTH(INTERNAL, RESTORED, MOVED, WITH_RECORDS, BY_KIND),
    CHANGE(INTERNAL, RESTORED, MOVED, WITH_ACCOUNT, NO_KEY),
    CHAT_FILE_SOURCE(INTERNAL, RESTORED, MOVED, WITH_RECORDS, NO_KEY),
    CHAT_PHOTO_TIME(INTERNAL, RESTORED, MOVED, WITH_RECORDS, BY_KIND),
    CONNECTION(OMITTED, RESTORED, MOVED, WITH_ACCOUNT, NO_KEY),
    CONNECTION_CURSOR(OMITTED, RESTORED, MOVED, WITH_ACCOUNT, NO_KEY),
    CONSUMER(INTERNAL, RESTORED, MOVED, WITH_ACCOUNT, NO_KEY),
    CONVERSATION(INTERNAL, RESTORED, MOVED, WITH_RECORDS, BY_KIND),
    CONVERSATION_MONTH(INTERNAL, RESTORED, MOVED, WITH_RECORDS, BY_KIND),
    CONVERSATION_PARTICIPANT(INTERNAL, RESTORED, MOVED, WITH_RECORDS, BY_KIND),
    CONVERSATION_TOTAL(INTERNAL, RESTORED, MOVED, WITH_RECORDS, BY_KIND),
    CORRECTION(EXPORTED, RESTORED, MOVED, WITH_ACCOUNT, BY_KIND),
    DAY_CHANGE(INTERNAL, RESTORED, MOVED, WITH_ACCOUNT, NO_KEY),
    DEVICE(INTERNAL, RESTORED, MOVED, WITH_ACCOUNT, BY_KIND),
    DEVICE_DAY(DERIVED, RESTORED, MOVED, WITH_RECORDS, BY_KIND),
    DOCUMENT_TEXT(INTERNAL, RESTORED, MOVED, WITH_RECORDS, BY_KIND),
    EMBEDDING(INTERNAL, RESTORED, MOVED, WITH_RECORDS, BY_KIND),
    EMBEDDING_STATE(INTERNAL, RESTORED, MOVED, WITH_ACCOUNT, NO_KEY),
    EVENT(INTERNAL, REVOKED, MOVED, WITH_ACCOUNT, NO_KEY),
    EVENT_LOG(INTERNAL, CURRENT, MOVED, WITH_ACCOUNT, NO_KEY),
    FAMILY_MEMBER(OMITTED, REVOKED, DROPPED, WITH_ACCOUNT, NO_KEY),
    FILLING(DERIVED, RESTORED, MOVED, WITH_RECORDS, BY_KIND),
    GENERATION(INTERNAL, RESTORED, MOVED, WITH_ACCOUNT, NO_KEY),
    GEOFENCE(EXPORTED, RESTORED, MOVED, WITH_ACCOUNT, NO_KEY),
    GEOFENCE_PRESENCE(OMITTED, RESTORED, MOVED, WITH_ACCOUNT, NO_KEY),
    HIDDEN_ITEM(EXPORTED, RESTORED, MOVED, WITH_RECORDS, NO_KEY),
    IDEMPOTENCY_KEY(OMITTED, RESTORED, MOVED, WITH_ACCOUNT, NO_KEY),
    IMMICH_SERVER(OMITTED, RESTORED, MOVED, WITH_ACCOUNT, NO_KEY),
    IMPORT(INTERNAL, RESTORED, MOVED, WITH_ACCOUNT, NO_KEY),
    IMPORT_FILE(INTERNAL, RESTORED, MOVED, WITH_RECORDS, NO_KEY),
    ITEM(EXPORTED, RESTORED, MOVED, WITH_RECORDS, BY_KIND),
    ITEM_DAY(DERIVED, RESTORED, MOVED, WITH_RECORDS, BY_KIND),
    JOURNAL(OMITTED, RESTORED, MOVED, WITH_ACCOUNT, NO_KEY),
    LIVE_DEVICE(EXPORTED, RESTORED, MOVED, WITH_ACCOUNT, NO_KEY),
    LLM_CONSENT(OMITTED, REVOKED, DROPPED, WITH_ACCOUNT, NO_KEY),
    LLM_MODEL(OMITTED, CREDENTIAL, MOVED, WITH_ACCOUNT, NO_KEY),
    LOWERED_TOTAL(OMITTED, RESTORED, MOVED, WITH_RECORDS, BY_KIND),
    MAIL_KEY(INTERNAL, RESTORED, MOVED, WITH_RECORDS, NO_KEY),
    MAIL_MESSAGE(INTERNAL, RESTORED, MOVED, WITH_RECORDS, BY_KIND),
    MAIL_REUSED(INTERNAL, RESTORED, MOVED, WITH_ACCOUNT, NO_KEY),
    MAIL_STATE(INTERNAL, RESTORED, MOVED, WITH_ACCOUNT, NO_KEY),
    MAIL_TAG(INTERNAL, RESTORED, MOVED, WITH_RECORDS, NO_KEY),
    MEDIA_FILE(INTERNAL, RESTORED, MOVED, WITH_RECORDS, NO_KEY),
    MEDIA_SCAN(INTERNAL, RESTORED, MOVED, WITH_RECORDS, NO_KEY),
    MEDIA_SOURCE(INTERNAL, RESTORED, MOVED, WITH_RECORDS, NO_KEY),
    MEDIA_STATE(INTERNAL, REBUILT, MOVED, WITH_ACCOUNT, NO_KEY),
    MOVE(DERIVED, RESTORED, MOVED, WITH_RECORDS, BY_KIND),
    OCR_SETTING(OMITTED, RESTORED, MOVED, WITH_ACCOUNT, NO_KEY),
    OIDC_IDENTITY(OMITTED, CREDENTIAL, MOVED, WITH_ACCOUNT, NO_KEY),
    ORIGINAL_LOCK(INTERNAL, LOCAL, MOVED, WITH_ACCOUNT, NO_KEY),
    OUTLIER(DERIVED, RESTORED, MOVED, WITH_RECORDS, NO_KEY),
    PENDING(INTERNAL, RESTORED, MOVED, WITH_RECORDS, BY_KIND),
    PHOTO(DERIVED, RESTORED, MOVED, WITH_RECORDS, BY_KIND),
    PHOTO_CHANGE(INTERNAL, RESTORED, MOVED, WITH_ACCOUNT, NO_KEY),
    PHOTO_COUNT(DERIVED, RESTORED, MOVED, WITH_RECORDS, BY_KIND),
    PHOTO_EMBEDDING(INTERNAL, RESTORED, MOVED, WITH_RECORDS, BY_KIND),
    PHOTO_LISTING(DERIVED, RESTORED, MOVED, WITH_RECORDS, BY_KIND),
    PHOTO_PART(DERIVED, RESTORED, MOVED, WITH_RECORDS, BY_KIND),
    PLACE(DERIVED, RESTORED, MOVED, WITH_RECORDS, BY_KIND),
    PRIVACY_ZONE(EXPORTED, CURRENT, MOVED, WITH_ACCOUNT, NO_KEY),
    PYRAMID(INTERNAL, RESTORED, MOVED, WITH_RECORDS, BY_KIND),
    QUARANTINE(OMITTED, RESTORED, MOVED, WITH_RECORDS, NO_KEY),
    READING(INTERNAL, RESTORED, MOVED, WITH_RECORDS, NO_KEY),
    REJECTED_MESSAGE(OMITTED, RESTORED, MOVED, WITH_ACCOUNT, NO_KEY),
    REMOVED_ITEM(EXPORTED, RESTORED, MOVED, WITH_ACCOUNT, NO_KEY),
    REMOVAL_HOLD(INTERNAL, RESTORED, MOVED, WITH_ACCOUNT, NO_KEY),
    UNTRASHED_ITEM(EXPORTED, RESTORED, MOVED, WITH_ACCOUNT, NO_KEY),
    ROLLUP(DERIVED, RESTORED, MOVED, WITH_RECORDS, BY_KIND),
    SECOND_FACTOR(OMITTED, CREDENTIAL, MOVED, WITH_ACCOUNT, NO_KEY),
    SELECTION(OMITTED, RESTORED, MOVED, WITH_ACCOUNT, NO_KEY),
    SELECTION_ITEM(OMITTED, RESTORED, MOVED, WITH_ACCOUNT, NO_KEY),
    SERIES(EXPORTED, RESTORED, MOVED, WITH_RECORDS, BY_KIND),
    SESSION(OMITTED, REVOKED, MOVED, WITH_ACCOUNT, NO_KEY),
    SHARE_LINK(OMITTED, REVOKED, MOVED, WITH_ACCOUNT, NO_KEY),
    SIGN_IN_CODE(OMITTED, REVOKED, MOVED, WITH_ACCOUNT, NO_KEY),
    STATED(DERIVED, RESTORED, MOVED, WITH_RECORDS, BY_KIND),
    STAY(DERIVED, RESTORED, MOVED, WITH_RECORDS, BY_KIND),
    STREAM(INTERNAL, RESTORED, MOVED, WITH_ACCOUNT, BY_KIND),
    SUPPORT(INTERNAL, RESTORED, MOVED, WITH_RECORDS, NO_KEY),
    TAIL(OMITTED, RESTORED, MOVED, WITH_ACCOUNT, NO_KEY),
    THUMBNAIL(INTERNAL, REBUILT, MOVED, WITH_RECORDS, NO_KEY),
    TILE_CONSENT(OMITTED, REVOKED, MOVED, WITH_ACCOUNT, NO_KEY),
    TIMELINE(INTERNAL, RESTORED, MOVED, WITH_ACCOUNT, BY_KIND),
    TIMELINE_PACK(INTERNAL, RESTORED, MOVED, WITH_RECORDS, BY_KIND),
    TOWN_HUE(INTERNAL, RESTORED, MOVED, WITH_ACCOUNT, NO_KEY),
    UPLOAD_REWRITE(INTERNAL, RESTORED, MOVED, WITH_ACCOUNT, NO_KEY),
    WATCHED_FILE(OMITTED, RESTORED, DROPPED, WITH_ACCOUNT, NO_KEY),
    WATCHED_FOLDER(OMITTED, RESTORED, DROPPED, WITH_ACCOUNT, NO_KEY),
    WAY(INTERNAL, RESTORED, MOVED, WITH_RECORDS, NO_KEY),
    WAY_TILE(INTERNAL, RESTORED, MOVED, WITH_RECORDS, NO_KEY),
    WAY_TILE_JOB(INTERNAL, RESTORED, MOVED, WITH_RECORDS, NO_KEY),
    WEBHOOK(OMITTED, CREDENTIAL, MOVED, WITH_ACCOUNT, NO_KEY);

    /** A value of one of the five declarations. */
    public sealed interface Rule {}

    /** What the export of an account has of a table, and what importing it restores. */
    public enum Export implements Rule {
        /** The rows are exported without secrets, and an import restores them. */
        EXPORTED,
        /** An import derives the same rows again. */
        DERIVED,
        /** Each lake writes its own rows, such as indexes, logs and import reports. */
        INTERNAL,
        /** The rows are not exported, and an import adds none. */
        OMITTED
    }

    /** What restoring a lake or one member does. */
    public enum Restore implements Rule {
        /** The rows are as in the backup. */
        RESTORED,
        /** Backups leave the rows out, and the lake makes them again. */
        REBUILT,
        /** A member who is still in the lake keeps the current rows. Otherwise they are as in the backup. */
        CURRENT,
        /** The rows return only with the whole lake. A restored member keeps the current ones. */
        CREDENTIAL,
        /** The rows never return, because they may have been revoked. A restored member keeps the current ones. */
        REVOKED,
        /** The rows return only with the whole lake, and stay even for a member who is being deleted. */
        LOCAL
    }

    /** What moving the account to another shard does. */
    public enum Move implements Rule {
        /** The rows are copied. */
        MOVED,
        /** The rows concern the files or members of the old shard, so they are deleted. */
        DROPPED
    }

    /** When the rows are deleted at the latest. */
    public enum Deletion implements Rule {
        /** They go with the records and edits that they come from. */
        WITH_RECORDS,
        /** They can outlast all records. Of {@code account} itself, a row without the name remains. */
        WITH_ACCOUNT
    }

    /** Which API keys can learn what the rows say. */
    public enum KeyAccess implements Rule {
        /** Those for the {@code KindGroup} of the record that a row describes. */
        BY_KIND,
        /** None. */
        NO_KEY
    }

    private final Export export;
    private final Restore restore;
    private final Move move;
    private final Deletion deletion;
    private final KeyAccess keyAccess;

    AccountTable(Export export, Restore restore, Move move, Deletion deletion, KeyAccess keyAccess) {
        this.export = export;
        this.restore = restore;
        this.move = move;
        this.deletion = deletion;
        this.keyAccess = keyAccess;
    }

    /** Lists the names of the tables that have any of these rules. */
    public static List<String> list(Rule... rules) {
        return Stream.of(values())
                .filter(table -> Stream.of(rules).anyMatch(table::has))
                .map(table -> table.name().toLowerCase(Locale.ROOT))
                .toList();
    }

    private boolean has(Rule rule) {
        return List.<Rule>of(export, restore, move, deletion, keyAccess).contains(rule);
    }
}
