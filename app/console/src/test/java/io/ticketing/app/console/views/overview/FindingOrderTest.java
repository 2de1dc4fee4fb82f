package io.ticketing.app.console.views.overview;

import static io.ticketing.app.console.views.overview.TestFindings.critical;
import static io.ticketing.app.console.views.overview.TestFindings.warning;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.Finding;
import java.util.List;
import org.junit.jupiter.api.Test;

class FindingOrderTest {
    private final FindingOrder order = new FindingOrder();

    private List<Long> idsAt(long nanos, boolean isTouched, Finding... findings) {
        return order.arrange(List.of(findings), isTouched, nanos).stream()
                .map(FindingOrder.Entry::id)
                .toList();
    }

    @Test
    void findingsThatOvertakeEachOtherKeepTheirPositionsForAWhile() {
        idsAt(0, false, warning(1, "a"), warning(2, "b"));

        assertThat(idsAt(1, false, warning(2, "b"), warning(1, "a"))).containsExactly(1L, 2L);
        assertThat(idsAt(FindingOrder.SETTLED_NANOS, false, warning(2, "b"), warning(1, "a")))
                .containsExactly(2L, 1L);
    }

    @Test
    void aNewFindingIsSortedInAsSoonAsThePointerRests() {
        idsAt(0, false, warning(1, "a"));

        assertThat(idsAt(1, true, critical(2, "b"), warning(1, "a"))).containsExactly(1L, 2L);
        assertThat(idsAt(2, false, critical(2, "b"), warning(1, "a"))).containsExactly(2L, 1L);
    }

    @Test
    void aFindingKeepsItsCardWhenItsNumberOrItsWorstKeyChanges() {
        idsAt(0, false, warning(1, "a"), warning(2, "b"));

        assertThat(order.arrange(List.of(warning(2, "a"), warning(1, "b")), false, 1))
                .containsExactly(
                        new FindingOrder.Entry(1, warning(2, "a")), new FindingOrder.Entry(2, warning(1, "b")));
        assertThat(idsAt(2, false, warning(2, "c"), warning(1, "b"))).containsExactly(1L, 2L);
    }
}
