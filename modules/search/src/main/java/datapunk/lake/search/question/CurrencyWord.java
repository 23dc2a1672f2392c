package datapunk.lake.search.question;

/** The currencies that a question can name. */
enum CurrencyWord {
    EUR,
    USD,
    GBP,
    CHF,
    JPY
}
