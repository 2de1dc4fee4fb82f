package io.ticketing.app.console.views.actions.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.action.audit.AuditLine;
import io.ticketing.app.operations.output.export.ExportedText;
import io.ticketing.app.operations.output.export.RowSource;
import java.util.List;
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
                "db7:40112",
                "",
                "it, \"hangs\"",
                outcome,
                "",
                null,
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
        assertThat(ROWS.getFirst().outcome()).isEqualTo("unknown");
    }

    @Test
    void theExportQuotesValuesAndEscapesSpreadsheetFormulas() {
        assertThat(ExportedText.csv(new AuditColumns().sheet(RowSource.of(ROWS))))
                .containsExactly(
                        "time,operator,profile,node,action,key,otherKeys,tokenSeen,tokenAfter,reason,outcome,detail,holder",
                        "t,ada,prod,n,release,'=1+1,,1,,\"it, \"\"hangs\"\"\",unknown,,db7:40112",
                        "t,ada,prod,n,release,k1,,1,,\"it, \"\"hangs\"\"\",released,,db7:40112");
    }
}
