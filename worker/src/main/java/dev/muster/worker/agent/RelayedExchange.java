package dev.muster.worker.agent;

import com.google.protobuf.ByteString;
import dev.muster.api.ContainerRequest;
import dev.muster.api.Filter;
import dev.muster.api.RelayInput;
import dev.muster.api.RelayOutput;
import dev.muster.api.ResponseHead;
import dev.muster.http.Duplex;
import dev.muster.http.Exchange;
import dev.muster.http.HttpCaller;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A request that a manager forwards to this node. The manager has already checked the caller. */
final class RelayedExchange implements Exchange {
    private static final String API_VERSION = "api-version";

    /** Larger responses are streamed, because messages between nodes have a size limit. */
    private static final int MAX_WHOLE_BYTES = 1 << 20;

    private static final int PIECE_BYTES = 32 * 1024;

    private final ContainerRequest request;
    private final Conversation<RelayOutput, RelayInput> manager;
    private final InputStream body;
    private final ResponseHead.Builder head = ResponseHead.newBuilder();
    private final List<Runnable> onGone = new ArrayList<>();
    private boolean gone;
    private boolean answered;

    RelayedExchange(ContainerRequest request, Conversation<RelayOutput, RelayInput> manager) {
        this.request = request;
        this.manager = manager;
        this.body = new RequestBody();
    }

    @Override
    public String method() {
        return request.getMethod();
    }

    @Override
    public String path() {
        return request.getPath();
    }

    @Override
    public String pathParameter(String name) {
        if (name.equals(API_VERSION)) {
            return request.getApiVersion();
        }
        throw new IllegalArgumentException("the route has no {" + name + "}");
    }

    @Override
    public Optional<String> query(String name) {
        return queryAll(name).stream().findFirst();
    }

    @Override
    public List<String> queryAll(String name) {
        return request.getQueryList().stream()
                .filter(filter -> filter.getKey().equals(name))
                .flatMap(filter -> filter.getValuesList().stream())
                .toList();
    }

    @Override
    public Set<String> queryNames() {
        return request.getQueryList().stream().map(Filter::getKey).collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public Optional<String> header(String name) {
        return name.equalsIgnoreCase("Content-Type")
                ? Optional.of(request.getContentType()).filter(type -> !type.isEmpty())
                : Optional.empty();
    }

    @Override
    public List<String> headers(String name) {
        return header(name).stream().toList();
    }

    @Override
    public String address() {
        return request.getAddress();
    }

    @Override
    public Optional<X509Certificate> certificate() {
        return Optional.empty();
    }

    /** An unknown role counts as the least privileged one. */
    @Override
    public HttpCaller caller() {
        return new HttpCaller(
                request.getCaller(), UserRole.of(request.getRole()).orElse(UserRole.VIEWER), request.getAddress());
    }

    @Override
    public InputStream body() {
        return body;
    }

    @Override
    public Exchange responseHeader(String name, String value) {
        head.putHeaders(name, value);
        return this;
    }

    @Override
    public void respond(int status, String contentType, byte[] content) throws IOException {
        if (content.length <= MAX_WHOLE_BYTES) {
            begin(status, contentType, ResponseHead.Form.WHOLE, ByteString.copyFrom(content));
            return;
        }
        try (var out = stream(status, contentType)) {
            out.write(content);
        }
    }

    @Override
    public void respond(int status) throws IOException {
        begin(status, "", ResponseHead.Form.WHOLE, ByteString.EMPTY);
    }

    @Override
    public OutputStream stream(int status, String contentType) throws IOException {
        begin(status, contentType, ResponseHead.Form.STREAM, ByteString.EMPTY);
        return new ResponseBody();
    }

    @Override
    public Duplex hijack(String contentType) throws IOException {
        // Everything after the body belongs to the two-way stream.
        body.transferTo(OutputStream.nullOutputStream());
        begin(200, contentType, ResponseHead.Form.CONNECTION, ByteString.EMPTY);
        return new Duplex(new RequestBody(), new ResponseBody(), () -> {});
    }

    private void begin(int status, String contentType, ResponseHead.Form form, ByteString whole) throws IOException {
        if (answered) {
            throw new IllegalStateException("the request has already been answered");
        }
        answered = true;
        manager.send(RelayOutput.newBuilder()
                .setHead(head.setStatus(status)
                        .setContentType(contentType)
                        .setForm(form)
                        .setBody(whole))
                .build());
    }

    @Override
    public boolean answered() {
        return answered;
    }

    @Override
    public int status() {
        return head.getStatus();
    }

    @Override
    public void abort() {
        manager.close();
    }

    @Override
    public void onClientGone(Runnable action) {
        synchronized (onGone) {
            if (!gone) {
                onGone.add(action);
                return;
            }
        }
        action.run();
    }

    /** Signals that the client has disconnected. Any thread. */
    void gone() {
        List<Runnable> actions;
        synchronized (onGone) {
            actions = gone ? List.of() : List.copyOf(onGone);
            gone = true;
        }
        actions.forEach(Runnable::run);
    }

    /** The data that the client sends, up to the end of its input. One thread. */
    private final class RequestBody extends InputStream {
        private ByteString piece = ByteString.EMPTY;
        private int at;
        private boolean ended;

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            if (length == 0) {
                return 0;
            }
            while (at == piece.size() && !ended) {
                var next = manager.next();
                ended = next.isEmpty() || next.get().getEndOfData();
                piece = next.map(RelayInput::getData).orElse(ByteString.EMPTY);
                at = 0;
            }
            int count = Math.min(length, piece.size() - at);
            if (count == 0) {
                return -1;
            }
            piece.substring(at, at + count).copyTo(target, offset);
            at += count;
            return count;
        }
    }

    /** The data that the container's side sends. */
    private final class ResponseBody extends OutputStream {
        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] source, int offset, int length) throws IOException {
            for (int done = 0; done < length; done += PIECE_BYTES) {
                manager.send(RelayOutput.newBuilder()
                        .setData(ByteString.copyFrom(source, offset + done, Math.min(PIECE_BYTES, length - done)))
                        .build());
            }
        }
    }
}
