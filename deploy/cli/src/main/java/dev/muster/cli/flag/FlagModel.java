package dev.muster.cli.flag;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Picocli's model of one command, built from its flags when the command is used: no annotations, no reflection. */
public final class FlagModel {

    private FlagModel() {}

    /** If flags are not interspersed, everything from the first other argument on belongs to the arguments. */
    public static CommandSpec of(Flags flags, boolean interspersed) {
        // Help texts and values are plain text: picocli must not expand % or ${…} in them.
        CommandSpec spec = CommandSpec.create().interpolateVariables(false);
        for (Flag flag : flags.all()) {
            spec.addOption(option(flag));
        }
        spec.addPositional(PositionalParamSpec.builder()
                .index("0..*")
                .arity("0..*")
                .type(List.class)
                .auxiliaryTypes(String.class)
                .hidden(true)
                .build());
        spec.parser()
                .stopAtPositional(!interspersed)
                .overwrittenOptionsAllowed(true)
                .allowOptionsAsOptionParameters(true)
                .unmatchedArgumentsAllowed(false);
        spec.usageMessage().sortOptions(false);
        return spec;
    }

    private static OptionSpec option(Flag flag) {
        List<String> names = new ArrayList<>();
        if (flag.shorthand() != 0) {
            names.add("-" + flag.shorthand());
        }
        names.add("--" + flag.name());
        boolean showsDefault =
                !flag.defaultText().isEmpty() && !flag.defaultText().equals("0") && !flag.isBoolean();
        String initial = showsDefault ? " (default " + flag.defaultText() + ")" : "";
        OptionSpec.Builder option = OptionSpec.builder(names.toArray(String[]::new))
                .description(flag.help() + initial)
                .hidden(!flag.supported())
                .type(List.class)
                .auxiliaryTypes(String.class);
        if (flag.isBoolean()) {
            return option.arity("0").preprocessor(new AttachedBoolean()).build();
        }
        return option.arity("1").paramLabel(flag.word()).build();
    }

    /** A boolean's value is part of the same word, as in {@code --detach=false}. The next word is never its value. */
    private static final class AttachedBoolean implements IParameterPreprocessor {
        @Override
        public boolean preprocess(Stack<String> words, CommandSpec command, ArgSpec option, Map<String, Object> found) {
            boolean attached = "=".equals(found.get("separator"));
            option.setValue(List.of(attached ? words.pop() : "true"));
            return true;
        }
    }
}
