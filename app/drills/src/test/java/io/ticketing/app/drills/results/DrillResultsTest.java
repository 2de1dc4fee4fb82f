package io.ticketing.app.drills.results;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drills.reports.DrillReportFormatter;
import io.ticketing.app.drills.reports.ReportHtml;
import io.ticketing.app.drills.run.DrillStories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DrillResultsTest {
    private Path folder;

    @BeforeEach
    void makeFolder(@TempDir Path home) throws IOException {
        folder = Files.createDirectory(home.resolve("drills"));
    }

    private DrillResults opened() {
        DrillResults results = new DrillResults();
        results.keepBeside(folder.resolveSibling("settings.json"));
        return results;
    }

    @Test
    void loadsTheResultsOfTwoConsolesAndReportsADamagedFile() throws IOException {
        DrillRecord wrong = DrillStories.storedRecord(1, DrillStories.withViolation());
        DrillRecord unchecked = DrillStories.storedRecord(2, DrillStories.unchecked());
        DrillResults second = opened();
        opened().add(wrong);
        second.add(unchecked);
        Path damaged = Files.writeString(folder.resolve("drill-0000000000003.json"), "{}");

        assertThat(opened().all()).containsExactly(unchecked, wrong);
        assertThat(opened().problem()).get().asString().contains(damaged.toString());
    }

    @Test
    void aResultOfAReleaseWithoutLinksAndDelaysStillOpens() {
        DrillRecord kept = DrillStories.storedRecord(1, 0, 900);
        String stored = DrillRecordJson.text(kept)
                .replace(",\"peer\":null,\"delayMillis\":null", "")
                .replace("\"leaderChanges\":1,", "");
        assertThat(stored).doesNotContain("peer", "delayMillis", "leaderChanges");

        DrillResult result = DrillRecordJson.read(stored).result();

        assertThat(result.injection()).isEqualTo(kept.result().injection());
        assertThat(result.leaderChanges()).isEmpty();
    }

    @Test
    void aSlowNetworkIsComparedOnlyWithOneOfTheSameDelay() {
        DrillRecord later = onSlowNetwork(2, 400, 900);

        assertThat(later.regressedFrom(List.of(onSlowNetwork(1, 20, 50)))).isEmpty();
        assertThat(later.regressedFrom(List.of(onSlowNetwork(1, 400, 50)))).hasValue(50);
    }

    private static DrillRecord onSlowNetwork(long wallMillis, int delayMillis, int outageMillis) {
        return DrillRecordJson.read(DrillRecordJson.text(DrillStories.storedRecord(wallMillis, 0, outageMillis))
                .replace("SIGKILL", "SLOW_NETWORK")
                .replace("\"delayMillis\":null", "\"delayMillis\":" + delayMillis));
    }

    @Test
    void aResultOfAReleaseThatDidNotCountLockedKeysOrPausesStillOpens() throws IOException {
        String stored = DrillRecordJson.text(DrillStories.storedRecord(1, 0, 900))
                .replace("\"lockedKeys\":1,", "")
                .replace("\"unexplainedPauseMillis\":null,", "");
        assertThat(stored).doesNotContain("lockedKeys", "unexplained");
        Files.writeString(folder.resolve("drill-0000000000001.json"), stored);

        DrillResult result = opened().all().getFirst().result();

        assertThat(result.lockedKeys()).isEmpty();
        assertThat(DrillReportFormatter.ENGLISH.lines(result))
                .extracting(DrillReportFormatter.Line::id)
                .contains("keyoutage")
                .doesNotContain("locked", "unexplained");
    }

    @Test
    void aDerivedValueIsNotStoredAndIsIgnoredInAnOlderResult() throws IOException {
        DrillRecord kept = DrillStories.storedRecord(1, 0, 900);
        String stored = DrillRecordJson.text(kept);
        assertThat(stored).doesNotContain("orderKnown").contains("\"lockedKeys\"");
        Files.writeString(
                folder.resolve("drill-0000000000001.json"),
                stored.replace("\"lockedKeys\"", "\"orderKnown\":true,\"lockedKeys\""));

        assertThat(opened().all()).containsExactly(kept);
    }

    @Test
    void aResultOfAReleaseThatStoredOnlyOneFaultStillOpens() throws IOException {
        DrillRecord kept = DrillStories.storedRecord(1, 0, 900);
        String stored =
                DrillRecordJson.text(kept).replace("\"otherFaults\":[],", "").replace(",\"undoneNanos\":null", "");
        assertThat(stored).doesNotContain("otherFaults", "undoneNanos");
        Files.writeString(folder.resolve("drill-0000000000001.json"), stored);

        assertThat(opened().all()).containsExactly(kept);
    }

    @Test
    void theOldestResultIsEvictedEvenIfTheClockWasSetBack() throws IOException {
        for (int at = 1; at <= DrillResults.MAX_RESULTS; at++) {
            Files.writeString(
                    folder.resolve("drill-%013d.json".formatted(at)),
                    DrillRecordJson.text(DrillStories.storedRecord(at, 0, 900)));
        }
        DrillResults results = opened();
        DrillRecord newest = DrillStories.storedRecord(0, 0, 900);
        results.add(newest);

        assertThat(results.all())
                .hasSize(DrillResults.MAX_RESULTS)
                .startsWith(newest)
                .isEqualTo(opened().all());
        assertThat(folder.resolve("drill-0000000000001.json")).doesNotExist();
    }

    @Test
    void aResultThatCannotBeWrittenIsStillListed() throws IOException {
        DrillResults results = new DrillResults();
        results.keepBeside(Files.createFile(folder.resolve("file")).resolve("settings.json"));
        results.add(DrillStories.storedRecord(1, 0, 900));

        assertThat(results.all()).hasSize(1);
        assertThat(results.problem()).get().asString().contains("could not be saved");
    }

    @ParameterizedTest
    @CsvSource({
        "1000, 1600, false, true",
        "1000, 1400, false, false",
        "50, 200, false, false",
        "1000, 9000, true, false"
    })
    void aRegressionIsAMuchLongerOutageOfTheSameKind(int before, int now, boolean combined, boolean isRegression) {
        DrillRecord earlier = DrillStories.storedRecord(1, 0, before);
        DrillRecord later = new DrillRecord(
                2,
                "0.2.0",
                earlier.setup(),
                combined,
                DrillStories.storedRecord(2, 0, now).result());

        assertThat(later.regressedFrom(List.of(later, earlier)))
                .isEqualTo(isRegression ? OptionalDouble.of(before) : OptionalDouble.empty());
    }

    @Test
    void theGermanReportOfAStoredResultTranslatesItsEvidenceToo() {
        opened().add(DrillStories.storedRecord(1, DrillStories.withViolation()));
        Locale before = Locale.getDefault();
        Locale.setDefault(Locale.GERMANY);
        try {
            String page = ReportHtml.of(
                    List.of(opened().all().getFirst().result()), Instant.EPOCH, DrillReportFormatter.LOCALIZED);
            assertThat(page)
                    .contains(
                            "lang=\"de\"",
                            "drill-3 anfordern (Eigentümer 1, Wartezeit 10,000000 s",
                            "Token 812 wurde auf drill-3 vergeben")
                    .doesNotContain(" the ", "granted", "owner", "acquire", "Method", "Grants");
            assertThat(ReportHtml.of(
                            List.of(DrillStories.withoutViolations()), Instant.EPOCH, DrillReportFormatter.ENGLISH))
                    .contains("lang=\"en\"");
        } finally {
            Locale.setDefault(before);
        }
    }
}
