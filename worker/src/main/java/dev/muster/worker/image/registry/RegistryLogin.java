package dev.muster.worker.image.registry;

import dev.muster.dial.ServerResponse;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageFailure.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SSLException;

/** Checks credentials at a registry. Mirrors are not asked. */
final class RegistryLogin {
    private final String registry;
    private final List<RegistrySession> sessions;
    private final Path folder;

    /**
     * @param sessions one for each possible address of the registry, with the credentials
     * @param folder the registry's folder in certs.d
     */
    RegistryLogin(String registry, List<RegistrySession> sessions, Path folder) {
        this.registry = registry;
        this.sessions = sessions;
        this.folder = folder;
    }

    /** @throws ImageFailure if the registry rejects the credentials or does not answer */
    void check() throws InterruptedException {
        String problem = "no address is configured for it";
        for (RegistrySession session : sessions) {
            if (!session.endpoint().own()) {
                continue;
            }
            try {
                ServerResponse response = session.enter();
                if (response.statusCode() == 200) {
                    response.body().close();
                    return;
                }
                throw new RegistryRefusal(response.statusCode(), RegistryRefusal.reason(response));
            } catch (RegistryRefusal e) {
                if (e.status() == 401 || e.status() == 403) {
                    throw new ImageFailure(
                            Kind.UNAUTHORIZED,
                            "login to " + registry + " refused (" + e.getMessage() + ")"
                                    + (e.status() == 401 ? ": wrong username or password" : ""));
                }
                problem = String.valueOf(e.getMessage());
            } catch (SSLException e) {
                var tls = RegistryTls.explain(e, session.endpoint().host(), folder);
                problem = tls.reason() + "; " + tls.remedy();
            } catch (IOException e) {
                problem = String.valueOf(e.getMessage());
            }
        }
        throw new ImageFailure(Kind.UNREACHABLE, "cannot log in to " + registry + ": " + problem);
    }
}
