/** Bank and card statements. See docs/using/payments.md. */
@NullMarked
package datapunk.lake.formats.bank;

import org.jspecify.annotations.NullMarked;
