package io.ticketing.app.operations.platform.words;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class DistinctCutsTest {
    @Test
    void cutsThatAlreadyDifferStayAsTheyAre() {
        Map<String, String> cuts = Map.of("orders:europe:1", "ord…e:1", "orders:europe:2", "ord…e:2");

        assertThat(DistinctCuts.of(cuts)).isEqualTo(cuts);
    }

    @Test
    void theWordInWhichKeysDifferStaysVisible() {
        Map<String, String> cuts = Map.of(
                "billing:tenant:1041:invoice:export",
                "billing:…:export",
                "billing:tenant:1042:invoice:export",
                "billing:…:export");

        assertThat(DistinctCuts.of(cuts).values()).containsExactlyInAnyOrder("billi…1041…xport", "billi…1042…xport");
    }

    @Test
    void cutsThatDifferOnlyInTheirLengthAreCutAgain() {
        Map<String, String> cuts = Map.of(
                "billing:tenant:a:invoice:export", "billi…xport", "billing:tenant:b:invoice:export", "bill…port");

        assertThat(DistinctCuts.of(cuts).values()).containsExactlyInAnyOrder("bill…a…port", "bil…b…ort");
    }

    @Test
    void anyKeysGetDifferentCutsThatFit() {
        Random random = new Random(1);
        List<String> parts = List.of("a", "aaaaaaaaaaaa", ":", "7", "…", "𝄞");
        for (int run = 0; run < 100; run++) {
            Map<String, String> cuts = new HashMap<>();
            while (cuts.size() < 30) {
                String middle = random.ints(2L + random.nextInt(8), 0, parts.size())
                        .mapToObj(parts::get)
                        .collect(Collectors.joining());
                cuts.put("shop:" + middle + ":lock", "shop:…:lock");
            }

            assertThat(DistinctCuts.of(cuts).values())
                    .hasSize(30)
                    .doesNotHaveDuplicates()
                    .allMatch(cut -> cut.codePoints().count() <= 11);
        }
    }
}
