package dev.muster.manager.dashboard.form;

import dev.muster.api.ServiceSpec;
import java.util.List;
import java.util.function.BiConsumer;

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

    @Override
    public void apply(Edit edit) {
        edit.take(field.name())
                .filter(text -> field.isChanged(edit.before, text))
                .ifPresent(text -> {
                    ServiceSpec after = edit.write(field.name(), field, edit.spec, text);
                    if (!after.equals(edit.spec)) {
                        edit.spec = after;
                        edit.changed.put(field.name(), List.of(text.strip()));
                        command.accept(edit, text.strip());
                    }
                });
    }
}
