package dev.muster.manager.dashboard.view;

import dev.muster.api.AuditEntry;
import dev.muster.api.Kind;
import dev.muster.api.Names;
import dev.muster.api.text.LetterCase;
import dev.muster.api.text.Spelling;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.monitoring.health.ServiceHealth;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.StackDeploys;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The page for an address that leads nowhere: who removed the object, and which objects have similar names. Pure.
 *
 * @param list the page that lists such objects; empty if there is none
 */
public record NotFoundView(Summary summary, String list, List<String> similar) implements PageView {
    private static final int MAX_SIMILAR = 5;
    private static final int MAX_NAME = 200;
    private static final Map<String, Kind> KINDS = Map.of(
            "services", Kind.KIND_SERVICE,
            "nodes", Kind.KIND_NODE,
            "stacks", Kind.KIND_STACK,
            "networks", Kind.KIND_NETWORK,
            "secrets", Kind.KIND_SECRET,
            "configs", Kind.KIND_CONFIG,
            "volumes", Kind.KIND_VOLUME,
            "users", Kind.KIND_USER);

    /** The page for {@code /PAGE/NAME}. */
    public static NotFoundView of(PageModel model, String page, String name, String sentence) {
        Kind kind = KINDS.getOrDefault(page, Kind.KIND_UNSPECIFIED);
        String removed = removal(model.state(), kind, name)
                .map(entry -> entry.getActor().getName() + " removed it at "
                        + model.age(entry.getMeta().getCreatedAt()).clock() + ".")
                .orElse("");
        return new NotFoundView(
                new Summary(Mark.OFF, sentence.endsWith(".") ? sentence : sentence + ".", removed, "Not found"),
                KINDS.containsKey(page) ? page : "",
                name.isEmpty() || name.length() > MAX_NAME ? List.of() : similar(name, names(model, kind)));
    }

    private static Optional<AuditEntry> removal(ClusterState state, Kind kind, String name) {
        return state.audit().values().stream()
                .filter(entry -> entry.getAction().startsWith("Remove")
                        && entry.getResult().isEmpty())
                .filter(entry -> entry.getSubjectsList().stream()
                        .anyMatch(subject ->
                                subject.getKind() == kind && subject.getName().equals(name)))
                .reduce((_, last) -> last);
    }

    private static List<String> names(PageModel model, Kind kind) {
        ClusterState state = model.state();
        Stream<String> names = switch (kind) {
            case KIND_SERVICE -> model.services().stream().map(ServiceHealth::name);
            case KIND_NODE -> state.nodes().values().stream().map(Nodes::name);
            case KIND_STACK -> state.services().values().stream().map(StackDeploys::stackOf);
            case KIND_NETWORK -> state.networks().values().stream().map(Names::of);
            case KIND_SECRET -> state.secrets().values().stream().map(Names::of);
            case KIND_CONFIG -> state.configs().values().stream().map(Names::of);
            default -> Stream.empty();
        };
        return names.filter(name -> !name.isEmpty()).distinct().toList();
    }

    /** The name that is nearest in spelling, and then names of which one contains the other. */
    private static List<String> similar(String name, List<String> names) {
        String wanted = LetterCase.lower(name);
        return Stream.concat(
                        Spelling.nearest(name, names).stream(),
                        names.stream()
                                .filter(other -> LetterCase.lower(other).contains(wanted)
                                        || wanted.contains(LetterCase.lower(other))))
                .filter(other -> !other.equals(name))
                .distinct()
                .limit(MAX_SIMILAR)
                .toList();
    }
}
