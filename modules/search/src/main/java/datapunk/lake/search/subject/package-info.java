/** The subjects of questions. Each reads its records as dated facts with amounts and labels. */
@NullMarked
package datapunk.lake.search.subject;

import org.jspecify.annotations.NullMarked;
