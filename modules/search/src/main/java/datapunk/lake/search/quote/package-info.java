/** Finds the sentences of emails, documents, notes and chats that answer a question. */
@NullMarked
package datapunk.lake.search.quote;

import org.jspecify.annotations.NullMarked;
