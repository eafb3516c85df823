package dev.muster.api.container;

import dev.muster.api.text.LetterCase;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The ports that an image or a container exposes. Pure. */
public final class ExposedPorts {
    private static final Pattern WRITTEN = Pattern.compile("(?i)([0-9]{1,5})(?:-([0-9]{1,5}))?(?:/(tcp|udp|sctp))?");
    private static final int MAX_PORT = 65_535;

    private ExposedPorts() {}

    /**
     * One entry for each port, as Docker stores them: "80/tcp". Users and other builders also write "80", "53/UDP" and
     * "8000-8002". Any other text stays as it is.
     */
    public static List<String> each(Iterable<String> written) {
        var result = new ArrayList<String>();
        var byProtocol = new TreeMap<String, BitSet>();
        for (var text : written) {
            var parts = WRITTEN.matcher(text);
            int first = parts.matches() ? Integer.parseInt(parts.group(1)) : 0;
            int last = first == 0 || parts.group(2) == null ? first : Integer.parseInt(parts.group(2));
            if (first == 0 || last < first || last > MAX_PORT) {
                result.add(text);
            } else {
                byProtocol
                        .computeIfAbsent(
                                LetterCase.lower(Objects.requireNonNullElse(parts.group(3), "tcp")), _ -> new BitSet())
                        .set(first, last + 1);
            }
        }
        byProtocol.forEach((protocol, ports) -> ports.stream().forEach(port -> result.add(port + "/" + protocol)));
        return List.copyOf(result);
    }
}
