package dev.muster.stack;

import dev.muster.api.NamedFile;
import dev.muster.api.StackInputs;
import dev.muster.api.StackSpec;
import dev.muster.stack.convert.Builds;
import dev.muster.stack.convert.ManagerRules;
import dev.muster.stack.convert.Namespace;
import dev.muster.stack.convert.Places;
import dev.muster.stack.convert.StackConverter;
import dev.muster.stack.document.Dialect;
import dev.muster.stack.document.Position;
import dev.muster.stack.document.Problems;
import dev.muster.stack.document.SourceText;
import dev.muster.stack.document.Value;
import dev.muster.stack.document.YamlWriter;
import dev.muster.stack.interpolate.Interpolation;
import dev.muster.stack.load.FileReader;
import dev.muster.stack.load.LoadContext;
import dev.muster.stack.load.StackLoader;
import dev.muster.stack.load.StackOptions;
import dev.muster.stack.load.Variables;
import dev.muster.stack.schema.KeyOrder;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Stack files, with the context in which they are read.
 *
 * @param sources the files in the order in which they are merged, with the names that positions show
 * @param directory the absolute directory that relative paths start from, which is that of the first file
 * @param environment variables for interpolation, and for environments that name a variable without a value
 * @param files reads env files, further stack files, and the contents of configs and secrets
 */
public record StackFiles(
        List<StackLoader.Source> sources,
        String directory,
        Map<String, String> environment,
        FileReader files,
        StackOptions options) {

    /** A placeholder name, because {@code stack config} is not given the name of a stack. */
    private static final String SOME_STACK = "stack";

    public StackFiles {
        sources = List.copyOf(sources);
        environment = Map.copyOf(environment);
    }

    public StackFiles(
            List<StackLoader.Source> sources, String directory, Map<String, String> environment, FileReader files) {
        this(sources, directory, environment, files, StackOptions.DEFAULT);
    }

    /**
     * A result, and what it was made from.
     *
     * @param variables those that the files use, set or not, as far as the files could be read
     * @param inputs with these, the same files give the same result on another host
     * @param hidden removes decrypted values from a message. The result's own messages have none
     */
    public record Reading(StackResult result, Set<String> variables, StackInputs inputs, HiddenValues hidden) {}

    /** Reads the specs of the stack with this name, and notes what that takes. */
    public Reading read(String stack, Decryption decryption) {
        LoadContext plain = context(decrypted(decryption));
        Variables variables = plain.variables();
        var reader = new RecordingReader(plain.files());
        StackResult result = specs(
                stack,
                new LoadContext(directory, variables, plain.dialect(), reader, plain.problems(), plain.warnings()));
        Set<String> used = new TreeSet<>(variables.asked());
        // Values in env files may use variables too.
        reader.files()
                .forEach(file -> used.addAll(
                        variables.values(StackTexts.variables(text(file))).keySet()));
        var inputs = StackInputs.newBuilder()
                .setDirectory(directory)
                .setStrictSwarm(options.dialect() == Dialect.SWARM)
                .putAllVariables(variables.values(used))
                .addAllFiles(reader.files())
                .putAllPublicKeys(decryption.publicKeys());
        if (!options.profiles().isEmpty()) {
            inputs.putVariables(StackLoader.PROFILES, String.join(",", new TreeSet<>(options.profiles())));
        }
        // A value such as the stack's name is no secret, and messages must be able to say it.
        var visible = Stream.concat(sources.stream(), Stream.of(new StackLoader.Source("", stack + " " + directory)));
        var hidden = new HiddenValues(decryption.values(used), visible.toList());
        return new Reading(without(hidden, result, decryption.warnings()), used, inputs.build(), hidden);
    }

    /** Empty if the file is not text. */
    private static String text(NamedFile file) {
        return SourceText.decode(file.getPath(), file.getContent().toByteArray(), new Problems())
                .orElse("");
    }

    private static List<String> exposed(HiddenValues hidden, StackSpec specs) {
        return specs.getConfigsList().stream()
                .filter(config -> hidden.areIn(config.getData().toStringUtf8()))
                .map(
                        config -> "config " + config.getAnnotations().getName()
                                + " has the value of an encrypted variable, and viewers can read configs: use a secret for a password")
                .toList();
    }

    /** Docker decrypts nothing. */
    private FileReader decrypted(Decryption decryption) {
        return options.dialect() == Dialect.SWARM ? files : decryption.of(files);
    }

    /** The result, without decrypted values in its messages, and with the warnings about encrypted files. */
    private static StackResult without(HiddenValues hidden, StackResult result, List<String> more) {
        return switch (result) {
            case StackResult.Parsed(var specs, var warnings, var places, var builds, var set, var unset) ->
                new StackResult.Parsed(
                        specs,
                        Stream.of(warnings, more, exposed(hidden, specs))
                                .flatMap(List::stream)
                                .map(hidden)
                                .toList(),
                        places,
                        builds,
                        set,
                        unset);
            case StackResult.Invalid(var problems) ->
                new StackResult.Invalid(problems.stream().map(hidden::apply).toList());
            case StackResult.Rendered _ -> result;
        };
    }

    /** The specs of the stack with this name. */
    public StackResult specs(String stack) {
        return specs(stack, context(files));
    }

    private StackResult specs(String stack, LoadContext context) {
        Optional<Value.Mapping> merged = load(context, true);
        Optional<StackSpec> specs = merged.map(new StackConverter(stack, context)::convert);
        if (context.problems().none()) {
            merged.ifPresent(context.problems()::use);
        }
        checkEncoding(context);
        Variables variables = context.variables();
        Map<Boolean, List<String>> byValue = variables.names().stream()
                .sorted()
                .collect(Collectors.partitioningBy(
                        name -> !variables.named(name).orElse("").isEmpty()));
        return context.problems().none() && specs.isPresent()
                ? new StackResult.Parsed(
                        specs.get(),
                        context.warnings(),
                        new Places(new Namespace(stack), merged.get()),
                        new Builds(new Namespace(stack), merged.get(), context),
                        byValue.getOrDefault(true, List.of()),
                        byValue.getOrDefault(false, List.of()))
                : new StackResult.Invalid(context.problems().all());
    }

    /**
     * The merged files in the long form, as YAML. With variables filled in, the result also names everything that a deployment would
     * refuse.
     */
    public StackResult config(boolean interpolate) {
        var encrypted = new UnopenedFiles();
        LoadContext context = context(decrypted(new Decryption(encrypted)));
        Optional<Value.Mapping> merged = load(context, interpolate);
        for (String path : encrypted.envFiles()) {
            context.warnings().add(path + ": " + UnopenedFiles.NOTE);
            if (merged.isEmpty()) {
                context.problems().add(Position.start(path), UnopenedFiles.NOTE);
            }
        }
        if (merged.isEmpty()) {
            return new StackResult.Invalid(context.problems().all());
        }
        // The name is not part of Docker's stack format: Docker's client would refuse output that has it.
        Value.Mapping printed = merged.get().without("name");
        String yaml = YamlWriter.write(KeyOrder.arrange(printed));
        if (interpolate) {
            Interpolation.readsAsTemplate(printed, options.dialect())
                    .ifPresent(text -> context.warnings()
                            .add(text.at()
                                    + ": the output has a single $ here, and deploying it would"
                                    + " substitute a variable: write $$ there, or use"
                                    + " --skip-interpolation"));
            // Drop the conversion's warnings: keys that a deployment ignores are still in the printed text.
            var deployment = new LoadContext(
                    directory,
                    encrypted.withPlaceholders(context.variables()),
                    options.dialect(),
                    contents(context),
                    context.problems(),
                    new ArrayList<>());
            StackSpec specs = new StackConverter(SOME_STACK, deployment).convert(merged.get());
            if (context.problems().none()) {
                ManagerRules.check(specs, merged.get(), context.problems());
            }
            if (context.problems().none() && encrypted.envFiles().isEmpty()) {
                context.problems().use(merged.get());
            }
            checkEncoding(context);
        }
        return new StackResult.Rendered(
                yaml, context.warnings(), context.problems().all());
    }

    /** Refuses the variables in use whose bytes were not text. Java has replaced such bytes with U+FFFD. */
    private void checkEncoding(LoadContext context) {
        for (String name : new TreeSet<>(context.variables().names())) {
            if (environment.getOrDefault(name, "").contains("\uFFFD")) {
                context.problems()
                        .add(
                                Position.start(sources.getFirst().name()),
                                "the variable " + name + " is not valid UTF-8",
                                "convert it, for example with iconv");
            }
        }
    }

    private LoadContext context(FileReader reader) {
        var context = new LoadContext(
                directory, Variables.of(environment), options.dialect(), reader, new Problems(), new ArrayList<>());
        Variables own = context.variables();
        if (!options.envFiles().isEmpty()) {
            return context.in(directory, own.with(options.envFiles(), context));
        }
        return options.dialect() == Dialect.COMPOSE ? context.in(directory, own.beside(directory, context)) : context;
    }

    private Optional<Value.Mapping> load(LoadContext context, boolean interpolate) {
        Optional<Value.Mapping> merged = new StackLoader(context, interpolate).load(sources, options.profiles());
        if (options.envFiles().isEmpty()) {
            warnOfDotEnvVariables(context);
        }
        return merged;
    }

    /**
     * Warns about variables that .env sets: Docker's {@code stack deploy} does not read that file, and a stack may rely
     * on that.
     */
    private void warnOfDotEnvVariables(LoadContext context) {
        String path = Path.of(directory, ".env").toString();
        List<String> read = context.variables().ofFiles();
        if (!read.isEmpty()) {
            context.warnings().add(path + " sets " + String.join(", ", read));
        }
        if (options.dialect() == Dialect.SWARM) {
            Variables other = Variables.of(environment).with(List.of(path), files, new Problems(), new Problems());
            other.used(context.variables().names());
            if (!other.ofFiles().isEmpty()) {
                context.warnings()
                        .add(path + " sets " + String.join(", ", other.ofFiles())
                                + ", but stack files do not use it: load it first with `set -a; . " + path
                                + "; set +a`");
            }
        }
    }

    /** The files of secrets are often only on the host that deploys the stack: a missing file gets a warning here. */
    private FileReader contents(LoadContext context) {
        return new FileReader() {
            @Override
            public byte[] read(String path, int max) throws IOException {
                return content(NamedFile.Use.OTHER, "", path, max);
            }

            @Override
            public byte[] content(NamedFile.Use use, String object, String path, int max) throws IOException {
                try {
                    return context.files().content(use, object, path, max);
                } catch (NoSuchFileException _) {
                    context.warnings().add("open " + path + ": no such file or directory: a deployment needs it");
                    return new byte[1];
                }
            }
        };
    }
}
