package io.ticketing.app.operations.settings.names;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ticketing.protocol.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredNamesTest {
    private static final NameRow LEADER = NameRow.declaring("a", Expectation.of(KeyUse.LEADER));

    private final Path shared;
    private final StoredNames stored;

    StoredNamesTest(@TempDir Path folder) {
        shared = folder.resolve("team.csv");
        stored = new StoredNames(new NamesFile(shared), new NamesFile(folder.resolve("names/personal.yaml")));
    }

    @Test
    void anAnswerIsAddedToTheTeamsRows() throws IOException {
        Files.writeString(shared, "prefix,service\na,shop");
        stored.declare(LEADER);
        assertThat(stored.main().read().rows())
                .containsExactly(new NameRow("a", "", new Service("shop", "", "", "")), LEADER);
        assertThat(stored.personal().path()).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"prefix,service,notes\na,shop,ask Ida", "pattern,use\na,job", "no table"})
    void aFileThatWouldLoseSomethingIsLeftAloneAndTheAnswerStillCounts(String text) throws IOException {
        Files.writeString(shared, text);
        stored.declare(LEADER);
        assertThat(shared).hasContent(text);
        assertThat(stored.read(_ -> {}).table().declared().of(Key.of("a"))).isEqualTo(LEADER.expectation());
    }

    @Test
    void aReadOnlyFileDoesNotPreventTheAnswer() throws IOException {
        Files.writeString(shared, "prefix,service\na,shop");
        assumeTrue(shared.toFile().setReadOnly() && !Files.isWritable(shared), "This user can write to every file.");
        stored.declare(LEADER);
        assertThat(stored.personal().read().rows()).containsExactly(LEADER);
    }

    @Test
    void aMissingSharedFileIsNotCreatedAndALaterAnswerReplacesOnlyTheSameValue() {
        NameRow longer = NameRow.declaring("a", Expectation.ofHold(Duration.ofHours(2)));
        stored.declare(LEADER);
        stored.declare(NameRow.declaring("a", Expectation.ofHold(Duration.ofHours(1))));
        stored.declare(longer);
        assertThat(shared).doesNotExist();
        assertThat(stored.personal().read().rows()).containsExactly(LEADER, longer);
    }
}
