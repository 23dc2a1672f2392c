package datapunk.lake.app.docs;

import datapunk.lake.app.MarkdownText;
import datapunk.lake.pg.Database;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestServers;
import java.io.IOException;
import java.io.InputStream;
import java.sql.SQLException;
import java.util.Properties;

/** The page about the database schema, generated from the catalogue of a freshly migrated database. */
final class SchemaPage {
    private static final String COLUMNS = """
            with col as (
              select c.relname::text as tab, c.relkind, a.attnum, a.attname::text as name, e.typcategory as category,
                     format_type(a.atttypid, null) as type, coalesce(a.attnum = any(i.indkey), false) as is_key
              from pg_class c
              join pg_attribute a on a.attrelid = c.oid and a.attnum > 0 and not a.attisdropped
              join pg_type t on t.oid = a.atttypid
              join pg_type e on e.oid = case t.typcategory when 'A' then t.typelem else t.oid end
              left join pg_index i on i.indrelid = c.oid and i.indisprimary
              where c.relnamespace = 'public'::regnamespace and c.relkind in ('r', 'p', 'v')
                and not exists (select from pg_depend d where d.objid = c.oid and d.deptype = 'e'))
            """;
    private static final String REFERENCES = COLUMNS + """
            select format('  %s ||--o{ %s : %s', parent.tab, child.tab, child.name)
            from col child join col parent on parent.name = 'id' and parent.category = child.category
              and parent.tab ~ ('(^|_)' || regexp_replace(child.name, '_id$', '') || '$')
            where child.relkind <> 'v' and parent.relkind <> 'v'
            order by parent.tab collate "C", child.tab collate "C"
            """;
    private static final String TABLES = COLUMNS + """
            select tab, relkind = 'v',
              string_agg(format(case when is_key then '**`%s`** %s' else '`%s` %s' end, name,
                replace(type, 'timestamp with time zone', 'timestamptz')), ', ' order by attnum)
            from col group by tab, relkind order by relkind = 'v', tab collate "C"
            """;

    private SchemaPage() {}

    static String fromNewDatabase() throws SQLException, IOException {
        var descriptions = new Properties();
        try (InputStream file = SchemaPage.class.getResourceAsStream("tables.properties")) {
            descriptions.load(file);
        }
        TestDatabase database = TestServers.database();
        Schema.prepare(Database.at(database.url()));
        var page = new StringBuilder(GeneratedPages.NOTICE + """
                # Database schema

                This is schema version %d. The [architecture](architecture.md#storage) explains the design. Only
                the views are a stable interface; tables can change with any release.

                ## References

                The schema has no foreign key constraints. The diagram shows the columns that are named after
                another table and have the type of its `id`. In addition, `shard_key` refers to `account`.

                ```mermaid
                ---
                config:
                  layout: elk
                ---
                erDiagram
                  accTitle: References between tables
                  direction LR
                """.formatted(Schema.MIGRATIONS.size()));
        try (var connection = database.connect();
                var statement = connection.createStatement()) {
            for (var rows = statement.executeQuery(REFERENCES); rows.next(); ) {
                page.append(rows.getString(1)).append('\n');
            }
            page.append("```\n\n## Columns\n\nBrackets say what one row is. Primary key columns are bold.\n\n");
            for (var rows = statement.executeQuery(TABLES); rows.next(); ) {
                String table = rows.getString(1);
                Object description = rows.getBoolean(2) ? "view" : descriptions.remove(table);
                page.append(MarkdownText.item("**" + table + "**"
                        + (description == null ? "" : " (" + description + ")") + ": " + rows.getString(3)));
            }
        }
        if (!descriptions.isEmpty()) {
            throw new IllegalStateException("tables.properties describes unknown tables: " + descriptions.keySet());
        }
        return page.toString();
    }
}
