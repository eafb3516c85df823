package dev.muster.dial;

import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.util.Optional;

/** The daemon's setting for proxies, which all of its outgoing requests follow. */
@FunctionalInterface
public interface Proxies {
    Proxies NONE = _ -> Optional.empty();

    /** Empty for a direct connection. Throws an unchecked exception if the proxy for this address cannot be used. */
    Optional<HttpProxy> to(URI address);

    /** Where this setting names no proxy, the JVM's own counts. */
    default Proxies orThoseOfTheJvm() {
        return address -> to(address)
                .or(() -> ProxySelector.getDefault().select(address).stream()
                        .limit(1)
                        .filter(proxy -> proxy.type() == Proxy.Type.HTTP)
                        .map(proxy -> new HttpProxy((InetSocketAddress) proxy.address(), ""))
                        .findFirst());
    }
}
