/** Recognises card and bank account numbers in text. */
@NullMarked
package datapunk.lake.ingest.transform.numbers;

import org.jspecify.annotations.NullMarked;
