package dev.muster.docker.container;

import com.google.protobuf.ByteString;
import dev.muster.api.ContainerRequest;
import dev.muster.api.Filter;
import dev.muster.api.RelayInput;
import dev.muster.api.RelayOutput;
import dev.muster.api.ResponseHead;
import dev.muster.api.channel.CallFailure;
import dev.muster.docker.request.DockerRequest;
import dev.muster.http.Duplex;
import dev.muster.http.Exchange;
import dev.muster.http.HttpFailure;
import dev.muster.rpc.Conversation;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Forwards one request about a container to the container's node, and relays the response, whatever its form. Used
 * once, by the request's thread.
 */
final class ContainerRelay {
    private static final System.Logger LOG = System.getLogger(ContainerRelay.class.getName());
    private static final int CHUNK_BYTES = 32 * 1024;

    private final Exchange exchange;
    private final Conversation<RelayInput, RelayOutput> node;
    private @Nullable OutputStream out;
    private Optional<Duplex> connection = Optional.empty();

    private ContainerRelay(Exchange exchange, Conversation<RelayInput, RelayOutput> node) {
        this.exchange = exchange;
        this.node = node;
    }

    /**
     * Builds the request for the container's node.
     *
     * @param path with the container's id
     */
    static ContainerRequest request(Exchange exchange, String path) {
        var caller = exchange.caller();
        var request = ContainerRequest.newBuilder()
                .setMethod(exchange.method())
                .setPath(path)
                .setContentType(exchange.header("Content-Type").orElse(""))
                .setApiVersion(exchange.pathParameter(DockerRequest.API_VERSION))
                .setCaller(caller.name())
                .setRole(caller.role().word())
                .setAddress(caller.address());
        exchange.queryNames()
                .forEach(name ->
                        request.addQuery(Filter.newBuilder().setKey(name).addAllValues(exchange.queryAll(name))));
        return request.build();
    }

    /** Returns when the response has been sent. */
    static void run(Exchange exchange, Conversation<RelayInput, RelayOutput> node) throws IOException {
        exchange.onClientGone(node::close);
        var relay = new ContainerRelay(exchange, node);
        try (node) {
            relay.sendInput(exchange.body());
            relay.relayResponse();
        } finally {
            if (relay.connection.isPresent()) {
                relay.connection.get().close();
            }
        }
    }

    private void sendInput(InputStream source) {
        Thread.ofVirtual().name("container-request").start(() -> {
            var chunk = new byte[CHUNK_BYTES];
            try {
                for (int n = source.read(chunk); n >= 0; n = source.read(chunk)) {
                    node.send(RelayInput.newBuilder()
                            .setData(ByteString.copyFrom(chunk, 0, n))
                            .build());
                }
                node.send(RelayInput.newBuilder().setEndOfData(true).build());
            } catch (IOException e) {
                LOG.log(System.Logger.Level.DEBUG, "input to a container has stopped: {0}", e.getMessage());
            }
        });
    }

    private void relayResponse() throws IOException {
        try {
            for (var next = node.next(); next.isPresent(); next = node.next()) {
                var source = next.get();
                if (source.hasHead()) {
                    begin(source.getHead());
                } else if (source.hasData() && out != null) {
                    source.getData().writeTo(out);
                }
            }
        } catch (CallFailure e) {
            throw broken(e.text());
        }
        if (!exchange.answered()) {
            throw broken("its node did not respond");
        }
        if (out != null) {
            out.flush();
            out.close();
        }
    }

    private void begin(ResponseHead head) throws IOException {
        head.getHeadersMap().forEach(exchange::responseHeader);
        switch (head.getForm()) {
            case WHOLE -> {
                if (head.getContentType().isEmpty()) {
                    exchange.respond(head.getStatus());
                } else {
                    exchange.respond(
                            head.getStatus(),
                            head.getContentType(),
                            head.getBody().toByteArray());
                }
            }
            case STREAM -> out = exchange.stream(head.getStatus(), head.getContentType());
            case CONNECTION -> {
                var client = exchange.hijack(head.getContentType());
                connection = Optional.of(client);
                out = client.output();
                sendInput(client.input());
            }
            case UNRECOGNIZED -> throw broken("its node responded in a format that this manager does not support");
        }
    }

    /** Once a response has begun, breaking the connection is the only way to tell the client. */
    private IOException broken(String why) {
        if (!exchange.answered()) {
            throw new HttpFailure(503, "the container cannot be reached: " + why);
        }
        return new IOException(why);
    }
}
