package dev.muster.http;

import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.IoOps;
import io.netty.channel.IoRegistration;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollIoOps;

/**
 * A wrapper of Netty's epoll that keeps a socket registered for as long as it is open. Netty (since 4.2.13) deregisters
 * a socket that waits for no events, and cannot register it again. A client that has half-closed and reads slowly would
 * lose the rest of its response.
 */
record PersistentEpoll(IoHandler epoll) implements IoHandler {
    static IoHandlerFactory factory() {
        return executor -> new PersistentEpoll(EpollIoHandler.newFactory().newHandler(executor));
    }

    @Override
    public IoRegistration register(IoHandle socket) throws Exception {
        return new PersistentRegistration(epoll.register(socket));
    }

    private record PersistentRegistration(IoRegistration registration) implements IoRegistration {
        /**
         * Replaces an empty set of events with EPOLLET, so that a peer that hangs up wakes the loop once and not
         * endlessly.
         */
        @Override
        public long submit(IoOps awaited) {
            return registration.submit(awaited.equals(EpollIoOps.NONE) ? EpollIoOps.EPOLLET : awaited);
        }

        @Override
        @SuppressWarnings("TypeParameterUnusedInFormals") // Netty's signature
        public <T> T attachment() {
            return registration.attachment();
        }

        @Override
        public boolean isValid() {
            return registration.isValid();
        }

        @Override
        public boolean cancel() {
            return registration.cancel();
        }
    }

    @Override
    public void initialize() {
        epoll.initialize();
    }

    @Override
    public int run(IoHandlerContext context) {
        return epoll.run(context);
    }

    @Override
    public void wakeup() {
        epoll.wakeup();
    }

    @Override
    public boolean isCompatible(Class<? extends IoHandle> type) {
        return epoll.isCompatible(type);
    }

    @Override
    public void prepareToDestroy() {
        epoll.prepareToDestroy();
    }

    @Override
    public void destroy() {
        epoll.destroy();
    }
}
