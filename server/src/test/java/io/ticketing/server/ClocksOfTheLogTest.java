package io.ticketing.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.util.JavaUtils;
import org.apache.ratis.util.StringUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that Ratis, like the server's own code, does not depend on the time of day, since Ratis times the elections,
 * timeouts and retries.
 */
@Tag("slow")
final class ClocksOfTheLogTest {
    private static final JavaClasses RATIS = new ClassFileImporter()
            .withImportOption(location -> !location.contains("thirdparty") && !location.contains("ratis-proto"))
            .importPackages("org.apache.ratis");

    @Test
    void ratisReadsTheTimeOfDayOnlyForDisplay() {
        assertThat(readers())
                .containsExactlyInAnyOrder(
                        JavaUtils.class.getName() + ".date", StringUtils.class.getName() + ".currentDateTime");
    }

    private static Set<String> readers() {
        return RATIS.stream()
                .flatMap(ClocksOfTheLogTest::readersIn)
                .map(unit -> unit.getOwner().getName() + "." + unit.getName())
                .collect(Collectors.toSet());
    }

    private static Stream<JavaCodeUnit> readersIn(JavaClass each) {
        return each.getAccessesFromSelf().stream().filter(TimeOfDay.IS_READ).map(access -> access.getOrigin());
    }
}
