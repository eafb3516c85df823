package dev.muster.manager.dashboard.form;

import dev.muster.api.EndpointSpec;
import dev.muster.api.ReplicatedMode;
import dev.muster.api.ServiceSpec;
import dev.muster.api.check.ServiceSpecCheck;
import dev.muster.api.check.SpecFailure;
import dev.muster.stack.grammar.ShellWords;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The form of one service. A field that is not sent, or is sent as it was shown, changes nothing; what the form has no
 * field for stays as it is. Pure.
 *
 * @param stored empty if the service is to be created
 * @param networkNames the name of a network, by its id; returns any other text as it is
 */
public record ServiceForm(Optional<ServiceSpec> stored, UnaryOperator<String> networkNames) {
    /** Finding the field that a check refuses takes one more check for each changed field. */
    private static final int MAX_SUSPECTS = 30;

    /**
     * What a form that was sent means.
     *
     * @param mistakes what is wrong, by the name of a field or a row; if there are any, the rest has no meaning
     * @param notes where the command differs from the form
     * @param changed the new texts, by the name of a field or a row
     */
    public record Result(
            ServiceSpec spec,
            Map<String, String> mistakes,
            String command,
            List<String> notes,
            Map<String, List<String>> changed) {

        /** The changed field or row whose text a refusal quotes, if there is exactly one. */
        public Optional<String> fieldIn(String refusal) {
            List<String> quoted = changed.entrySet().stream()
                    .filter(field -> field.getValue().stream().anyMatch(text -> quotes(refusal, text)))
                    .map(Map.Entry::getKey)
                    .toList();
            return quoted.size() == 1 ? Optional.of(quoted.getFirst()) : Optional.empty();
        }

        private static boolean quotes(String refusal, String text) {
            return text.length() > 1
                    && Pattern.compile("(?<![\\w./-])" + Pattern.quote(text) + "(?![\\w/-])")
                            .matcher(refusal)
                            .find();
        }
    }

    private record Group(String id, String title, String note, List<Part> parts) {}

    private ServiceSpec before() {
        return stored.orElseGet(() -> ServiceSpec.newBuilder()
                .setReplicated(ReplicatedMode.getDefaultInstance())
                .setEndpoint(EndpointSpec.getDefaultInstance())
                .build());
    }

    private List<Group> groups() {
        boolean creates = stored.isEmpty();
        List<Part> first = new ArrayList<>(
                creates ? List.of(Settings.name(), Settings.image(), Settings.mode()) : List.of(Settings.image()));
        List<Part> placement = new ArrayList<>(List.of(Tables.constraints(), Tables.preferences()));
        if (!Settings.isGlobal(before())) {
            first.add(Settings.replicas(creates));
            placement.add(Settings.replicasPerNode());
        }
        first.addAll(List.of(Settings.arguments(), Settings.entrypoint()));
        List<Group> groups = new ArrayList<>(List.of(
                new Group("image", "Service", "", first),
                new Group(
                        "environment",
                        "Environment",
                        creates ? "" : "An empty field keeps its value.",
                        List.of(Tables.environment())),
                new Group("ports", "Ports", "", List.of(Tables.ports())),
                new Group("mounts", "Mounts", "", List.of(Tables.mounts())),
                new Group("secrets", "Secrets", "", List.of(Tables.secrets())),
                new Group("configs", "Configs", "", List.of(Tables.configs())),
                new Group("networks", "Networks", "", List.of(Tables.networks(networkNames))),
                new Group("placement", "Placement", "", placement),
                new Group(
                        "resources",
                        "Resources",
                        "For each task. For example, 0.5 CPUs and 512M of" + " memory.",
                        Settings.resources()),
                new Group(
                        "health",
                        "Health check",
                        "Exit code 0 is healthy. Write durations like 10s or" + " 1m30s.",
                        Settings.health()),
                new Group("restart", "Restart policy", "", Settings.restart())));
        if (!Settings.isJob(before())) {
            groups.add(new Group("update", "Update policy", "", Settings.update()));
        }
        groups.add(new Group("labels", "Labels", "", List.of(Tables.serviceLabels(), Tables.containerLabels())));
        return groups;
    }

    public List<Input.Section> sections() {
        ServiceSpec spec = before();
        List<Input.Section> sections = new ArrayList<>();
        for (Group group : groups()) {
            List<Input> inputs = new ArrayList<>();
            List<Input.Rows> lists = new ArrayList<>();
            for (Part part : group.parts()) {
                switch (part) {
                    case Setting setting -> inputs.add(setting.field().input("", spec, "", false));
                    case Table<?> table -> lists.add(table.shown(spec));
                }
            }
            sections.add(new Input.Section(group.id(), group.title(), group.note(), inputs, lists));
        }
        return sections;
    }

    /** Reads the texts of fields, given by their names. */
    public Result read(Map<String, String> sent) {
        Edit edit = edit(sent);
        if (edit.mistakes.isEmpty()) {
            problem(edit.spec).ifPresent(problem -> blame(edit, sent, problem));
        }
        return new Result(edit.spec, edit.mistakes, command(edit), List.copyOf(edit.notes), edit.changed);
    }

    private Edit edit(Map<String, String> sent) {
        var edit = new Edit(before(), stored.isEmpty(), sent);
        groups().forEach(group -> group.parts().forEach(part -> part.apply(edit)));
        edit.unread().forEach(name -> edit.mistakes.put(name, "the form has no field " + name));
        if (edit.creates) {
            Stream.of("name", "image")
                    .filter(name -> !edit.changed.containsKey(name))
                    .forEach(name -> edit.mistakes.putIfAbsent(name, "this is required"));
        }
        return edit;
    }

    private Optional<String> problem(ServiceSpec spec) {
        try {
            ServiceSpecCheck.checkChange(spec, stored);
            return Optional.empty();
        } catch (SpecFailure failure) {
            return Optional.of(failure.text());
        }
    }

    /** Names the last field or row without which the problem is gone. If there is none, the dry run reports it. */
    private void blame(Edit edit, Map<String, String> sent, String problem) {
        List.copyOf(edit.changed.keySet()).reversed().stream()
                .limit(MAX_SUSPECTS)
                .filter(suspect -> {
                    Map<String, String> others = new HashMap<>(sent);
                    others.keySet().removeIf(name -> name.equals(suspect) || name.startsWith(suspect + "."));
                    Edit without = edit(others);
                    return without.mistakes.isEmpty() && !problem(without.spec).equals(Optional.of(problem));
                })
                .findFirst()
                .ifPresent(field -> edit.mistakes.put(field, problem));
    }

    private static String command(Edit edit) {
        List<String> words = new ArrayList<>(List.of("muster", "service", edit.creates ? "create" : "update"));
        words.addAll(edit.flags);
        var container = edit.spec.getTask().getContainer();
        if (edit.creates) {
            words.add(container.getImage());
            words.addAll(container.getArgsList());
        } else {
            words.add(edit.spec.getAnnotations().getName());
        }
        return ShellWords.join(words);
    }
}
