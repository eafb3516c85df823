package dev.muster.manager.dashboard;

import dev.muster.api.StackFile;
import dev.muster.api.StackInputs;
import dev.muster.host.SizeText;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.stack.StoredStack;
import dev.muster.manager.dashboard.view.deploy.StackInputsView;
import dev.muster.manager.dashboard.view.deploy.StackInputsView.Input;
import dev.muster.manager.dashboard.view.deploy.StackInputsView.Source;
import dev.muster.stack.Decryption;
import dev.muster.stack.HiddenValues;
import dev.muster.stack.StackFiles;
import dev.muster.stack.StackResult;
import dev.muster.stack.StackTexts;
import dev.muster.stack.document.Dialect;
import dev.muster.stack.document.Problem;
import dev.muster.stack.document.Problem.MissingFile;
import dev.muster.stack.document.Problem.MissingVariable;
import dev.muster.stack.document.SopsFile;
import dev.muster.stack.interpolate.DotEnv;
import dev.muster.stack.load.StackLoader;
import dev.muster.stack.load.StackOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The editor's form, read as a stack. What the form does not bring comes from the stack's last deploy. One request. */
final class EditedStack {
    /** The start of the field with which the user agrees that a variable loses its value. */
    static final String UNSET = "unset.";

    private static final String FILE = "file";
    private static final String VARIABLE = "variable.";
    private static final int MAX_FILES = 20;

    /** Of each kind: a page must stay small whatever a file names. */
    private static final int MAX_FIELDS = 500;

    private final Form form;
    private final StoredStack stored;
    private final Decryption decryption;
    private final StackInputs last;

    /** Ends with a slash. */
    private final String directory;

    private final List<StackLoader.Source> sources;
    private final Map<String, String> given;
    private final Map<String, String> values;
    private final NamedFiles files;
    private final StackFiles.Reading reading;

    EditedStack(Form form, StoredStack stored, Decryption decryption) {
        this.form = form;
        this.stored = stored;
        this.decryption = decryption;
        last = stored.lastDeploy().getInputs();
        directory = last.getDirectory().endsWith("/") ? last.getDirectory() : last.getDirectory() + "/";
        sources = sources(form);
        values = new HashMap<>(last.getVariablesMap());
        given = given(directory + ".env");
        values.keySet().removeIf(name -> form.has(UNSET + name));
        values.putAll(given);
        files = new NamedFiles(form, stored, false);
        reading = read(files);
    }

    /** These files, with all else from the last deploy. */
    static EditedStack stored(String stack, List<StackFile> files, StoredStack stored, Decryption decryption) {
        var fields = new HashMap<>(Map.of("stack", stack, FILE, ""));
        for (int i = 1; i <= Math.min(files.size(), MAX_FILES); i++) {
            fields.put("name" + number(i), files.get(i - 1).getName());
            fields.put(FILE + number(i), files.get(i - 1).getText());
        }
        return new EditedStack(new Form(fields), stored, decryption);
    }

    private static String number(int file) {
        return file == 1 ? "" : Integer.toString(file);
    }

    private StackFiles.Reading read(NamedFiles from) {
        var options = new StackOptions(last.getStrictSwarm() ? Dialect.SWARM : Dialect.COMPOSE, List.of(), Set.of());
        String name = form.text("stack").strip();
        // Files and variables are found before the stack has a name.
        return new StackFiles(sources, directory, values, from, options)
                .read(name.isEmpty() ? "stack" : name, decryption);
    }

    /**
     * {@code file} with its name in {@code name}, then {@code file2} and {@code name2}, and so on: later ones override
     * earlier ones.
     */
    private static List<StackLoader.Source> sources(Form form) {
        if (form.has(FILE + (MAX_FILES + 1))) {
            throw new HttpFailure(400, "The editor merges up to " + MAX_FILES + " stack files.");
        }
        List<StackLoader.Source> sources = new ArrayList<>();
        for (int i = 1; i == 1 || form.has(FILE + i); i++) {
            String number = number(i);
            String name = form.has("name" + number) ? form.text("name" + number) : "stack" + number + ".yml";
            sources.add(new StackLoader.Source(name, form.text(FILE + number)));
        }
        return sources;
    }

    /** The values in an uploaded .env, and over them those in the fields. An empty field sets nothing. */
    private Map<String, String> given(String dotEnv) {
        Map<String, String> typed = Form.variables(form.has("variables") ? form.text("variables") : "", "Variables");
        form.fields().keySet().stream()
                .filter(field -> field.startsWith(VARIABLE) && !form.text(field).isEmpty())
                .forEach(field -> typed.put(field.substring(VARIABLE.length()), form.text(field)));
        Optional<byte[]> file = NamedFiles.uploaded(form, dotEnv);
        if (file.filter(bytes -> bytes.length > StackTexts.MAX_BYTES).isPresent()) {
            throw new HttpFailure(
                    400, ".env has more than " + SizeText.of(StackTexts.MAX_BYTES) + ". Choose a smaller one.");
        }
        Map<String, String> given =
                file.map(bytes -> dotEnv(dotEnv, bytes, typed)).orElseGet(HashMap::new);
        given.putAll(typed);
        return given;
    }

    /** Mistakes in the file are reported when the stack is read. */
    private Map<String, String> dotEnv(String path, byte[] bytes, Map<String, String> known) {
        try {
            return DotEnv.values(decryption.of((_, _) -> bytes).envFile(path, StackTexts.MAX_BYTES), known);
        } catch (IOException _) {
            // The kept values must not take the place of the file's.
            SopsFile.of(bytes).ifPresent(file -> values.keySet().removeAll(file.variables()));
            return new HashMap<>();
        }
    }

    List<StackLoader.Source> sources() {
        return sources;
    }

    StackFiles.Reading reading() {
        return reading;
    }

    /** What the deploy keeps for the next one. A file that was not uploaded still depends on the key that it had. */
    StackInputs toKeep() {
        var inputs = reading.inputs().toBuilder();
        last.getPublicKeysMap().forEach((path, key) -> {
            if (!form.has(NamedFiles.UPLOAD + path)) {
                inputs.putPublicKeys(path, key);
            }
        });
        return inputs.build();
    }

    /** Hides the old and new values of the stack's variables. */
    HiddenValues hidden() {
        return new HiddenValues(List.of(reading.inputs().getVariablesMap(), last.getVariablesMap()), sources);
    }

    /** Also hides the values in env files, which a message about such a file may quote. */
    HiddenValues hiddenInMessages() {
        var all = new ArrayList<>(List.of(values, last.getVariablesMap()));
        reading.inputs()
                .getFilesList()
                .forEach(file -> all.add(DotEnv.values(file.getContent().toByteArray(), values)));
        return new HiddenValues(all, sources);
    }

    private static List<Problem> problems(StackFiles.Reading reading) {
        return reading.result() instanceof StackResult.Invalid invalid ? invalid.problems() : List.of();
    }

    /** The problems other than a file or variable that the user has yet to give. */
    List<Problem> mistakes() {
        Set<String> variables = variableNames();
        return problems(reading).stream()
                .filter(problem ->
                        files.asked().keySet().stream().noneMatch(path -> problem.lacks(new MissingFile(path))))
                .filter(problem -> variables.stream().noneMatch(name -> problem.lacks(new MissingVariable(name))))
                .toList();
    }

    /** The reading ends at the first file with a problem, and does not see a required variable that is missing. */
    private Set<String> variableNames() {
        Set<String> names = new TreeSet<>(reading.variables());
        if (!problems(reading).isEmpty()) {
            sources.forEach(source -> names.addAll(StackTexts.variables(source.text())));
            for (Problem problem : problems(reading)) {
                if (problem.missing().orElse(null) instanceof MissingVariable(String name)) {
                    names.add(name);
                }
            }
        }
        if (!values.containsKey(StackLoader.PROFILES)
                && !last.containsVariables(StackLoader.PROFILES)
                && sources.stream().noneMatch(source -> source.text().contains("profiles"))) {
            names.remove(StackLoader.PROFILES);
        }
        return names;
    }

    StackInputsView inputs() {
        Map<String, Source> paths = new LinkedHashMap<>(files.asked());
        Set<String> names = variableNames();
        paths.replaceAll(
                (path, source) -> problems(reading).stream().anyMatch(problem -> problem.lacks(new MissingFile(path)))
                        ? Source.NEEDED
                        : source);
        List<Problem> problems = new ArrayList<>(problems(reading));
        if (paths.containsValue(Source.NEEDED)) {
            var further = new NamedFiles(form, stored, true);
            StackFiles.Reading whole = read(further);
            problems.addAll(problems(whole));
            whole.variables().stream()
                    .filter(name -> !name.equals(StackLoader.PROFILES))
                    .forEach(names::add);
            further.asked().forEach(paths::putIfAbsent);
        }
        if (names.isEmpty()) {
            paths.remove(directory + ".env", Source.NONE);
        }
        return new StackInputsView(
                paths.entrySet().stream()
                        .limit(MAX_FIELDS)
                        .map(file -> new Input(
                                file.getKey(),
                                relative(file.getKey()),
                                file.getValue(),
                                decryption.failure(file.getKey()).orElse("")))
                        .toList(),
                names.stream()
                        .limit(MAX_FIELDS)
                        .map(name -> new Input(name, name, source(name, problems), ""))
                        .toList());
    }

    private String relative(String path) {
        String relative = path.startsWith(directory) ? path.substring(directory.length()) : path;
        // The absolute path may also be a place in a container, such as the target of a config.
        var asRelative = Pattern.compile("[\\s\"'\\[,](\\./)?" + Pattern.quote(relative));
        return sources.stream().anyMatch(source -> source.text().contains(" " + path))
                        && sources.stream()
                                .noneMatch(source ->
                                        asRelative.matcher(source.text()).find())
                ? path
                : relative;
    }

    private Source source(String variable, List<Problem> problems) {
        if (given.containsKey(variable)) {
            return Source.GIVEN;
        }
        if (last.containsVariables(variable)) {
            return form.has(UNSET + variable) ? Source.REMOVED : Source.KEPT;
        }
        if (reading.inputs().containsVariables(variable)) {
            return Source.KEPT;
        }
        return problems.stream().anyMatch(problem -> problem.lacks(new MissingVariable(variable)))
                ? Source.NEEDED
                : Source.NONE;
    }
}
