package datapunk.lake.app.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.testkit.TestServers;
import datapunk.lake.testkit.TimeLimit;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The image that the steps of the release's Dockerfile build. */
@Tag("slow")
@Tag("integrity")
@TimeLimit(seconds = 1200)
class ImageIT {
    private static final String COUNT = "lake db -- -Atc 'select count(*) from fix'";

    /** The hash table of this parallel join does not fit into 64 MB. */
    private static final String LARGE_JOIN = """
        cd /data/postgres/postgres
        PGPASSWORD=$(cat secret) psql -h 127.0.0.1 -p $(cat port) -U lake -d postgres -v ON_ERROR_STOP=1 <<EOF
        create unlogged table big as select i, md5(i::text) t from generate_series(1, 1500000) i;
        analyze big;
        set work_mem = '16MB';
        select max(a.t || b.t) from big a join big b using (i);
        drop table big;
        EOF
        """;

    private static boolean isBuilt;

    private final TestImage image = new TestImage("lake");

    @TempDir
    Path folder;

    private Path volume;
    private String mounts;

    @BeforeEach
    void prepare(@TempDir Path release) throws IOException {
        if (!isBuilt) {
            TestImage.unpackRelease(System.getenv("LAKE_TEST_RELEASE"), release);
            image.build(release.resolve("config/docker/Dockerfile"), release);
            isBuilt = true;
        }
        volume = folder.resolve("volume");
        Path photos = folder.resolve("photos");
        runOnHost("cp -R ../../tools/release/input " + photos);
        ImageIO.write(
                new BufferedImage(640, 480, BufferedImage.TYPE_INT_RGB),
                "jpg",
                photos.resolve("IMG_20200501_100000.jpg").toFile());
        runOnHost("chmod -R a+rX " + photos);
        mounts = "-v " + volume + ":/data -v " + photos + ":/photos:ro";
    }

    @AfterEach
    void killContainers() {
        image.close();
    }

    @Test
    void runsAloneAndKeepsItsDataThroughAKillAndARestore() throws Exception {
        var lake = image.start(mounts);
        lake.checkHealth();
        assertEquals("10001", lake.exec("id -u; pg_lsclusters --no-header"));
        lake.exec("lake doctor; lake import /photos");
        assertEquals("54", lake.exec(COUNT));
        lake.exec(LARGE_JOIN);
        lake.exec(
                "orphan=$(sh -c 'sleep 600 >/dev/null & echo $!'); kill $orphan; timeout 60 tail --pid $orphan -f /dev/null");
        for (String command : List.of("up", "backup", "stop")) {
            assertContains("another container is using /data", image.run(1, mounts + " " + command));
        }
        lake.execWith("-u 0:0", "lake backup");
        assertEquals("", lake.exec("find /data -ignore_readdir_race ! -user lake"));
        lake.kill();

        reuseProcessIds();
        assertFalse(image.run(1, mounts + " -e LAKE_PORT=x").contains("crashed"));
        lake = image.start(mounts);
        assertEquals("54", lake.exec(COUNT));
        String backup = lake.exec("ls -d /data/backups/lake-* | tail -n 1");
        lake.stop();
        assertContains(
                "database system is shut down",
                Files.readAllLines(volume.resolve("postgres/postgres/server.log"))
                        .getLast());

        String fresh = "-v " + folder + "/fresh:/data -v " + volume + "/backups:/backups:ro";
        image.run(0, fresh + " restore " + backup.replace("/data", ""));
        assertEquals("54", image.start(fresh).exec(COUNT));
    }

    @Test
    void runsAsAUserWithoutANameOnAGroupWritableVolume() throws Exception {
        runOnHost("install -d -o 1026 -g 100 -m 2775 " + volume);
        assertContains("start the container with --user 1026:100", image.run(1, mounts));
        assertContains("/data is read-only", image.run(1, "-u 1026:100 -v " + volume + ":/data:ro"));
        var lake = image.start(mounts + " -u 1026:100");
        lake.execWith("-u 1026:100", "lake import /photos");
        lake.stop();

        runOnHost("chmod -R g+rwX " + volume);
        assertContains("54 points", image.run(0, mounts + " -u 1026:100 backup"));
        assertContains("chown -R 1027:100", image.run(1, mounts + " -u 1027:100 backup"));
        runOnHost("chown -R 1027:100 " + volume);
        assertContains("54 points", image.run(0, mounts + " -u 1027:100 backup"));
    }

    @Test
    void withExternalServersItStartsNoneAndAllowsASecondContainer() throws Exception {
        String options = mounts + " --network host -e LAKE_HOST=127.0.0.1 -e LAKE_PORT=0 -e LAKE_DATABASE_URL="
                + TestServers.database().url() + " -e LAKE_REDIS_URL=" + TestServers.redisUrl();
        var lake = image.start(options);
        lake.execWith(options, "lake import /photos");
        assertContains("54 points", image.run(0, options + " backup"));
        lake.stop();
        assertFalse(Files.exists(volume.resolve("postgres")) || Files.exists(volume.resolve("redis")));
    }

    /** Makes the files of the killed container name processes of the next one. */
    private void reuseProcessIds() throws IOException {
        runOnHost("cd " + volume + " && sed -i '1s/.*/1/' postgres/postgres/data/postmaster.pid redis/redis/pid");
        for (int pid = 1; pid < 200; pid++) {
            Files.writeString(volume.resolve("run/joined-" + pid + ".properties"), "pid=" + pid + "\nstart=1\n");
        }
    }

    private static void runOnHost(String script) {
        TestImage.check(0, List.of("sh", "-c", script));
    }

    private static void assertContains(String expected, String output) {
        assertTrue(output.contains(expected), output);
    }
}
