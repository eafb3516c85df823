package dev.muster.manager.dashboard.form;

import dev.muster.api.ServiceSpec;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/**
 * A single value of a spec.
 *
 * @param command adds what the command needs for the new text
 */
record Setting(Field<ServiceSpec> field, BiConsumer<Edit, String> command) implements Part {

    /**
     * A field that has the name of its flag.
     *
     * @param unset the flag's value for an empty field
     */
    static Setting flag(Field<ServiceSpec> field, String unset) {
        return new Setting(field, (edit, text) -> edit.flag(field.name(), text.isEmpty() ? unset : text));
    }

    /** A field of a label. The command gets it from the list of labels or of mounts. */
    static Setting ofLabel(Field<ServiceSpec> field) {
        return new Setting(field, (_, _) -> {});
    }

    Setting with(UnaryOperator<Field<ServiceSpec>> change) {
        return new Setting(change.apply(field), command);
    }

    Setting styled(Input.Kind kind, String help) {
        return with(own -> own.styled(kind, help));
    }

    Setting help(String help) {
        return styled(field.style().kind(), help);
    }

    Setting withUnit(String unit) {
        return with(own -> own.withUnit(unit));
    }

    Setting worded(Map<String, String> words) {
        return with(own -> own.worded(words));
    }

    @Override
    public void apply(Edit edit) {
        edit.take(field.name())
                .filter(text -> field.isChanged(edit.before, text))
                .map(field::complete)
                .ifPresent(text -> {
                    ServiceSpec after = edit.write(field.name(), field, edit.spec, text);
                    if (!after.equals(edit.spec)) {
                        edit.describe(field.detail(edit.before, after));
                        edit.spec = after;
                        edit.changed.put(field.name(), List.of(text.strip()));
                        command.accept(edit, text.strip());
                    }
                });
    }
}
