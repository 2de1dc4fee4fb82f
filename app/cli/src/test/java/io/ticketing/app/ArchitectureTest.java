package io.ticketing.app;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import javafx.animation.AnimationTimer;
import javafx.application.Platform;
import org.jspecify.annotations.NullMarked;

/**
 * Checks the rules of docs/architecture.md for the whole program. Only this module has all of it on its class path.
 * Analysing thousands of classes takes long, so this test runs with the static checks of all packages.
 */
@ArchTag("exhaustive")
@AnalyzeClasses(packages = "io.ticketing", importOptions = MainClasses.class)
class ArchitectureTest {
    /** The groups of packages in each module. A group may use only the groups that come before it. */
    private static final Map<String, List<String>> GROUPS = Map.of(
            "operations",
                    List.of(
                            "platform",
                            "output",
                            "connection",
                            "state",
                            "settings",
                            "analysis",
                            "recording",
                            "action",
                            "columns",
                            "support"),
            "drills",
                    List.of(
                            "cluster",
                            "faults",
                            "results",
                            "reports",
                            "run",
                            "plans",
                            "application",
                            "timeline",
                            "byhand",
                            "demo"),
            "learn", List.of("simulation", "lessons", "puzzles", "stage", "handout", "classroom"),
            "console", List.of("fx", "kit", "status", "pages", "views", "shell"));

    @ArchTest
    static void aGroupUsesOnlyTheGroupsBeforeIt(JavaClasses all) {
        GROUPS.forEach((module, groups) -> {
            String root = "io.ticketing.app." + module;
            assertThat(all.getPackage(root).getSubpackages())
                    .extracting(JavaPackage::getRelativeName)
                    .containsExactlyInAnyOrderElementsOf(groups);
            String[] packages =
                    groups.stream().map(group -> root + "." + group + "..").toArray(String[]::new);
            for (int i = 1; i < packages.length; i++) {
                noClasses()
                        .that()
                        .resideInAPackage(packages[i - 1])
                        .should()
                        .dependOnClassesThat()
                        .resideInAnyPackage(Arrays.copyOfRange(packages, i, packages.length))
                        .check(all);
            }
        });
    }

    @ArchTest
    static final ArchRule GROUPS_OF_COMMANDS_SHARE_ONLY_THE_BASE = slices().matching("io.ticketing.app.cli.(*)..")
            .should()
            .notDependOnEachOther()
            .ignoreDependency(DescribedPredicate.alwaysTrue(), JavaClass.Predicates.resideInAPackage("..cli.base.."));

    @ArchTest
    static final ArchRule NO_TWO_VIEWS_USE_EACH_OTHER =
            slices().matching("io.ticketing.app.console.views.(*)..").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule NO_PACKAGES_DEPEND_ON_EACH_OTHER_IN_A_CYCLE =
            slices().matching("io.ticketing.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule ONLY_THE_BRIDGE_HOPS_TO_THE_SCREEN_THREAD = noClasses()
            .that()
            .resideOutsideOfPackage("..app.console.fx..")
            .should()
            .dependOnClassesThat()
            .areAssignableTo(Platform.class);

    /** A running animation timer makes JavaFX run sixty pulses a second, even in a minimised window. */
    @ArchTest
    static final ArchRule NO_ANIMATION_TIMER_KEEPS_THE_WINDOW_BUSY =
            noClasses().should().dependOnClassesThat().areAssignableTo(AnimationTimer.class);

    @ArchTest
    static final ArchRule VIEWS_CALL_NO_SERVICE = noClasses()
            .that()
            .resideInAnyPackage(
                    "..app.console.views..",
                    "..app.console.pages..",
                    "..app.console.shell..",
                    "..app.console.status..",
                    "..app.console.kit..")
            .should()
            .dependOnClassesThat()
            .haveNameMatching(
                    ".*\\.(NettyTicketingClient|TicketingClient|ObserverClient|ObserverSession|Store|IntentRunner)")
            .orShould()
            .dependOnClassesThat()
            .resideInAnyPackage("io.netty..", "io.ticketing.server..", "io.ticketing.wire..");

    @ArchTest
    static final ArchRule OPERATIONS_AND_THE_CONSOLE_DO_NOT_KNOW_THE_SERVER = noClasses()
            .that()
            .resideInAnyPackage(
                    "..app.operations..",
                    "..app.console..",
                    "..app.learn.stage..",
                    "..app.learn.handout..",
                    "..app.learn.puzzles..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.ticketing.server..");

    @ArchTest
    static final ArchRule DRILLS_KNOW_ONLY_THE_RELAY_OF_THE_SERVER = noClasses()
            .that()
            .resideInAPackage("..app.drills..")
            .and()
            .resideOutsideOfPackages("..drills.cluster..", "..drills.demo.sandbox..")
            .should()
            .dependOnClassesThat(JavaClass.Predicates.resideInAPackage("io.ticketing.server..")
                    .and(JavaClass.Predicates.resideOutsideOfPackage("io.ticketing.server.relay")));

    @ArchTest
    static final ArchRule VIEW_MODELS_KNOW_NO_SCENE = noClasses()
            .that()
            .haveSimpleNameEndingWith("ViewModel")
            .or()
            .haveSimpleNameEndingWith("Form")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("javafx.scene..", "javafx.stage..");

    @ArchTest
    static final ArchRule COMMANDS_DRAW_NOTHING = noClasses()
            .that()
            .resideInAPackage("..app.cli..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("javafx..");

    @ArchTest
    static final ArchRule EVERY_PACKAGE_SAYS_WHAT_MAY_BE_NULL = classes()
            .that()
            .resideInAPackage("io.ticketing.app..")
            .should(new ArchCondition<JavaClass>("live in a package that is @NullMarked") {
                @Override
                public void check(JavaClass checked, ConditionEvents events) {
                    boolean marked = checked.getPackage().isAnnotatedWith(NullMarked.class);
                    events.add(new SimpleConditionEvent(
                            checked, marked, checked.getName() + " is in " + checked.getPackageName()));
                }
            });
}
