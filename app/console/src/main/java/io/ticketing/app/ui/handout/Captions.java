package io.ticketing.app.ui.handout;

import io.ticketing.app.scenario.Scenario;
import io.ticketing.app.scenario.Step;
import io.ticketing.app.scenario.run.StepReport;

/** The texts of a lesson in the current language. */
public interface Captions {
    String title(Scenario lesson);

    String introduction(Scenario lesson);

    String question(Step step);

    String answer(StepReport report);

    String summary(Scenario lesson);
}
