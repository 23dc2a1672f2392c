/**
 * The files and the text of documents and attachments.
 *
 * <p>Tests {@code docs/using/documents.md}.
 */
@NullMarked
package datapunk.lake.acceptance.documents;

import org.jspecify.annotations.NullMarked;
