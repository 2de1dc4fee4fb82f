package io.ticketing.app.doctor;

import io.ticketing.net.BlockingDialer;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.util.List;
import javax.net.SocketFactory;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/** Speaks to a server that says nothing by itself as the clients of other servers do, to tell what it is. */
final class OtherServiceProbe {
    private static final byte[] WEB_REQUEST =
            "GET / HTTP/1.0\r\nConnection: close\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final String WEB_ANSWER = "HTTP/";

    private final HostPort address;
    private final DoctorRequest request;

    OtherServiceProbe(HostPort address, DoctorRequest request) {
        this.address = address;
        this.request = request;
    }

    /** What it is and where to go instead, or empty if that does not show. */
    String advice() throws InterruptedException {
        if (isWebServer()) {
            return "It is a web server. Name the server's client port.";
        }
        if (speaksTls()) {
            return "It speaks TLS. Connect with --tls or --tls-ca FILE.";
        }
        return isObserverPort() ? "It is an observer port. The client port is by convention 100 below." : "";
    }

    private boolean isWebServer() {
        try (Socket socket = dial(SocketFactory.getDefault())) {
            socket.getOutputStream().write(WEB_REQUEST);
            byte[] start = socket.getInputStream().readNBytes(WEB_ANSWER.length());
            return new String(start, StandardCharsets.US_ASCII).equals(WEB_ANSWER);
        } catch (IOException silent) {
            return false;
        }
    }

    private Socket dial(SocketFactory sockets) throws IOException {
        List<InetAddress> found = List.of(InetAddress.getAllByName(address.host()));
        return BlockingDialer.connect(found, address.port(), request.patience(), (one, timeoutMillis) -> {
            Socket socket = sockets.createSocket();
            try {
                socket.setSoTimeout((int) request.patience().toMillis());
                socket.connect(one, timeoutMillis);
                return socket;
            } catch (IOException failed) {
                socket.close();
                throw failed;
            }
        });
    }

    /** A certificate that is not trusted is a sign of TLS as good as one that is. */
    private boolean speaksTls() {
        try (SSLSocket socket = (SSLSocket) dial(SSLSocketFactory.getDefault())) {
            socket.startHandshake();
            return true;
        } catch (SSLException refused) {
            return refused.getCause() instanceof CertificateException;
        } catch (IOException silent) {
            return false;
        }
    }

    private boolean isObserverPort() throws InterruptedException {
        try (ObserverProbe probe = new ObserverProbe(address, request)) {
            return probe.isObserverPort();
        }
    }
}
