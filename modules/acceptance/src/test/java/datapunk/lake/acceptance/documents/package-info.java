/**
 * The files and the text of documents, notes and attachments.
 *
 * <p>Tests {@code docs/using/documents.md} and {@code docs/using/notes.md}.
 */
@NullMarked
package datapunk.lake.acceptance.documents;

import org.jspecify.annotations.NullMarked;
