package datapunk.lake.model.account;

/** Where a member lives, according to the administrator. It decides the shard, and travel does not change it. */
public sealed interface Home {
    /** A country by its ISO 3166-1 alpha-2 code. */
    record Country(String code) implements Home {
        @Override
        public String toString() {
            return code;
        }
    }

    /** A position in WGS 84 degrees. */
    record Position(double lat, double lon) implements Home {
        @Override
        public String toString() {
            return "latitude " + lat + ", longitude " + lon;
        }
    }
}
