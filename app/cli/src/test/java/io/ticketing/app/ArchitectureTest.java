package io.ticketing.app;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import javafx.animation.AnimationTimer;
import javafx.application.Platform;
import org.jspecify.annotations.NullMarked;

/** Checks the rules of docs/architecture.md for the console and the command line. */
@AnalyzeClasses(packages = "io.ticketing.app", importOptions = MainClasses.class)
class ArchitectureTest {

    @ArchTest
    static final ArchRule ONLY_THE_BRIDGE_HOPS_TO_THE_SCREEN_THREAD = noClasses()
            .that()
            .resideOutsideOfPackage("..app.fx..")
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
            .resideInAPackage("..app.ui..")
            .should()
            .dependOnClassesThat()
            .haveNameMatching(
                    ".*\\.(NettyTicketingClient|TicketingClient|ObserverClient|ObserverSession|Store|IntentRunner)")
            .orShould()
            .dependOnClassesThat()
            .resideInAnyPackage("io.netty..", "io.ticketing.server..", "io.ticketing.wire..");

    @ArchTest
    static final ArchRule ONLY_THE_LAB_AND_THE_COMMANDS_KNOW_THE_SERVER = noClasses()
            .that()
            .resideOutsideOfPackages(
                    "..app.sandbox..",
                    "..app.virtualcluster..",
                    "..app.cli..",
                    "..app.localcluster..",
                    "..app.scenario..",
                    "..app.world..",
                    "..app.yaml..",
                    "..app.rehearsal..",
                    "..app.drill.clients..",
                    "..app.drill.application..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.ticketing.server..");

    @ArchTest
    static final ArchRule DRILLS_KNOW_ONLY_THE_RELAY_OF_THE_SERVER = noClasses()
            .that()
            .resideInAPackage("..app.drill..")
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
            .should(new ArchCondition<JavaClass>("live in a package that is @NullMarked") {
                @Override
                public void check(JavaClass checked, ConditionEvents events) {
                    boolean marked = checked.getPackage().isAnnotatedWith(NullMarked.class);
                    events.add(new SimpleConditionEvent(
                            checked, marked, checked.getName() + " is in " + checked.getPackageName()));
                }
            });

    @ArchTest
    static final ArchRule FEATURES_DO_NOT_KNOW_THE_SHELL = noClasses()
            .that()
            .resideInAPackage("..app.ui..")
            .and()
            .resideOutsideOfPackage("..app.ui.shell..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("..app.ui.shell..");
}
