package datapunk.lake.testkit.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestSummaryTest {
    @TempDir
    Path folder;

    private List<TestClass> report(String xml) throws IOException {
        return TestClass.read(Files.writeString(folder.resolve("TEST-a.xml"), xml));
    }

    @Test
    void everythingIsToldAndTheCountsStandLast() throws IOException {
        List<TestClass> classes = report("""
                <testsuite name="datapunk.lake.geo.ZOrderTest" time="1.25" tests="4">
                  <testcase name="good" time="1"/>
                  <testcase name="wrong" time="0"><failure message="one&#10;and two" type="E">at …</failure></testcase>
                  <testcase name="broken" time="0"><error type="java.lang.Error">at …</error></testcase>
                  <testcase name="left out" time="0"><skipped message="no Redis"/></testcase>
                </testsuite>
                """);
        BuildLog log = BuildLog.read("""
                [ERROR] Tests run: 4, Failures: 1 <<< FAILURE! -- in datapunk.lake.geo.ZOrderTest
                [INFO] lake-geo ........................................... SUCCESS [01:02 min]
                [INFO] lake-bus ........................................... FAILURE [  3.580 s]
                [INFO] lake-monitor ....................................... SKIPPED
                [INFO] BUILD FAILURE
                [ERROR] Failed to execute goal org:maven-compiler-plugin:3:compile (default-compile) on project lake-bus: Compilation failure
                [ERROR] /home/me/lake/modules/bus/src/main/java/Broken.java:[1,24] incompatible types
                [ERROR] -> [Help 1]
                """.lines().toList());
        assertEquals(
                """

                Time per module
                  geo        01:02 min
                  bus        3.580 s

                Slowest test classes
                     1.3 s  geo.ZOrderTest

                Skipped because they depend on a failed module
                  monitor

                Failed (details in target/test.log and modules/*/target/surefire-reports)
                  formatting
                  module bus: Compilation failure
                    bus/src/main/java/Broken.java:[1,24] incompatible types
                  geo.ZOrderTest: wrong: one and two
                  geo.ZOrderTest: broken: java.lang.Error

                1 passed, 4 failed, 1 skipped
                """,
                TestSummary.text(log, classes, List.of(), TestSummary.failures(List.of("formatting"), log, classes)));
    }

    @Test
    void aLongFailureKeepsBothEndsAndNamesItsSourceLines() throws IOException {
        List<TestClass> classes = report("""
                <testsuite name="datapunk.lake.app.PageIT" time="45">
                  <testcase name="opens"><error message="Timeout %s waiting for Tides"><![CDATA[TimeoutError
                    at com.microsoft.playwright.Locator.waitFor(Locator.java:5)
                    at datapunk.lake.app.BrowserSession.awaitText(BrowserSession.java:103)
                    at datapunk.lake.app.PageIT.lambda$opens$0(PageIT.java:92)
                  ]]></error></testcase>
                </testsuite>
                """.formatted("x".repeat(2_000)));
        assertEquals(
                List.of("app.PageIT: opens: Timeout " + "x".repeat(492) + " … " + "x".repeat(482)
                        + " waiting for Tides (at BrowserSession.java:103, PageIT.java:92)"),
                classes.getFirst().failures());
    }

    @Test
    void testsThatEndTheirJvmAreNamed() {
        BuildLog log = BuildLog.read(List.of(
                "[ERROR] Failed to execute goal org:maven-surefire-plugin:3:test (default-test) on project lake-geo: ",
                "[ERROR] Crashed tests:",
                "[ERROR] datapunk.lake.geo.ZOrderTest"));
        assertEquals(List.of("module geo: its tests ended early\n    datapunk.lake.geo.ZOrderTest"), log.failures());
    }

    @Test
    void aBuildThatEndsBeforeAnyModuleIsAFailure() {
        assertEquals(List.of("Maven ended early"), BuildLog.read(List.of()).failures());
        assertEquals(
                List.of("[ERROR] Unknown lifecycle phase"),
                BuildLog.read(List.of("[ERROR] Unknown lifecycle phase")).failures());
        BuildLog built = BuildLog.read(List.of("[INFO] BUILD SUCCESS"));
        assertEquals(List.of(), built.failures());
        assertEquals(List.of("no tests ran"), TestSummary.failures(List.of(), built, List.of()));
    }
}
