package datapunk.lake.cluster.spec;

import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * What is installed on the hosts.
 *
 * @param postgresql the major version
 * @param patroni Patroni's version
 * @param etcd3 whether Patroni uses etcd's v3 API
 * @param lakeHome the folder of the unpacked release archive
 */
public record Software(int postgresql, String patroni, boolean etcd3, String lakeHome) {
    /** Before this version, a cut-off leader overwrites the leader key in etcd3 when the partition ends. */
    public static final String SAFE_WITH_ETCD3 = "3.0.3";

    /** Whether this version of Patroni may use etcd's v3 API. */
    public static boolean isSafeWithEtcd3(String patroni) {
        return Arrays.compare(numbers(patroni), numbers(SAFE_WITH_ETCD3)) >= 0;
    }

    /** Why a version of Patroni must not use the v3 API, and the fix. */
    public static String etcd3Problem(String patroni) {
        return "Patroni " + patroni + " with etcd3 can elect two primaries after a network partition, which loses"
                + " acknowledged data. Set \"dcs: etcd\", or install Patroni " + SAFE_WITH_ETCD3 + " or later.";
    }

    private static int[] numbers(String version) {
        return Pattern.compile("[0-9]{1,6}")
                .matcher(version)
                .results()
                .mapToInt(number -> Integer.parseInt(number.group()))
                .toArray();
    }
}
