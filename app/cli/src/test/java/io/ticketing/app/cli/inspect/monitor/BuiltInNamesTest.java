package io.ticketing.app.cli.inspect.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.NameRow;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.app.operations.settings.names.SharedNames;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.Judge;
import io.ticketing.observer.proto.NamesEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuiltInNamesTest {
    private static final NameTable SHARED =
            new NameTable(List.of(new NameRow("pay:", "", new Service("billing", "Finance", "", ""))));

    private final List<String> log = new ArrayList<>();

    private static Journal sharedBy(boolean isBuiltIn) {
        NamesEntry table = SharedNames.pack(
                SHARED, Judge.newBuilder().setBuiltIn(isBuiltIn).build());
        return Journal.of(
                new ClockMapping(0, 1_800_000_000_000L),
                List.of(JournalEntry.newBuilder()
                        .setId(SharedNames.ID)
                        .setNames(table)
                        .build()));
    }

    @Test
    void withoutAFileItGoesOnWithTheTableOfAnOperatorsMonitorOnly() {
        BuiltInNames names = new BuiltInNames(Optional.empty(), log::add);
        assertThat(names.follow(sharedBy(true))).isFalse();
        assertThat(names.inherited().rows()).isEmpty();

        assertThat(names.follow(sharedBy(false))).isTrue();

        assertThat(names.follow(sharedBy(false))).isFalse();
        assertThat(names.follow(Journal.NONE)).isFalse();
        assertThat(names.inherited().rows()).isEqualTo(SHARED.rows());
    }

    @Test
    void aBrokenFileLeavesTheSharedTableInUseUntilItIsMended(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("names.yaml"), "- {service: shop, prefix: ");
        BuiltInNames names = new BuiltInNames(Optional.of(file), log::add);

        assertThat(names.follow(sharedBy(true))).isTrue();
        assertThat(names.follow(sharedBy(true))).isFalse();
        assertThat(names.inherited().rows()).isEqualTo(SHARED.rows());
        assertThat(log).singleElement().asString().contains("stays in use", file.toString());

        Files.writeString(file, "- {service: shop, prefix: order}");

        assertThat(names.follow(sharedBy(true))).isTrue();
        assertThat(names.follow(sharedBy(true))).isFalse();
        assertThat(names.file().orElseThrow().table().ofKey("order:1"))
                .map(Service::name)
                .contains("shop");
    }
}
