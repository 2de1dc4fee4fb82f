package io.ticketing.app.console.views.keys.forcerelease;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReleaseListFormatterTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"prod | prod (a:5225)", "a:5225 | a:5225", "a:5225, b:5225 | a:5225, b:5225"})
    void theQuestionNamesNoAddressTwice(String name, String shown) {
        List<Endpoint> nodes = Stream.of("a", "b")
                .map(host -> Endpoint.at(new HostPort(host, 5225)))
                .toList();

        assertThat(ReleaseListFormatter.nameOf(new Target(name, nodes, Tokens.NONE)))
                .isEqualTo(shown);
    }
}
