/** Maps the columns of tables that are bank statements: previews a mapping, and remembers it for the header. */
@NullMarked
package datapunk.lake.ingest.statement;

import org.jspecify.annotations.NullMarked;
