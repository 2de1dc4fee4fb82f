package io.ticketing.app.console.views.learn;

import io.ticketing.app.learn.handout.Captions;
import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.learn.lessons.Step;
import io.ticketing.app.learn.lessons.run.StepReport;

/** Gives the handouts the texts that the Learn view shows. Any thread may use this class. */
public final class LessonCaptions implements Captions {
    private final MatrixFormatter formatter = new MatrixFormatter();

    @Override
    public String title(Scenario lesson) {
        return ScenarioTexts.translate(lesson.title());
    }

    @Override
    public String introduction(Scenario lesson) {
        return ScenarioTexts.translate(lesson.explanation());
    }

    @Override
    public String question(Step step) {
        return formatter.question(step);
    }

    @Override
    public String answer(StepReport report) {
        return formatter.answer(report);
    }

    @Override
    public String summary(Scenario lesson) {
        return formatter.summary(lesson);
    }
}
