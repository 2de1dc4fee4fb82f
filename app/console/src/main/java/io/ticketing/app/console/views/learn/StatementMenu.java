package io.ticketing.app.console.views.learn;

import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.learn.lessons.statements.Statement;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;

/** Offers the remarks of the specification that have no row of their own, all scenarios, and the quiz. */
final class StatementMenu extends MenuButton {
    private final Texts texts = Texts.forPackageOf(StatementMenu.class);
    private final Menu scenarios = new Menu(texts.text("scenarios.all"));

    StatementMenu(Consumer<Statement> provoke, Consumer<Boolean> setQuiz) {
        setId("learn-show");
        setText(texts.text("show"));
        setMinWidth(USE_PREF_SIZE);
        Stream.of(Statement.values())
                .filter(statement -> statement.rule().isEmpty())
                .forEach(remark -> getItems()
                        .add(item(
                                remark.name(), () -> texts.text("statement." + remark), () -> provoke.accept(remark))));
        CheckMenuItem quiz = new CheckMenuItem(texts.text("show.quiz"));
        quiz.setId("show-quiz");
        quiz.selectedProperty().addListener((_, _, isOn) -> setQuiz.accept(isOn));
        scenarios.setId("show-scenarios");
        getItems().addAll(new SeparatorMenuItem(), scenarios, quiz);
    }

    void offer(List<Scenario> all, Consumer<Scenario> play) {
        all.forEach(scenario -> scenarios
                .getItems()
                .add(item(
                        scenario.name(),
                        () -> ScenarioTexts.translate(scenario.title()),
                        () -> play.accept(scenario))));
    }

    private static MenuItem item(String name, Supplier<String> words, Runnable action) {
        MenuItem item = new MenuItem();
        item.setId("show-" + name);
        Retranslation.bind(item.textProperty(), words);
        item.setOnAction(_ -> action.run());
        return item;
    }
}
