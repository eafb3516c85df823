package dev.muster.pki;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSessionContext;

/**
 * Gives each connection a context that was built for the node's current identity. A context of BoringSSL names the
 * roots that it was built with to its clients, and resumes sessions without looking at their certificates. Neither may
 * outlast the identity. Thread-safe.
 */
final class CurrentContext extends SslContext {
    private final Supplier<NodeIdentity> identity;
    private final Supplier<SslContext> factory;

    // Guarded by this.
    private NodeIdentity builtFor;
    private SslContext context;

    CurrentContext(Supplier<NodeIdentity> identity, Supplier<SslContext> factory) {
        this.identity = identity;
        this.factory = factory;
        this.builtFor = identity.get();
        this.context = factory.get();
    }

    private synchronized SslContext current() {
        var now = identity.get();
        if (!now.equals(builtFor)) {
            context = factory.get();
            builtFor = now;
        }
        return context;
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator allocator) {
        return current().newEngine(allocator);
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator allocator, String host, int port) {
        return current().newEngine(allocator, host, port);
    }

    @Override
    public boolean isClient() {
        return current().isClient();
    }

    @Override
    public List<String> cipherSuites() {
        return current().cipherSuites();
    }

    @Override
    @SuppressWarnings("deprecation") // gRPC asks for it.
    public io.netty.handler.ssl.ApplicationProtocolNegotiator applicationProtocolNegotiator() {
        return current().applicationProtocolNegotiator();
    }

    @Override
    public SSLSessionContext sessionContext() {
        return current().sessionContext();
    }
}
