package dev.muster.manager.dashboard.view.payload;

import com.google.protobuf.ByteString;
import dev.muster.api.Kind;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.host.SizeText;
import dev.muster.manager.consequence.Consequences;
import dev.muster.manager.dashboard.form.Effect;
import dev.muster.manager.dashboard.view.Facts;
import dev.muster.manager.dashboard.view.Facts.Fact;
import dev.muster.manager.dashboard.view.FormFields;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageView;
import dev.muster.manager.dashboard.view.Stacks;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.dashboard.view.UsedBy;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.manager.text.Age;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The page of a secret or config: the services that use it, and a config's content. Pure.
 *
 * @param fields that each form sends: which one, and which version of it was shown
 * @param restarts services that get new tasks when it is replaced
 * @param text a config's content; empty for a secret and for binary data
 * @param difference the difference from the previous version; empty if there is none
 */
public record PayloadView(
        Summary summary,
        String word,
        String name,
        Map<String, String> fields,
        UsedBy users,
        List<String> restarts,
        List<Effect> effects,
        String text,
        boolean cut,
        List<LineDifference.Line> difference,
        List<Version> versions,
        List<Fact> facts)
        implements PageView {
    private static final int MAX_BYTES = 100_000;

    /** One of its versions, the newest first. */
    public record Version(long number, Age created, UsedBy users) {}

    /** Empty if there is none of that name. */
    public static Optional<PayloadView> of(PageModel model, Kind kind, String name) {
        return Payload.named(model.state(), kind, name).map(payload -> of(model, payload));
    }

    private static PayloadView of(PageModel model, Payload payload) {
        ClusterState state = model.state();
        String word = ObjectKey.word(payload.kind());
        List<Payload> earlier = payload.earlier(state);
        UsedBy users = payload.users(state);
        String text = text(payload.data());
        List<Service> followers = followers(state, payload, earlier);
        return new PayloadView(
                new Summary(
                        users.isNone() ? Mark.OFF : Mark.OK,
                        users.isNone()
                                ? "No service uses " + payload.name() + "."
                                : (users.count() <= 3 ? users.text() : users.count() + " services")
                                        + (users.count() == 1 ? " uses " : " use ") + payload.name() + ".",
                        (lagging(state, earlier) + (word.equals("secret") ? "Its content is never shown." : ""))
                                .strip(),
                        payload.name()),
                word,
                payload.name(),
                FormFields.of(payload.id(), payload.meta()),
                users,
                followers.stream().map(Names::of).sorted().toList(),
                Effect.withTasks(Consequences.ofRestart(state, followers)),
                text,
                payload.data().size() > MAX_BYTES,
                earlier.isEmpty() || text.isEmpty()
                        ? List.of()
                        : LineDifference.between(text(earlier.getFirst().data()), text),
                Stream.concat(Stream.of(payload), earlier.stream())
                        .map(version -> new Version(
                                Math.max(1, version.version()),
                                model.age(version.meta().getCreatedAt()),
                                UsedBy.of(version.userNames(state))))
                        .toList(),
                facts(payload, text));
    }

    /** A rollback returns a service to an earlier version, while the page shows the newest. */
    private static String lagging(ClusterState state, List<Payload> earlier) {
        UsedBy users = UsedBy.of(earlier.stream()
                .flatMap(version -> state.servicesUsing(version.key()).values().stream())
                .map(Names::of)
                .toList());
        return users.isNone() ? "" : "An earlier version is used by " + users.text() + ". ";
    }

    /** Empty if the data contains control characters, and so is not text. */
    private static String text(ByteString data) {
        String text = data.size() > MAX_BYTES ? data.substring(0, MAX_BYTES).toStringUtf8() : data.toStringUtf8();
        return data.isValidUtf8() && text.chars().noneMatch(letter -> letter < ' ' && "\t\n\r".indexOf(letter) < 0)
                ? text
                : "";
    }

    /** The services that refer to it by name, and therefore move to the newest version. */
    private static List<Service> followers(ClusterState state, Payload payload, List<Payload> earlier) {
        return Stream.concat(Stream.of(payload), earlier.stream())
                .flatMap(version -> state.servicesUsing(version.key()).values().stream()
                        .filter(service -> !service.getPendingDelete() && follows(service, version)))
                .distinct()
                .toList();
    }

    private static boolean follows(Service service, Payload version) {
        var container = service.getSpec().getTask().getContainer();
        return Stream.concat(
                        container.getSecretsList().stream()
                                .filter(one -> one.getSecretId().equals(version.id()))
                                .map(one -> one.getSecretName()),
                        container.getConfigsList().stream()
                                .filter(one -> one.getConfigId().equals(version.id()))
                                .map(one -> one.getConfigName()))
                .anyMatch(name -> !Names.isEarlierVersion(name));
    }

    private static List<Fact> facts(Payload payload, String text) {
        boolean config = payload.kind() == Kind.KIND_CONFIG;
        String labels = payload.annotations().getLabelsMap().entrySet().stream()
                .filter(label -> !label.getKey().startsWith("com.docker.stack."))
                .map(label -> label.getKey() + "=" + label.getValue())
                .sorted()
                .collect(Collectors.joining(", "));
        return new Facts()
                .add("id", payload.id())
                .add("size", config ? SizeText.of(payload.data().size()) : "")
                .add("content", config && text.isEmpty() ? "no text" : "")
                .add("stack", Stacks.of(payload.annotations()))
                .add("labels", labels)
                .list();
    }
}
