package io.ticketing.server;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.ticketing.server.cluster.TokenFloor;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.loop.Clocks;
import io.ticketing.server.raft.GenerationBootstrap;

/** Enforces the rules of {@code docs/architecture.md} for the server. */
@AnalyzeClasses(packages = "io.ticketing.server", importOptions = ArchitectureTest.MainClasses.class)
class ArchitectureTest {
    @ArchTest
    static final ArchRule THE_LOCK_TABLE_IS_A_PURE_CORE = classes()
            .that()
            .resideInAPackage("..server.lock..")
            .should()
            .onlyDependOnClassesThat(resideInAnyPackage(
                            "java.lang..",
                            "java.util..",
                            "org.jspecify..",
                            "io.ticketing.protocol..",
                            "io.ticketing.server.lock..")
                    .or(equivalentTo(LockLimits.class)));

    @ArchTest
    static final ArchRule THE_LOCK_TABLE_HAS_NO_CLOCK_AND_NO_THREADS = noClasses()
            .that()
            .resideInAPackage("..server.lock..")
            .should()
            .callMethod(System.class, "nanoTime")
            .orShould()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .dependOnClassesThat()
            .resideInAnyPackage("java.util.concurrent..", "java.time..", "java.io..", "java.nio..", "io.netty..");

    @ArchTest
    static final ArchRule NOBODY_READS_THE_TIME_OF_DAY = noClasses()
            .that()
            .doNotBelongToAnyOf(Clocks.class)
            .and()
            .resideOutsideOfPackages(
                    "..server.observer..",
                    "..server.journal..",
                    "..server.metrics..",
                    "..server.check..",
                    "..server.certificate..")
            .should()
            .accessTargetWhere(TimeOfDay.IS_READ)
            .orShould()
            .callMethod(Clocks.class, "wall");

    @ArchTest
    static final ArchRule ONLY_FIRST_TOKENS_AND_FIRST_TERMS_FOLLOW_THE_TIME_OF_DAY = noClasses()
            .that()
            .doNotBelongToAnyOf(TokenFloor.class, GenerationBootstrap.class)
            .should()
            .callMethod(Clocks.class, "since2026");

    /**
     * The time of day is used only to timestamp what is sent to observers. See
     * {@code docs/adr/0004-times-on-the-observer-port.md}.
     */
    @ArchTest
    static final ArchRule ONE_CLASS_TELLS_OBSERVERS_THE_TIME_OF_DAY = noClasses()
            .that()
            .resideInAPackage("..server.observer..")
            .and()
            .doNotHaveSimpleName("ObserverHub")
            .should()
            .accessTargetWhere(TimeOfDay.IS_READ)
            .orShould()
            .callMethod(Clocks.class, "wall");

    @ArchTest
    static final ArchRule FRONT_ENDS_DO_NOT_KNOW_OBSERVERS = noClasses()
            .that()
            .resideInAnyPackage(
                    "..server.frontend..",
                    "..server.wire03..",
                    "..server.wire04..",
                    "..server.loop..",
                    "..server.single..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("..server.observer..");

    @ArchTest
    static final ArchRule ONLY_THE_LOG_KNOWS_RATIS = noClasses()
            .that()
            .resideOutsideOfPackage("..server.raft..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.apache.ratis..");

    @ArchTest
    static final ArchRule A_NODE_DECIDES_WITHOUT_KNOWING_THE_LOG = noClasses()
            .that()
            .resideInAnyPackage("..server.cluster..", "..server.replica..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("..server.raft..", "io.netty..");

    /** Selects the main classes. ArchUnit's own option does not recognize the output directory of the checked build. */
    static final class MainClasses implements ImportOption {
        @Override
        public boolean includes(Location location) {
            return !location.contains("/test-classes/");
        }
    }
}
