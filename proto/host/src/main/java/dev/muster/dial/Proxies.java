package dev.muster.dial;

import java.io.IOException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** The daemon's setting for proxies, which all of its outgoing requests follow. */
@FunctionalInterface
public interface Proxies {
    Proxies NONE = _ -> Optional.empty();

    /** Empty for a direct connection. Throws an unchecked exception if the proxy for this address cannot be used. */
    Optional<HttpProxy> to(URI address);

    /** Where this setting names no proxy, the JVM's own counts. */
    default ProxySelector selector() {
        return new ProxySelector() {
            @Override
            public List<Proxy> select(URI address) {
                return to(address)
                        .map(proxy -> List.of(new Proxy(Proxy.Type.HTTP, proxy.address())))
                        .orElseGet(() -> ProxySelector.getDefault().select(address));
            }

            @Override
            public void connectFailed(URI address, SocketAddress proxy, IOException failure) {}
        };
    }
}
