package dev.muster.manager.dashboard.form;

import dev.muster.api.EndpointSpec;
import dev.muster.api.Names;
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

    /** More do not fit into the line that sums up a section. */
    private static final int MAX_FACTS = 6;

    /** The field that asks for the image that the same tag stands for now. */
    public static final String NEWEST_IMAGE = "newest-image";

    /** How the managers refuse a label: {@code label KEY: invalid OPTION …} or {@code label KEY: OPTION …}. */
    private static final Pattern REFUSED_LABEL = Pattern.compile("label (muster[\\w.-]*): (?:invalid )?(\\w*)");

    /**
     * What a form that was sent means.
     *
     * @param mistakes what is wrong, by the name of a field or a row; if there are any, the rest has no meaning
     * @param looksUp whether the image is to be looked up although it has the same name
     * @param command empty if the command can make none of the changes
     * @param notes where the command differs from the form
     * @param changed the new texts, by the name of a field or a row
     * @param fields the names of the fields that are not in rows
     */
    public record Result(
            ServiceSpec before,
            ServiceSpec spec,
            boolean looksUp,
            Map<String, String> mistakes,
            List<Change> changes,
            String command,
            List<String> notes,
            Map<String, List<String>> changed,
            List<String> fields) {

        public boolean changesNothing() {
            return mistakes.isEmpty() && !looksUp && spec.equals(before);
        }

        /** The field of the option or label that a refusal names, if only one volume or the service has it. */
        private Optional<String> labelIn(String refusal) {
            var label = REFUSED_LABEL.matcher(refusal);
            if (!label.find()) {
                return Optional.empty();
            }
            return Stream.of(label.group(1) + "." + label.group(2), label.group(1))
                    .map(key ->
                            fields.stream().filter(field -> field.endsWith(key)).toList())
                    .filter(found -> found.size() == 1)
                    .map(List::getFirst)
                    .findFirst();
        }

        /** The field of the label that a refusal names, or else the only changed field or row whose text it quotes. */
        public Optional<String> fieldIn(String refusal) {
            List<String> quoted = changed.entrySet().stream()
                    .filter(field -> field.getValue().stream().anyMatch(text -> quotes(refusal, text)))
                    .map(Map.Entry::getKey)
                    .toList();
            return labelIn(refusal).or(() -> quoted.size() == 1 ? Optional.of(quoted.getFirst()) : Optional.empty());
        }

        private static boolean quotes(String refusal, String text) {
            return text.length() > 1
                    && Pattern.compile("(?<![\\w./-])" + Pattern.quote(text) + "(?![\\w/-])")
                            .matcher(refusal)
                            .find();
        }
    }

    private static ServiceSpec blank() {
        return ServiceSpec.newBuilder()
                .setReplicated(ReplicatedMode.getDefaultInstance())
                .setEndpoint(EndpointSpec.getDefaultInstance())
                .build();
    }

    private ServiceSpec before() {
        return stored.orElseGet(ServiceForm::blank);
    }

    private List<Layout.Group> groups() {
        return new Layout(before(), stored.isEmpty(), networkNames).groups();
    }

    public List<Input.Section> sections() {
        return groups().stream().map(group -> section(group, before())).toList();
    }

    static Input.Section section(Layout.Group group, ServiceSpec spec) {
        var blocks = group.blocks().stream().map(block -> block.shown(spec)).toList();
        List<String> facts = new ArrayList<>();
        for (int i = 0; i < blocks.size(); i++) {
            if (blocks.get(i).id().equals("update")) {
                facts.add(Settings.pace(spec));
            }
            facts.addAll(facts(blocks.get(i), group.blocks().get(i).shown(blank())));
        }
        String summary = facts.isEmpty()
                ? group.unset()
                : String.join(" · ", facts.subList(0, Math.min(facts.size(), MAX_FACTS)));
        return new Input.Section(
                group.id(),
                group.title(),
                summary + (facts.size() > MAX_FACTS ? " …" : ""),
                Layout.COMMON.contains(group.id()),
                blocks);
    }

    /** What a block has that the same block of a blank spec has not. */
    private static List<String> facts(Input.Block block, Input.Block blank) {
        var values = block.inputs().stream()
                .map(input -> input.name() + "=" + input.value())
                .toList();
        List<String> facts = new ArrayList<>();
        for (Input input : block.inputs()) {
            if (input.style().applies(values)
                    && !Settings.IN_PACE.contains(input.name())
                    && !input.value().isEmpty()
                    && (!blank.inputs().contains(input) || input.name().equals("replicas"))) {
                String owner = facts.isEmpty() && !block.volume().isEmpty() ? block.volume() + ": " : "";
                facts.add(owner
                        + (input.style().kind() == Input.Kind.SWITCH
                                        || input.style().kind() == Input.Kind.SCHEDULE
                                ? ""
                                : input.label() + " ")
                        + input.word(input.value()));
            }
        }
        block.lists().forEach(list -> list.rows().forEach(row -> facts.add(row.title())));
        return facts;
    }

    /** Reads the texts of fields, given by their names. */
    public Result read(Map<String, String> sent) {
        var groups = groups();
        Edit edit = edit(groups, sent);
        if (edit.mistakes.isEmpty()) {
            problem(edit.spec).ifPresent(problem -> blame(groups, edit, sent, problem));
        }
        return result(edit, groups);
    }

    static Result result(Edit edit, List<Layout.Group> groups) {
        var fields = groups.stream()
                .flatMap(group -> group.blocks().stream())
                .flatMap(block -> block.parts().stream())
                .flatMap(part -> part instanceof Setting setting
                        ? Stream.of(setting.field().name())
                        : Stream.empty())
                .toList();
        return new Result(
                edit.before,
                edit.spec,
                edit.looksUp,
                edit.mistakes,
                edit.changes,
                command(edit),
                List.copyOf(edit.notes),
                edit.changed,
                fields);
    }

    private Edit edit(List<Layout.Group> groups, Map<String, String> sent) {
        var edit = new Edit(before(), stored.isEmpty(), sent);
        apply(groups, edit);
        if (edit.creates) {
            Stream.of("name", "image")
                    .filter(name -> !edit.changed.containsKey(name))
                    .forEach(name -> edit.mistakes.putIfAbsent(name, "this is required"));
        }
        return edit;
    }

    /** The labels of volumes come last, because they belong to mounts that the same form may add. */
    static void apply(List<Layout.Group> groups, Edit edit) {
        List<Part> all = new ArrayList<>();
        for (boolean volumes : List.of(false, true)) {
            for (var group : groups) {
                for (var block : group.blocks()) {
                    if (block.volume().isEmpty() != volumes) {
                        edit.topic = block.title().isEmpty() ? group.title() : block.title();
                        block.parts().forEach(part -> part.apply(edit));
                        all.addAll(block.parts());
                    }
                }
            }
        }
        for (Part part : all) {
            if (part instanceof Table<?> table) {
                table.finish(edit);
            }
        }
        edit.unread().forEach(name -> edit.mistakes.put(name, "the form has no field " + name));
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
    private void blame(List<Layout.Group> groups, Edit edit, Map<String, String> sent, String problem) {
        var label = result(edit, groups).labelIn(problem);
        if (label.isPresent()) {
            edit.mistakes.put(label.get(), problem);
            return;
        }
        List.copyOf(edit.changed.keySet()).reversed().stream()
                .limit(MAX_SUSPECTS)
                .filter(suspect -> {
                    Map<String, String> others = new HashMap<>(sent);
                    others.keySet().removeIf(name -> name.equals(suspect) || name.startsWith(suspect + "."));
                    Edit without = edit(groups, others);
                    return without.mistakes.isEmpty() && !problem(without.spec).equals(Optional.of(problem));
                })
                .findFirst()
                .ifPresent(field -> edit.mistakes.put(field, problem));
    }

    private static String command(Edit edit) {
        if (!edit.creates && edit.flags.isEmpty()) {
            return "";
        }
        List<String> words = new ArrayList<>(List.of("muster", "service", edit.creates ? "create" : "update"));
        words.addAll(edit.flags);
        var container = edit.spec.getTask().getContainer();
        if (edit.creates) {
            words.add(container.getImage());
            words.addAll(container.getArgsList());
        } else {
            words.add(Names.of(edit.spec));
        }
        return ShellWords.join(words);
    }
}
