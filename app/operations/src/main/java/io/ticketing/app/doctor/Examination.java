package io.ticketing.app.doctor;

import io.ticketing.protocol.HostPort;
import io.ticketing.tls.TlsSetup;
import java.time.InstantSource;
import java.util.Optional;

/** All steps of one server, in the order in which one needs the other. */
final class Examination {
    private final DoctorRequest question;
    private final InstantSource wall;

    Examination(DoctorRequest question, InstantSource wall) {
        this.question = question;
        this.wall = wall;
    }

    /** @param index in the question's addresses */
    Examined examine(int index) throws InterruptedException {
        String text = question.addresses().get(index);
        DiagnosisBuilder notes = new DiagnosisBuilder(text);
        Optional<HostPort> address = AddressReading.read(text, notes);
        Optional<ObserverProbe> look = Optional.empty();
        if (address.isPresent() && isSpokenTo(address.get(), notes)) {
            look = new ObserverChecks(question, notes).look(address.get(), observer(index));
        } else {
            notes.skipped("the rest", "needs what failed");
        }
        return new Examined(text, notes.findings(), look);
    }

    private boolean isSpokenTo(HostPort address, DiagnosisBuilder notes) throws InterruptedException {
        return new ReachabilityChecks(address, question.patience(), notes).isReached()
                && new TlsProbe(address, question.patience(), wall, notes).isSecured(TlsSetup.of(question.tls()))
                && new ClientPortChecks(address, question, notes).speak();
    }

    private Optional<String> observer(int index) {
        return question.observers().isEmpty()
                ? Optional.empty()
                : Optional.of(question.observers().get(index));
    }
}
