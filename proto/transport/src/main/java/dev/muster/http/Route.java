package dev.muster.http;

import dev.muster.rpc.Call;
import dev.muster.rpc.Rule;
import java.util.Optional;

/**
 * The declaration of a route.
 *
 * @param method in upper case; a {@code GET} route does not serve {@code HEAD}
 * @param pattern like {@code /services/{id}/update}
 * @param call the call whose messages it carries; empty if it is an ordinary route
 */
public record Route(String method, String pattern, Rule rule, Optional<Call<?, ?>> call) {
    public Route {
        if (!pattern.startsWith("/")) {
            throw new IllegalArgumentException("a route's pattern begins with a slash: " + pattern);
        }
    }

    public Route(String method, String pattern, Rule rule) {
        this(method, pattern, rule, Optional.empty());
    }

    public static Route of(Call<?, ?> call) {
        return new Route("POST", call.path(), call.rule(), Optional.of(call));
    }

    /** Such as {@code GET /nodes/{id}}. */
    public String name() {
        return method + " " + pattern;
    }
}
