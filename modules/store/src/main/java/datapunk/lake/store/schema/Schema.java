package datapunk.lake.store.schema;

import datapunk.lake.bus.Fault;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.Migrations;
import datapunk.lake.pg.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** The migrations of the lake's schema, kept as {@code .sql} files beside this class. */
public final class Schema {
    /** All migrations, oldest first; a released one is never edited. */
    public static final List<String> MIGRATIONS = List.of(
            "V001_first_light",
            "V002_change_log",
            "V003_several_processes",
            "V004_readings",
            "V005_path_names",
            "V006_sessions",
            "V007_kinds_of_changes",
            "V008_items",
            "V009_consumers",
            "V010_timeline",
            "V011_filled_silences",
            "V012_deleted",
            "V013_overview",
            "V014_ways",
            "V015_imports",
            "V016_fillings",
            "V017_live",
            "V018_events",
            "V019_senders",
            "V020_read_options",
            "V021_deleted_originals",
            "V022_file_names",
            "V023_sources_and_details",
            "V024_editing",
            "V025_search",
            "V026_api_keys",
            "V027_timeline",
            "V028_originals",
            "V029_alerts",
            "V030_media",
            "V031_mail",
            "V032_gallery",
            "V033_removed_items",
            "V034_immich",
            "V035_dense_days",
            "V036_erasure",
            "V037_mail_people",
            "V038_photo_groups",
            "V039_immich_sync",
            "V040_member_accounts",
            "V041_deleted_accounts",
            "V042_export_originals",
            "V043_shards",
            "V044_fence",
            "V045_moves",
            "V046_moved_clients",
            "V047_geofences",
            "V048_mail_subjects",
            "V049_photo_albums",
            "V050_passwords",
            "V051_oidc_identities",
            "V052_key_expiry",
            "V053_audit_log",
            "V054_privacy_zones",
            "V055_share_links",
            "V056_conversations",
            "V057_unchanged_parts",
            "V058_chat_files",
            "V059_mark_scopes",
            "V060_albums",
            "V061_data_folders",
            "V062_hidden_places",
            "V063_lowered_totals",
            "V064_chat_photo_times",
            "V065_item_versions",
            "V066_video_thumbnails",
            "V067_background_items",
            "V068_sender_names",
            "V069_document_files",
            "V070_documents",
            "V071_place_names",
            "V072_album_edits",
            "V073_display_names",
            "V074_connections",
            "V075_imessage",
            "V076_imported_trips",
            "V077_conversation_counts",
            "V078_timeline_packs",
            "V079_way_tiles",
            "V080_photo_counts",
            "V081_immich_search",
            "V082_search_model",
            "V083_place_records",
            "V084_password_tables",
            "V085_left_out_attachments",
            "V086_content_hashes",
            "V087_play_kinds",
            "V088_deleted_traces",
            "V089_connection_counts",
            "V090_connection_oauth",
            "V091_offline_plays",
            "V092_document_refresh",
            "V093_document_edits",
            "V094_former_conversations",
            "V095_health_means",
            "V096_photo_embeddings",
            "V097_language_model",
            "V098_contained_files",
            "V099_icloud_photos",
            "V100_checklist",
            "V101_payment_versions",
            "V102_web_purchases",
            "V103_booking_versions",
            "V104_second_factor",
            "V105_album_links",
            "V106_selections",
            "V107_conversation_participants",
            "V108_pending_payments",
            "V109_kept_imports",
            "V110_kind_groups",
            "V111_no_cell_day",
            "V112_import_gains",
            "V113_automatic_rereads",
            "V114_removal_log",
            "V115_deleted_notes",
            "V116_removal_holds",
            "V117_rewritten_files",
            "V118_hidden_readings",
            "V119_chat_context",
            "V120_shown_places",
            "V121_unwanted_statements");

    private Schema() {}

    /**
     * Prepares a database for the lake: enables PostGIS and applies all migrations. Blocks.
     *
     * @return how many migrations were applied
     * @throws datapunk.lake.bus.FaultException with a sentence that says what to do
     */
    public static int prepare(Database database) {
        return prepare(database, () -> {});
    }

    /** The same. @param beforeUpdate runs before migrations change a lake of an earlier version */
    public static int prepare(Database database, Migrations.BeforeUpdate beforeUpdate) {
        try (Connection connection = database.openChecked()) {
            connection.setAutoCommit(true);
            requirePostgis(connection);
            return new Migrations(Schema.class, MIGRATIONS).apply(connection, beforeUpdate);
        } catch (SQLException e) {
            throw database.explain(e);
        }
    }

    /**
     * The database for the store's own connections, which needs the current schema. Each new connection first checks for
     * a promotion or recovery, and then raises generations and event ids above any that it may have discarded.
     */
    public static Database detectingRewinds(Database database) {
        return database.admitting(Sql.of(Schema.class, "admit"));
    }

    /** Whether a database has exactly the migrations of this version. */
    public static boolean isCurrent(Connection connection) throws SQLException {
        try (var statement = connection.createStatement()) {
            try (var rows = statement.executeQuery("select where to_regclass('migration') is not null")) {
                if (!rows.next()) {
                    return false;
                }
            }
            try (var rows = statement.executeQuery("select max(name) from migration")) {
                return rows.next() && MIGRATIONS.getLast().equals(rows.getString(1));
            }
        }
    }

    /** Enables PostGIS unless it is enabled. The connection must have autocommit on. */
    public static void requirePostgis(Connection connection) throws SQLException {
        try (var s = connection.createStatement()) {
            if (isInstalled(s)) {
                return;
            }
            try {
                s.execute("create extension if not exists postgis");
            } catch (SQLException e) {
                if (!isInstalled(s)) { // unless another process has just done it
                    throw Fault.outside(
                                    "postgis-not-enabled",
                                    "PostGIS is not enabled in this database, and this role is not allowed to enable it. As a"
                                            + " superuser, run: create extension postgis;")
                            .exception();
                }
            }
        }
    }

    private static boolean isInstalled(Statement statement) throws SQLException {
        try (var rows = statement.executeQuery(
                "select installed_version is not null from pg_available_extensions where name = 'postgis'")) {
            if (!rows.next()) {
                throw Fault.outside(
                                "postgis-missing",
                                "PostGIS is not installed on this PostgreSQL server. Install it (Debian: apt-get install"
                                        + " postgresql-15-postgis-3), then start the lake again.")
                        .exception();
            }
            return rows.getBoolean(1);
        }
    }
}
