package io.ticketing.app.ui.connect;

import io.ticketing.app.settings.ConnectForm;
import io.ticketing.app.settings.ConnectionSettings;
import io.ticketing.app.settings.Profile;
import io.ticketing.app.settings.ProfileMarks;
import io.ticketing.app.settings.TlsText;
import io.ticketing.app.settings.TokenStorage;
import io.ticketing.app.state.Target;
import io.ticketing.app.ui.kit.Ems;
import io.ticketing.app.ui.kit.EnumChoiceBox;
import io.ticketing.app.ui.kit.FieldValidator;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.Retranslation;
import io.ticketing.app.words.Texts;
import io.ticketing.protocol.WireVersion;
import io.ticketing.tls.ClientTls;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.PasswordField;
import javafx.scene.control.TextField;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

/** The form fields that describe a server. They are validated as the user types. */
final class ServerFields extends GridPane {
    private final Texts texts;
    private final ConnectViewModel model;
    private final FieldValidator validator = new FieldValidator();
    private final TextField address = new TextField("127.0.0.1:5225");
    private final TextField observer = new TextField();
    private final TextField name = new TextField();
    private final TextField folder = new TextField();
    private final PasswordField clientToken = new PasswordField();
    private final PasswordField observerToken = new PasswordField();
    private final EnumChoiceBox<TokenStorage> tokenStorage;
    private final TlsChoice tls;
    private final EnumChoiceBox<Wire> wire;
    private final EnumChoiceBox<ProfileMarks.Colour> colour;
    private final CheckBox production;
    private final CheckBox readOnly;
    private final Label addressProblem = problemLabel();
    private final Label observerProblem = problemLabel();
    private final Label nameProblem = problemLabel();
    private final ReadOnlyBooleanWrapper complete = new ReadOnlyBooleanWrapper();

    /** The choices for the version of the client protocol. */
    private enum Wire {
        DETECT(Optional.empty()),
        V0_3(Optional.of(WireVersion.V0_3)),
        V0_4(Optional.of(WireVersion.V0_4));

        private final Optional<WireVersion> only;

        Wire(Optional<WireVersion> only) {
            this.only = only;
        }
    }

    ServerFields(Texts texts, ConnectViewModel model) {
        this.texts = texts;
        this.model = model;
        this.tls = new TlsChoice(texts);
        this.tokenStorage = new EnumChoiceBox<>(shown -> texts.text("place." + lower(shown)), TokenStorage.values());
        this.wire = new EnumChoiceBox<>(this::wireLabel, Wire.values());
        this.colour = new EnumChoiceBox<>(shown -> texts.text("colour." + lower(shown)), ProfileMarks.Colour.values());
        this.production = new CheckBox(texts.text("production"));
        this.readOnly = new CheckBox(texts.text("readonly"));
        getStyleClass().add("form-grid");
        nameFields();
        layOut();
        validator.check(address, () -> typed().addressProblem().map(Texts::localized));
        validator.check(observer, () -> typed().observerProblem().map(Texts::localized));
        validator.check(name, this::nameProblem);
        tls.onChange(this::validate);
        clientToken.textProperty().bindBidirectional(model.typedTokens().clientProperty());
        observerToken.textProperty().bindBidirectional(model.typedTokens().observerProperty());
        address.focusedProperty().addListener((_, _, isFocused) -> {
            if (!isFocused) {
                recognize();
            }
        });
        List.of(address, observer, name).forEach(field -> field.textProperty().addListener(_ -> validate()));
        Retranslation.onLanguageChange(this, this::validate);
        validate();
    }

    private static String lower(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    private String wireLabel(Wire shown) {
        return shown.only.map(WireVersion::label).orElseGet(() -> texts.text("wire.detect"));
    }

    private static Label problemLabel() {
        return Labels.paragraph("", "problem");
    }

    private void nameFields() {
        address.setId("connect-address");
        observer.setId("connect-observer");
        name.setId("connect-name");
        folder.setId("connect-folder");
        clientToken.setId("connect-client-token");
        observerToken.setId("connect-observer-token");
        tokenStorage.setId("connect-token-place");
        wire.setId("connect-wire");
        colour.setId("connect-colour");
        production.setId("connect-production");
        readOnly.setId("connect-read-only");
        address.setPromptText(texts.text("address.prompt"));
        name.setPromptText(texts.text("name.prompt"));
        folder.setPromptText(texts.text("folder.prompt"));
        folder.setAccessibleText(texts.text("folder"));
        clientToken.setPromptText(
                texts.text(prompt(!model.environment().client().isNone())));
        observerToken.setPromptText(
                texts.text(prompt(!model.environment().observer().isNone())));
        colour.setAccessibleText(texts.text("colour"));
    }

    private static String prompt(boolean inEnvironment) {
        return inEnvironment ? "token.environment" : "token.none";
    }

    private void layOut() {
        addRow(0, "address", address, address, addressProblem);
        addRow(2, "observer", observer, observer, observerProblem);
        HBox.setHgrow(name, Priority.ALWAYS);
        addRow(4, "name", name, new HBox(8, name, folder), nameProblem);
        addRow(6, "token.client", clientToken, clientToken, problemLabel());
        addRow(8, "token.observer", observerToken, observerToken, problemLabel());
        addRow(10, "place", tokenStorage, tokenStorage, problemLabel());
        addRow(12, "tls", tls, tls, problemLabel());
        addRow(14, "wire", wire, wire, problemLabel());
        FlowPane marks = new FlowPane(16, 6, colour, production, readOnly);
        marks.setPrefWrapLength(580);
        addRow(16, "marks", colour, marks, problemLabel());
    }

    private void addRow(int row, String label, Node labelled, Node shown, Label problem) {
        Label text = new Label(texts.text(label));
        text.setLabelFor(labelled);
        Ems.minWidth(text, 110);
        GridPane.setHgrow(shown, Priority.ALWAYS);
        add(text, 0, row);
        add(shown, 1, row);
        add(problem, 1, row + 1);
    }

    private ConnectForm typed() {
        return new ConnectForm(address.getText(), observer.getText(), name.getText());
    }

    private void validate() {
        ConnectForm form = typed();
        addressProblem.setText(form.addressProblem().map(Texts::localized).orElse(""));
        observerProblem.setText(form.observerProblem().map(Texts::localized).orElse(""));
        nameProblem.setText(nameProblem().orElse(""));
        validator.revalidate(observer);
        observer.setPromptText(form.observerByConvention()
                .map(found -> texts.text("observer.prompt", found))
                .orElse(""));
        complete.set(form.target().isPresent()
                && tls.value().isPresent()
                && nameProblem().isEmpty());
    }

    private Optional<String> nameProblem() {
        return typed().target()
                .flatMap(model::otherServerWithName)
                .map(other -> texts.text("problem.name.taken", other.name(), other.client()));
    }

    /**
     * Fills in what is known about the typed addresses. Call it only when typing is finished, because a partial address
     * could match another server.
     */
    private void recognize() {
        model.recognize(fields()).ifPresent(this::show);
    }

    /** Returns the content of the fields, whether or not it is valid. */
    private Profile fields() {
        ConnectionSettings settings = new ConnectionSettings(
                address.getText(),
                observer.getText(),
                TlsText.of(tls.value().orElseGet(ClientTls.SystemRoots::new)),
                wire.getValue().only.map(WireVersion::label).orElse(ConnectionSettings.DETECT));
        return new Profile(name.getText(), folder.getText(), settings, marks(), tokenStorage.getValue(), null, null);
    }

    private ProfileMarks marks() {
        return new ProfileMarks(colour.getValue(), production.isSelected(), readOnly.isSelected());
    }

    private void show(ProfileMarks marks) {
        colour.setValue(marks.colour());
        production.setSelected(marks.production());
        readOnly.setSelected(marks.readOnly());
    }

    /** Returns whether the fields describe a valid server. */
    ReadOnlyBooleanProperty completeProperty() {
        return complete.getReadOnlyProperty();
    }

    /**
     * Returns the server that the fields describe, or empty if they are incomplete. It first fills in what is saved
     * about the typed address. That normally happens when the address field loses the focus, which it does on a click
     * but not on Enter.
     */
    Optional<Profile> profile() {
        recognize();
        return complete.get() ? typed().target().flatMap(this::profile) : Optional.empty();
    }

    private Optional<Profile> profile(Target target) {
        return tls.value()
                .map(choice -> Profile.of(
                        target.with(choice).with(wire.getValue().only),
                        folder.getText().strip(),
                        marks(),
                        tokenStorage.getValue()));
    }

    /** Moves the focus to the client token field. */
    void askForTokens() {
        clientToken.requestFocus();
    }

    /** Fills the fields with a saved server. */
    void show(Profile saved) {
        Profile content = FormContent.of(saved);
        address.setText(content.client());
        observer.setText(content.access().observer());
        name.setText(content.name());
        folder.setText(content.folder());
        tls.show(TlsText.parse(content.access().tls()));
        wire.setValue(content.access()
                .wireVersion()
                .map(version -> Wire.valueOf(version.name()))
                .orElse(Wire.DETECT));
        show(content.marks());
        tokenStorage.setValue(content.tokens());
    }
}
