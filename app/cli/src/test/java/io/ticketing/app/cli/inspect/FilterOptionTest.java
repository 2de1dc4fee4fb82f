package io.ticketing.app.cli.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.observer.ObservedKey;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class FilterOptionTest {
    private static final List<ReportedKey> KEYS = Stream.of("d", "b1", "a", "b3", "c", "b2")
            .map(name -> new ReportedKey(
                    Key.of(name), ObservedKey.Holding.FREE, null, 1, 0, 0, MatrixRow.A4, List.of(), List.of()))
            .toList();

    @ParameterizedTest
    @CsvSource({
        "--first=0,   2, a b1,     6",
        "--first=0,   0, '',       6",
        "--filter=B,  2, b1 b2,    3",
        "--filter=B,  9, b1 b2 b3, 3",
        "--filter=B*, 9, b1 b2 b3, 3",
        "--prefix=*2, 9, b2,       1",
        "--first=4,   2, a b1,     4",
        "--first=1,   2, a,        1"
    })
    void aPageHasTheFirstKeysAndCountsThoseThatDoNotFit(String option, int rows, String shown, int total) {
        FilterOption filter = filter(option);

        FilterOption.Page page = filter.page(KEYS, rows);

        assertThat(String.join(
                        " ", page.keys().stream().map(key -> key.key().text()).toList()))
                .isEqualTo(shown);
        assertThat(page.total()).isEqualTo(total).isEqualTo(filter.apply(KEYS).size());
    }

    @ParameterizedTest
    @CsvSource({
        "--prefix=order:*, order:1:lines, reorder:1",
        "--filter=order:*, order:1, order:1:lines",
        "--filter=a*b, xa*by, xacby",
        "--filter=/home/*/, /home/anna/, /srv/anna/",
        "--filter=/home/**/, /home/anna/mail/, /home/anna",
        "--filter=/^ab*$/, abb, abc",
        "--filter=App\\\\Job*, App\\Job7, App"
    })
    void patternsWorkBesideLiteralStarsAndRegularExpressions(String option, String found, String other) {
        assertThat(filter(option).validatedKeyMatcher()).accepts(Key.of(found)).rejects(Key.of(other));
    }

    @Test
    void theServerSendsAllKeysThatAPatternMayMatch() {
        ObserverSubscription asked = filter("--prefix=user:*:cart", "--first=2").subscription(false);

        assertThat(asked.keyPrefix()).isEqualTo("user:");
        assertThat(asked.firstCount()).isZero();
    }

    @Test
    void theServerDoesNotChooseAmongTheLongestWaits() {
        FilterOption filter = filter("--sort=wait", "--first=2");
        ObserverSubscription asked = filter.subscription(false);

        ObserverSubscription wider = filter.widened(asked, KEYS.subList(0, 2)).orElseThrow();

        assertThat(wider.firstCount()).isZero();
        assertThat(wider.contendedOnly()).isTrue();
        assertThat(filter.widened(wider, KEYS)).isEmpty();
        assertThat(filter.widened(asked, KEYS.subList(0, 1))).isEmpty();
        assertThat(filter.liveSubscription().firstCount()).isZero();
    }

    @Test
    void aLiveTableAsksForTheEventsThatQueuedTheCurrentWaits() {
        ObserverSubscription asked = filter("--first=2").liveSubscription();

        assertThat(asked.eventsFromOldest()).isTrue();
        assertThat(asked.firstCount()).isEqualTo(2);
    }

    private static FilterOption filter(String... options) {
        FilterOption filter = new FilterOption();
        new CommandLine(filter).setCaseInsensitiveEnumValuesAllowed(true).parseArgs(options);
        return filter;
    }
}
