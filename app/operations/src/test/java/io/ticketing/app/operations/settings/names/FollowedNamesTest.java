package io.ticketing.app.operations.settings.names;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.problem.InvalidValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FollowedNamesTest {
    private final List<String> warnings = new ArrayList<>();

    @TempDir
    private Path folder = Path.of("");

    private Path file() {
        return folder.resolve("names.yaml");
    }

    private void write(String team) throws IOException {
        Files.writeString(file(), "- {service: billing, prefix: 'payment:', team: " + team + "}");
    }

    private FollowedNames follow() {
        return new FollowedNames(new NamesFile(file()), warnings::add);
    }

    private static String team(FollowedNames names) {
        return names.table().ofKey("payment:1").map(Service::team).orElse("");
    }

    @Test
    void aChangeIsReadOnceTheFileHasStoppedChanging() throws IOException {
        write("Pay");
        FollowedNames names = follow();

        Files.writeString(file(), "");
        names.refresh();
        write("Treasury");
        names.refresh();
        assertThat(team(names)).isEqualTo("Pay");

        names.refresh();
        assertThat(team(names)).isEqualTo("Treasury");
        assertThat(warnings).isEmpty();
    }

    @Test
    void aMissingFileLeavesTheLastTableInUseAndIsReportedOnce() throws IOException {
        write("Pay");
        FollowedNames names = follow();

        Files.delete(file());
        IntStream.range(0, 5).forEach(_ -> names.refresh());
        assertThat(team(names)).isEqualTo("Pay");
        assertThat(names.problem()).isPresent();
        assertThat(warnings).singleElement().asString().contains("stays in use", "names.yaml");

        write("Treasury");
        IntStream.range(0, 2).forEach(_ -> names.refresh());
        assertThat(team(names)).isEqualTo("Treasury");
        assertThat(names.problem()).isEmpty();
    }

    @Test
    void anEmptiedFileLeavesTheLastTableInUseAndIsReportedOnce() throws IOException {
        write("Pay");
        FollowedNames names = follow();

        Files.writeString(file(), "");
        IntStream.range(0, 5).forEach(_ -> names.refresh());
        assertThat(team(names)).isEqualTo("Pay");
        assertThat(warnings).singleElement().asString().contains("names.yaml", "names no service any more");
        assertThat(names.problem()).contains(warnings.getFirst());

        write("Treasury");
        IntStream.range(0, 2).forEach(_ -> names.refresh());
        assertThat(team(names)).isEqualTo("Treasury");
        assertThat(names.problem()).isEmpty();
    }

    @Test
    void aFileThatCannotBeReadAtTheStartIsRefused() {
        assertThatThrownBy(this::follow).isInstanceOf(InvalidValue.class);
    }
}
