package dev.muster.manager.monitoring.notify;

import dev.muster.api.text.ShownText;
import dev.muster.dial.HostAuthorities;
import dev.muster.manager.monitoring.notify.Webhooks.Failure;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.Authenticator;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.PasswordAuthentication;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;
import org.eclipse.angus.mail.smtp.SMTPTransport;
import org.jspecify.annotations.Nullable;

/**
 * Sends one email, and only over verified TLS. A server's response may quote the login, so an error has only its status.
 * No other class uses the mail library, so a cluster without email never loads it.
 */
final class MailDelivery {
    private static final int MAX_SUBJECT = 150;

    /** Of all responses and the TLS handshake. The library would keep an endless response in memory. */
    private static final int MAX_RECEIVED_BYTES = 256 << 10;

    private static final String TIMED_OUT =
            "the mail server did not respond in time: check its port and its kind of TLS";

    private final MailAccount account;
    private final Duration timeout;
    private @Nullable Socket socket;
    private boolean ended;

    /** @param timeout of each step. The whole delivery gets three times as much. */
    MailDelivery(MailAccount account, Duration timeout) {
        this.account = account;
        this.timeout = timeout;
    }

    /** Blocks. Returns why the server has not taken the text. */
    Optional<Failure> send(String text) {
        var delivery = new FutureTask<>(() -> deliver(text));
        // A platform thread, because a DNS lookup blocks in native code.
        Thread.ofPlatform().daemon().name("mail").start(delivery);
        try {
            return delivery.get(timeout.multipliedBy(3).toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            return Optional.of(failure(e));
        } catch (TimeoutException _) {
            return Webhooks.failure(TIMED_OUT);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Webhooks.failure(Webhooks.INTERRUPTED);
        } finally {
            end();
        }
    }

    private Optional<Failure> deliver(String text) throws IOException, GeneralSecurityException, MessagingException {
        var tls = tls();
        var plain = connect();
        var session = session(tls, plain.getLocalAddress());
        var transport = new SMTPTransport(session, null);
        try {
            transport.connect(account.startTls() ? plain : secured(tls, plain));
        } catch (MessagingException e) {
            int status = transport.getLastReturnCode();
            if (e.getCause() == null && !(e instanceof AuthenticationFailedException) && status == 250) {
                return Webhooks.failure("the mail server does not offer STARTTLS, and nothing is sent without TLS");
            }
            throw e;
        }
        var message = message(session, text);
        transport.sendMessage(message, message.getAllRecipients());
        try {
            transport.close();
        } catch (MessagingException _) {
            // The server has taken the message, and a retry would repeat it.
        }
        return Optional.empty();
    }

    private SSLSocketFactory tls() throws IOException, GeneralSecurityException {
        var own = MailAccount.certificates(account.authority());
        var trust = own.isEmpty() ? HostAuthorities.trust(own) : HostAuthorities.trustOnly(own);
        var context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context.getSocketFactory();
    }

    private Socket connect() throws IOException {
        for (var found : InetAddress.getAllByName(account.host())) {
            // The library verifies the name that the address carries. It must not come from a reverse lookup.
            var address = InetAddress.getByAddress(account.host(), found.getAddress());
            var next = newSocket();
            try {
                next.connect(new InetSocketAddress(address, account.port()), (int) timeout.toMillis());
                next.setSoTimeout((int) timeout.toMillis());
                return next;
            } catch (IOException _) {
                next.close();
            }
        }
        throw new ConnectException();
    }

    private synchronized Socket newSocket() throws IOException {
        if (ended) {
            throw new SocketTimeoutException();
        }
        socket = new LimitedSocket();
        return socket;
    }

    private synchronized void end() {
        ended = true;
        try {
            if (socket != null) {
                socket.close();
            }
        } catch (IOException _) {
            // The result is already known.
        }
    }

    private Socket secured(SSLSocketFactory tls, Socket plain) throws IOException {
        var secured = (SSLSocket) tls.createSocket(plain, account.host(), account.port(), true);
        var parameters = secured.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        secured.setSSLParameters(parameters);
        secured.startHandshake();
        return secured;
    }

    private Session session(SSLSocketFactory tls, InetAddress local) {
        var address = local.getHostAddress().replaceFirst("%.*", "");
        var properties = new Properties();
        properties.setProperty("mail.from", account.from());
        properties.setProperty("mail.smtp.host", account.host());
        properties.setProperty("mail.smtp.localhost", (local instanceof Inet6Address ? "[IPv6:" : "[") + address + "]");
        properties.setProperty("mail.smtp.starttls.required", "true");
        properties.setProperty("mail.smtp.ssl.checkserveridentity", "true");
        properties.put("mail.smtp.ssl.socketFactory", tls);
        properties.setProperty(
                "mail.smtp.auth", Boolean.toString(!account.user().isEmpty()));
        properties.setProperty("mail.smtp.auth.mechanisms", "PLAIN LOGIN");
        properties.setProperty("mail.smtp.quitwait", "false");
        return Session.getInstance(properties, new Authenticator() {
            @Override
            protected PasswordAuthentication getPasswordAuthentication() {
                return new PasswordAuthentication(account.user(), account.password());
            }
        });
    }

    private MimeMessage message(Session session, String text) throws MessagingException {
        var message = new MimeMessage(session);
        message.setFrom(account.from());
        message.setRecipients(Message.RecipientType.TO, String.join(",", account.to()));
        message.setSubject(subject(text), "UTF-8");
        // RFC 3834: no out-of-office replies.
        message.setHeader("Auto-Submitted", "auto-generated");
        message.setText(text, "UTF-8");
        return message;
    }

    /** Mail programs decode what begins with "=?" (RFC 2047), so a space of zero width breaks that. */
    private static String subject(String text) {
        var line = ShownText.line(text.lines().findFirst().orElse(""));
        boolean fits = line.codePointCount(0, line.length()) <= MAX_SUBJECT;
        long more =
                text.lines().skip(1).filter(other -> !other.startsWith("- ")).count();
        return (fits ? line : line.substring(0, line.offsetByCodePoints(0, MAX_SUBJECT)) + "…")
                        .replace("=?", "=\u200b?")
                + (more == 0 ? "" : " (and " + more + " more)");
    }

    private static Failure failure(ExecutionException thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            var text = switch (cause) {
                case UnknownHostException _ -> "the host name has no address";
                case ConnectException _ -> "no connection to the mail server";
                case SocketTimeoutException _ -> TIMED_OUT;
                case SSLException e ->
                    "TLS has failed: "
                            + (e.getCause() instanceof CertificateException
                                    ? "the mail server's certificate is not trusted, has expired, or is for another host name"
                                    : "check the mail server's port and its kind of TLS");
                case AuthenticationFailedException _ -> "the mail server refuses the login";
                case SMTPAddressFailedException e ->
                    "the mail server refuses a recipient with status " + e.getReturnCode();
                case SMTPSendFailedException e
                when e.getReturnCode() > 0 ->
                    "the mail server refuses the " + (e.getCommand().startsWith("MAIL") ? "sender" : "message")
                            + " with status " + e.getReturnCode();
                default -> "";
            };
            if (!text.isEmpty()) {
                return new Failure(
                        text,
                        cause instanceof SMTPSendFailedException e
                                && e.getCommand().equals(".")
                                && e.getReturnCode() >= 500);
            }
        }
        return new Failure("no valid response from the mail server", false);
    }

    private static final class LimitedSocket extends Socket {
        private int received;

        LimitedSocket() {
            super(Proxy.NO_PROXY);
        }

        @Override
        public InputStream getInputStream() throws IOException {
            return new FilterInputStream(super.getInputStream()) {
                @Override
                public int read(byte[] bytes, int offset, int length) throws IOException {
                    int count = super.read(bytes, offset, length);
                    received += Math.max(count, 0);
                    if (received > MAX_RECEIVED_BYTES) {
                        throw new IOException("the response is too long");
                    }
                    return count;
                }
            };
        }
    }
}
