package io.ticketing.app.learn.handout;

import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.learn.lessons.Step;
import io.ticketing.app.learn.lessons.run.StepReport;

/** The texts of a lesson in the current language. */
public interface Captions {
    String title(Scenario lesson);

    String introduction(Scenario lesson);

    String question(Step step);

    String answer(StepReport report);

    String summary(Scenario lesson);
}
