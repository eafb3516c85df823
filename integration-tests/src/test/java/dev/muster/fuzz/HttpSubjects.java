package dev.muster.fuzz;

import dev.muster.http.Access;
import dev.muster.http.Exchange;
import dev.muster.http.Router;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Rule;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/** HTTP itself: request lines, headers, bodies by length and in chunks, several requests on one connection. */
final class HttpSubjects {
    private static final int MAX_BODY = 1000;

    /**
     * Inputs with more folded header lines are left out. Netty copies a header's value for each fold, which is quadratic, and has no setting to
     * refuse them. Only the size limit of the headers bounds that cost.
     */
    private static final int MAX_FOLDS = 200;

    private static final Pattern FOLD = Pattern.compile("\n[ \t]");

    /** The memory for a connection, its codec and its buffers. */
    private static final long CONNECTION_BYTES = 4 << 20;

    private static final String[] EXAMPLES = {"""
        GET /items/a%20b?q=%C3%A9&q=2&empty HTTP/1.1
        Host: a
        Accept: */*

        """, """
            HEAD /items/a HTTP/1.1
            Connection: close

            """, """
                POST /items/a HTTP/1.1
                Content-Length: 5

                helloGET /items/b HTTP/1.0

                """, """
                POST /items/a/b/tail HTTP/1.1
                Transfer-Encoding: chunked
                Expect: 100-continue

                5
                hello
                6;x=y
                 world
                0
                Trailer: t

                GET /items/c HTTP/1.1

                """};

    private HttpSubjects() {}

    static List<Subject> all() {
        String[] examples = Arrays.stream(EXAMPLES)
                .map(example -> example.replace("\n", "\r\n"))
                .toArray(String[]::new);
        return List.of(Subject.of("http", HttpSubjects::accepts, examples).allocating(CONNECTION_BYTES, 2000));
    }

    /** However a network cuts what is sent, the answers are the same. */
    private static boolean accepts(String sent) {
        if (FOLD.matcher(sent).results().count() > MAX_FOLDS) {
            return false;
        }
        String answers = answers(sent, Math.max(1, sent.length()));
        String again = answers(sent, Math.max(3, sent.length() / 50));
        if (!answers.equals(again)) {
            throw new AssertionError("answers '" + answers + "', and in pieces '" + again + "'");
        }
        if (!answers.isEmpty() && !answers.startsWith("HTTP/1.1 ")) {
            throw new AssertionError("answers '" + answers + "'");
        }
        return answers.startsWith("HTTP/1.1 200");
    }

    private static String answers(String sent, int pieceBytes) {
        var router = new Router(Access.ROOT)
                .add("GET", "/items/{id}", Rule.view(ObjectType.OBJECT), HttpSubjects::echo)
                .add("HEAD", "/items/{id}", Rule.view(ObjectType.OBJECT), HttpSubjects::echo)
                .add("POST", "/items/{id}", Rule.view(ObjectType.OBJECT), HttpSubjects::echo)
                .add("POST", "/items/{id...}/tail", Rule.view(ObjectType.OBJECT), HttpSubjects::echo);
        return new Wire(router).answers(sent, pieceBytes);
    }

    private static void echo(Exchange exchange) throws IOException {
        String said = exchange.pathParameter("id")
                + exchange.queryAll("q")
                + exchange.header("Accept").orElse("")
                + exchange.bodyBytes(MAX_BODY).length;
        exchange.respond(200, "text/plain", said.getBytes(StandardCharsets.UTF_8));
    }
}
