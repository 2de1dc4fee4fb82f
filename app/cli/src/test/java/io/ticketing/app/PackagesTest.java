package io.ticketing.app;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** What holds for the packages of the whole program, which only this module sees together. */
@AnalyzeClasses(packages = "io.ticketing", importOptions = MainClasses.class)
class PackagesTest {
    @ArchTest
    static final ArchRule NO_PACKAGES_DEPEND_ON_EACH_OTHER_IN_A_CYCLE =
            slices().matching("io.ticketing.(**)").should().beFreeOfCycles();
}
