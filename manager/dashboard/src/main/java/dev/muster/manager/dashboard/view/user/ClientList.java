package dev.muster.manager.dashboard.view.user;

import dev.muster.api.ApiClient;
import dev.muster.api.text.LetterCase;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.text.Age;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;

/**
 * The client certificates, by name. Pure.
 *
 * @param more how many match the filter and are left out
 */
public record ClientList(List<Row> rows, int more) {
    private static final int ROWS = 25;

    public record Row(String name, String role, Age made, Age expires, String fingerprint) {
        public boolean hasExpired() {
            return !expires.at().isAfter(expires.now());
        }
    }

    static ClientList of(PageModel model, String filter) {
        var found = model.state().cluster().stream()
                .flatMap(cluster -> cluster.getApiClientsList().stream())
                .filter(client -> LetterCase.lower(client.getName() + " " + client.getRole())
                        .contains(LetterCase.lower(filter)))
                .sorted(Comparator.comparing(ApiClient::getName))
                .toList();
        var rows = found.stream()
                .limit(ROWS)
                .map(client -> new Row(
                        client.getName(),
                        client.getRole(),
                        model.age(client.getCreatedAt()),
                        model.age(client.getExpiresAt()),
                        fingerprint(client)))
                .toList();
        return new ClientList(rows, found.size() - rows.size());
    }

    public static String fingerprint(ApiClient client) {
        return HexFormat.of().formatHex(client.getFingerprint().toByteArray());
    }
}
