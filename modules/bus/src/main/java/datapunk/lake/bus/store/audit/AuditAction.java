package datapunk.lake.bus.store.audit;

/** What an entry of the audit log reports. The codes are stored, so a constant is never renamed. */
public enum AuditAction implements AuditCode {
    SIGN_IN(Category.SIGN_INS),
    SIGN_OUT(Category.SIGN_INS),
    SESSION_ENDED(Category.SIGN_INS),
    ALL_SESSIONS_ENDED(Category.SIGN_INS),
    SIGN_IN_LINK_CREATED(Category.SIGN_INS),
    SIGN_IN_FAILED(Category.FAILURES),
    PASSWORD_SET(Category.ACCESS),
    PASSWORD_CHANGED(Category.ACCESS),
    PASSWORD_REMOVED(Category.ACCESS),
    IDENTITY_LINKED(Category.ACCESS),
    IDENTITY_UNLINKED(Category.ACCESS),
    TOKEN_RENEWED(Category.ACCESS),
    API_KEY_CREATED(Category.ACCESS),
    API_KEY_REVOKED(Category.ACCESS),
    DEVICE_ADDED(Category.ACCESS),
    DEVICE_KEY_REPLACED(Category.ACCESS),
    DEVICE_KEY_REVOKED(Category.ACCESS),
    WEBHOOK_ADDED(Category.ACCESS),
    WEBHOOK_REMOVED(Category.ACCESS),
    CONNECTION_ADDED(Category.ACCESS),
    CONNECTION_CHANGED(Category.ACCESS),
    CONNECTION_REMOVED(Category.ACCESS),
    FAMILY_JOINED(Category.ACCESS),
    FAMILY_LEFT(Category.ACCESS),
    STREET_LOOKUPS_ALLOWED(Category.ACCESS),
    STREET_LOOKUPS_STOPPED(Category.ACCESS),
    LLM_ALLOWED(Category.ACCESS),
    LLM_DENIED(Category.ACCESS),
    SHARE_CREATED(Category.ACCESS),
    SHARE_REVOKED(Category.ACCESS),
    PRIVACY_ZONE_ADDED(Category.ACCESS),
    PRIVACY_ZONE_CHANGED(Category.ACCESS),
    PRIVACY_ZONE_DELETED(Category.ACCESS),
    ACCOUNT_EXPORTED(Category.EXPORTS),
    DATA_EXPORTED(Category.EXPORTS),
    ITEMS_DELETED(Category.DELETIONS),
    PERIOD_DELETED(Category.DELETIONS),
    IMPORT_UNDONE(Category.DELETIONS),
    CONNECTION_DATA_REMOVED(Category.DELETIONS),
    KIND_REMOVED(Category.DELETIONS),
    DEVICE_REMOVED(Category.DELETIONS),
    DEVICE_DAY_DELETED(Category.DELETIONS),
    GEOFENCE_DELETED(Category.DELETIONS),
    ACCOUNT_ADDED(Category.ADMINISTRATION),
    ACCOUNT_INVITED(Category.ADMINISTRATION),
    ACCOUNT_RESET(Category.ADMINISTRATION),
    ACCOUNT_DISABLED(Category.ADMINISTRATION),
    ACCOUNT_ENABLED(Category.ADMINISTRATION),
    ACCOUNT_DELETED(Category.ADMINISTRATION),
    ACCOUNT_MOVED(Category.ADMINISTRATION),
    MOVES_QUEUED(Category.ADMINISTRATION),
    MOVES_ABORTED(Category.ADMINISTRATION),
    SHARD_ADDED(Category.ADMINISTRATION),
    SHARD_REMOVED(Category.ADMINISTRATION),
    SHARD_KEY_CREATED(Category.ADMINISTRATION),
    SHARD_STRATEGY_CHANGED(Category.ADMINISTRATION),
    BACKUP_CREATED(Category.ADMINISTRATION),
    BACKUP_RESTORED(Category.ADMINISTRATION),
    INDEX_JOB_STARTED(Category.ADMINISTRATION),
    INDEX_JOB_CANCELLED(Category.ADMINISTRATION),
    ALERT_MUTED(Category.ADMINISTRATION),
    ALERT_UNMUTED(Category.ADMINISTRATION),
    ALERT_RULE_CHANGED(Category.ADMINISTRATION),
    CACHE_CHANGED(Category.ADMINISTRATION),
    MODEL_CHOSEN(Category.ADMINISTRATION),
    MODEL_DOWNLOAD_STARTED(Category.ADMINISTRATION),
    MODEL_DOWNLOAD_CANCELLED(Category.ADMINISTRATION),
    MODEL_REMOVED(Category.ADMINISTRATION),
    LOG_LEVEL_CHANGED(Category.ADMINISTRATION),
    PROFILE_RECORDED(Category.ADMINISTRATION),
    MAP_ADDED(Category.ADMINISTRATION),
    MAP_DELETED(Category.ADMINISTRATION),
    TILE_SERVER_SET(Category.ADMINISTRATION),
    TILE_SERVER_REMOVED(Category.ADMINISTRATION),
    IMMICH_CONNECTED(Category.ADMINISTRATION),
    IMMICH_DISCONNECTED(Category.ADMINISTRATION),
    IMMICH_SEARCH_ENABLED(Category.ADMINISTRATION),
    IMMICH_SEARCH_DISABLED(Category.ADMINISTRATION),
    FOLDER_WATCHED(Category.ADMINISTRATION),
    FOLDER_UNWATCHED(Category.ADMINISTRATION),
    LLM_SET(Category.ADMINISTRATION),
    LLM_REMOVED(Category.ADMINISTRATION),
    LLM_TOOL_CALLED(Category.LLM);

    /** The groups by which the log is filtered. */
    public enum Category implements AuditCode {
        SIGN_INS,
        FAILURES,
        ACCESS,
        EXPORTS,
        DELETIONS,
        ADMINISTRATION,
        LLM
    }

    private final Category category;

    AuditAction(Category category) {
        this.category = category;
    }

    /** The group of this action. */
    public Category category() {
        return category;
    }

    /** Whether identical entries in quick succession become one with a count. */
    public boolean isMerged() {
        return this == SIGN_IN_FAILED || this == DATA_EXPORTED;
    }
}
