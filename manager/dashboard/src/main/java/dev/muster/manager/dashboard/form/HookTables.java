package dev.muster.manager.dashboard.form;

import com.google.protobuf.Descriptors.FieldDescriptor;
import dev.muster.api.Hook;
import dev.muster.api.HookSpec;
import dev.muster.api.ServiceSpec;
import dev.muster.manager.dashboard.form.Table.Column;
import dev.muster.manager.dashboard.form.Table.Flags;
import dev.muster.manager.dashboard.form.Table.Update;
import dev.muster.stack.grammar.ShellWords;
import java.util.ArrayList;
import java.util.List;

/** The steps of a service's hooks: a list for each hook. */
final class HookTables {
    private HookTables() {}

    static List<Part> all() {
        return HookSpec.getDescriptor().getFields().stream()
                .<Part>map(hook -> new Table<>(
                        hook.getName(),
                        hook.getName() + " step",
                        columns(hook.getNumber() == HookSpec.PRE_START_FIELD_NUMBER),
                        Hook.getDefaultInstance(),
                        spec -> steps(spec, hook),
                        (spec, steps) -> {
                            var container = spec.getTaskBuilder().getContainerBuilder();
                            container.getHooksBuilder().setField(hook, steps);
                            if (container.getHooks().equals(HookSpec.getDefaultInstance())) {
                                container.clearHooks();
                            }
                        },
                        new Flags<>(Update.NO_FLAG, step -> ShellWords.join(step.getCommandList()), (_, _) -> "")))
                .toList();
    }

    static List<Hook> steps(ServiceSpec spec, FieldDescriptor hook) {
        return ((List<?>) spec.getTask().getContainer().getHooks().getField(hook))
                .stream().map(Hook.class::cast).toList();
    }

    /** The command of a new pre_start step does not replace the entrypoint, which users seldom expect. */
    static List<Effect> effects(ServiceSpec before, ServiceSpec after) {
        var container = after.getTask().getContainer();
        var old = before.getTask().getContainer().getHooks().getPreStartList().stream()
                .map(Hook::getCommandList)
                .toList();
        return container.getHooks().getPreStartList().stream()
                .filter(step -> step.getCommandCount() > 0 && !old.contains(step.getCommandList()))
                .map(
                        step -> container.getCommandCount() > 0
                                        && step.getImage().isEmpty()
                                ? "The pre_start step runs: " + ShellWords.join(container.getCommandList()) + " "
                                        + ShellWords.join(step.getCommandList())
                                : "If the image has an entrypoint, the pre_start step runs that, with the step's command as its arguments.")
                .distinct()
                .map(text -> new Effect(text, true))
                .toList();
    }

    /** @param ownContainer whether the steps run in containers of their own, which may have another image */
    private static List<Column<Hook>> columns(boolean ownContainer) {
        String same = "the service's";
        String title = "Step's command";
        Field<Hook> command = Field.<Hook>at("command", Format.WORDS, "command", title, Field.EXAMPLE + "./migrate")
                .styled(Input.Kind.COMMAND, "");
        List<Column<Hook>> columns = new ArrayList<>(List.of(
                new Column<>(command, !ownContainer, false, ""),
                Column.optional(Field.<Hook>at("timeout", Format.TIME, "timeout", "Step's timeout", "10m")
                        .withUnit("min")),
                rare(Field.at("user", Format.TEXT, "user", "Step's user", same)),
                rare(Field.at("dir", Format.TEXT, "dir", "Step's directory", same))));
        if (ownContainer) {
            columns.add(rare(Field.at("image", Format.TEXT, "image", "Step's image", same)));
            columns.add(rare(
                    Field.at("per_replica", Format.either("once", "before each task"), "runs", "Step runs", "once")));
        }
        return columns;
    }

    private static Column<Hook> rare(Field<Hook> field) {
        return Column.optional(field.styled(Input.Kind.RARE, ""));
    }
}
