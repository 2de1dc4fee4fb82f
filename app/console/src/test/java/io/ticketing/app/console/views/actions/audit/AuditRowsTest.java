package io.ticketing.app.console.views.actions.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.action.audit.AuditLine;
import io.ticketing.app.operations.output.export.ExportedText;
import io.ticketing.app.operations.output.export.RowSource;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class AuditRowsTest {
    private static AuditLine line(String id, AuditLine.Stage stage, String key, String outcome) {
        return new AuditLine(
                id,
                stage,
                "t",
                "ada",
                "prod",
                "n",
                "release",
                key,
                List.of(),
                "1",
                "",
                "it, \"hangs\"",
                outcome,
                "",
                null);
    }

    private static final List<AuditRow> ROWS = AuditRow.of(List.of(
            line("a", AuditLine.Stage.INTENT, "k1", ""),
            line("b", AuditLine.Stage.INTENT, "=1+1", ""),
            line("a", AuditLine.Stage.OUTCOME, "k1", "unknown"),
            line("a", AuditLine.Stage.OUTCOME, "k1", "released")));

    @Test
    void eachRequestIsOneRowWithItsLatestOutcomeNewestFirst() {
        assertThat(ROWS).extracting(row -> row.asked().key()).containsExactly("=1+1", "k1");
        assertThat(ROWS.getLast().last().outcome()).isEqualTo("released");
        assertThat(ROWS.getFirst().hasNoOutcome()).isTrue();
    }

    @Test
    void theExportQuotesValuesAndEscapesSpreadsheetFormulas() {
        assertThat(ExportedText.csv(new AuditColumns().sheet(RowSource.of(ROWS))))
                .containsExactly(
                        "time,operator,profile,node,action,key,otherKeys,tokenSeen,tokenAfter,reason,outcome,detail",
                        "t,ada,prod,n,release,'=1+1,,1,,\"it, \"\"hangs\"\"\",unknown,",
                        "t,ada,prod,n,release,k1,,1,,\"it, \"\"hangs\"\"\",released,");
    }

    @Test
    void anOutOfRangeTimeIsShownAsStored() {
        String time = "+999999999-01-01T00:00:00Z";
        AuditLine line = new AuditLine(
                "a", AuditLine.Stage.INTENT, time, "", "", "", "", "k", List.of(), "", "", "", "", "", null);

        assertThat(new AuditColumns()
                        .get("time")
                        .text(AuditRow.of(List.of(line)).getFirst(), 0))
                .isEqualTo(time);
    }

    @Test
    void aStoredDetailIsShownInGermanAndExportedAsStored() {
        AuditLine line = new AuditLine(
                "a",
                AuditLine.Stage.OUTCOME,
                "t",
                "",
                "",
                "",
                "",
                "k",
                List.of(),
                "",
                "",
                "",
                "released",
                "held by db7:4000",
                null);
        AuditRow row = new AuditRow(line, line);
        Locale before = Locale.getDefault();
        Locale.setDefault(Locale.GERMAN);
        try {
            assertThat(new AuditColumns().get("detail").text(row, 0)).isEqualTo("gehalten von db7:4000");
            assertThat(ExportedText.csv(new AuditColumns().sheet(RowSource.of(List.of(row)))))
                    .last()
                    .asString()
                    .endsWith("held by db7:4000");
        } finally {
            Locale.setDefault(before);
        }
    }
}
