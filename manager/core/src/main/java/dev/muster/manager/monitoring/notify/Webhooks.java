package dev.muster.manager.monitoring.notify;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.muster.api.ClusterName;
import dev.muster.api.ClusterSpec;
import dev.muster.api.Secret;
import dev.muster.api.text.ShownText;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.dial.ClientRequest;
import dev.muster.dial.HttpDialer;
import dev.muster.dial.Outbound;
import dev.muster.manager.route.RouteSecrets;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import javax.net.ssl.SSLException;

/**
 * Calls the URL in a secret. The URL is a password, and both exceptions and answers may quote it, so an error has words
 * of neither. Any thread; blocks.
 */
public record Webhooks(Outbound outbound, Duration timeout) {
    static final String INTERRUPTED = "sending was interrupted, so the message may not have arrived";

    private static final int MAX_URL_LENGTH = 4096;

    public Webhooks(Outbound outbound) {
        this(outbound, Duration.ofSeconds(10));
    }

    /** What each message begins with: the name of the cluster, if it has one. */
    public static String prefix(ClusterSpec spec) {
        var name = ShownText.line(ClusterName.of(spec));
        return name.isEmpty() ? "" : "[" + name + "] ";
    }

    /** A failed delivery. {@code refusesText}: the receiver objects to the text, so a retry is useless. */
    public record Failure(String text, boolean refusesText) {}

    /** Why the secret cannot be used. It quotes none of its content. */
    public static Optional<String> problem(Secret secret) {
        return url(secret).isPresent()
                ? Optional.empty()
                : Optional.of("the secret must hold one https:// or http:// URL, without a login or a template");
    }

    private static Optional<URI> url(Secret secret) {
        try {
            return Optional.of(RouteSecrets.text(secret).strip())
                    .filter(text -> text.length() <= MAX_URL_LENGTH && text.matches("(?i)https?://.+"))
                    .map(URI::create)
                    .filter(url -> HttpDialer.hasHost(url) && url.getRawUserInfo() == null);
        } catch (SyntaxFailure | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Posts in the format of Slack's incoming webhooks. Returns why the receiver has not taken the text. */
    public Optional<Failure> post(Secret secret, String text) {
        return call(secret, url -> ClientRequest.post(url, "application/json", json(text)));
    }

    /** Makes a GET request. Returns why it has failed. */
    public Optional<Failure> ping(Secret secret) {
        return call(secret, ClientRequest::get);
    }

    private Optional<Failure> call(Secret secret, Function<URI, ClientRequest> request) {
        var url = url(secret);
        if (url.isEmpty()) {
            return failure(secret.hasSpec() ? problem(secret).orElseThrow() : "the secret does not exist");
        }
        try {
            int status = send(request.apply(url.get()));
            return status / 100 == 2
                    ? Optional.empty()
                    : Optional.of(new Failure(
                            "the receiver responds with status " + status,
                            status == 400 || status == 413 || status == 422));
        } catch (IOException | RuntimeException e) {
            return failure(
                    switch (e) {
                        case UnknownHostException _ -> "the host name has no address";
                        case SocketTimeoutException _ -> "the request timed out";
                        case ConnectException _ -> "no connection to the receiver";
                        case SSLException _ ->
                            "TLS has failed: check that the managers trust the receiver's certificate";
                        case IllegalArgumentException _ -> "the response or the leader's proxy setting is invalid";
                        default -> "no valid response (" + e.getClass().getSimpleName() + ")";
                    });
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return failure(INTERRUPTED);
        }
    }

    static Optional<Failure> failure(String text) {
        return Optional.of(new Failure(text, false));
    }

    private int send(ClientRequest request) throws IOException, InterruptedException {
        // A first address that does not answer leaves half of the time for the next.
        try (var dialer = HttpDialer.withHostAuthorities(timeout.dividedBy(2), outbound.proxies())) {
            var response = dialer.send(request, timeout);
            // Not read: the timeout does not cover it.
            response.body().close();
            return response.statusCode();
        }
    }

    /**
     * Slack reads mentions and links in angle brackets (api.slack.com/docs/message-formatting). For receivers that read
     * a bare {@code @channel}, a space of zero width breaks it.
     */
    private static String json(String text) {
        var plain = text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replaceAll("(?<![A-Za-z0-9])@", "@\u200b");
        return new JsonMapper()
                .createObjectNode()
                .put("text", plain)
                .put("mrkdwn", false)
                .put("unfurl_links", false)
                .put("unfurl_media", false)
                .toString();
    }
}
