package dev.muster.stack.load;

import dev.muster.stack.document.Position;
import dev.muster.stack.document.Problem;
import dev.muster.stack.document.Problems;
import dev.muster.stack.document.SourceText;
import dev.muster.stack.interpolate.DotEnv;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The variables that stack files may use: the caller's, and those from env files unless the caller sets them too.
 * Remembers which variables were used; confined to one reading.
 */
public final class Variables {

    private static final int MAX_BYTES = 1 << 20;

    private final Map<String, String> callers;
    private final Map<String, String> all;
    private final List<Problem> unread;

    /** For each variable of a file whose value lacks another one, the name of that one. */
    private final Map<String, String> lacking;

    private final Set<String> names = new TreeSet<>();

    /** Shared with the variables of included files, which are made from these. */
    private final Set<String> asked;

    private Variables(
            Map<String, String> callers,
            Map<String, String> others,
            List<Problem> unread,
            Map<String, String> lacking,
            Set<String> asked) {
        this.lacking = lacking;
        this.asked = asked;
        this.callers = callers;
        this.all = new LinkedHashMap<>(others);
        all.putAll(callers);
        this.unread = unread;
    }

    public static Variables of(Map<String, String> callers) {
        return new Variables(callers, Map.of(), List.of(), Map.of(), new TreeSet<>());
    }

    /** Adds the variables of these files. Later files override earlier ones. */
    public Variables with(List<String> paths, LoadContext context) {
        var warnings = new Problems();
        Variables result = with(paths, context.files(), context.problems(), warnings);
        context.warn(warnings);
        return result;
    }

    /** The same, with the given places for problems and warnings. */
    public Variables with(List<String> paths, FileReader files, Problems problems, Problems warnings) {
        Map<String, String> others = new LinkedHashMap<>();
        Map<String, String> incomplete = new HashMap<>(lacking);
        for (String path : paths) {
            try {
                byte[] bytes = files.envFile(path, MAX_BYTES);
                if (bytes.length > MAX_BYTES) {
                    throw new IOException("larger than " + MAX_BYTES + " bytes");
                }
                Map<String, String> known = new LinkedHashMap<>(others);
                known.putAll(all);
                var file = DotEnv.read(path, bytes, known, problems, warnings);
                for (var variable : file.variables()) {
                    // A bare name refers to the caller's variable, which is already known.
                    if (variable.value().isPresent() && !all.containsKey(variable.name())) {
                        others.put(variable.name(), variable.value().get());
                        incomplete.compute(
                                variable.name(),
                                (name, _) -> file.lackedBy(name).orElse(null));
                    }
                }
            } catch (IOException failure) {
                problems.addUnread(Position.start(path), LoadContext.reason(path, failure), path, failure);
            }
        }
        return new Variables(all, others, unread, incomplete, asked);
    }

    /**
     * Adds the variables of the file .env in a directory, if it exists. Mistakes in it are only warnings, unless it
     * cannot be decrypted, or the whole file is unreadable and a variable is missing.
     */
    public Variables beside(String directory, LoadContext context) {
        var mistakes = new Problems();
        var encoding = new Problems();
        String path = Path.of(directory, ".env").toString();
        try {
            SourceText.decode(path, context.files().envFile(path, MAX_BYTES), encoding);
        } catch (NotDecrypted failure) {
            // After `sops exec-env`, the caller has all of them.
            if (failure.variables().isEmpty() || !all.keySet().containsAll(failure.variables())) {
                context.problems().add(Position.start(path), String.valueOf(failure.getMessage()));
            }
            return this;
        } catch (IOException _) {
            return this;
        }
        Variables result = with(List.of(path), context.files(), mistakes, mistakes);
        context.warn(mistakes);
        return new Variables(result.callers, result.all, encoding.all(), result.lacking, asked);
    }

    /**
     * Adds the reasons why the file .env could not be read, if one of these variables is not set. It may be in that
     * file, so its default would be the wrong value.
     */
    void reportUnread(Collection<String> needed, Problems problems) {
        if (!all.keySet().containsAll(needed)) {
            unread.stream().filter(problem -> !problems.all().contains(problem)).forEach(problems::add);
        }
    }

    /** All variables, for templates. */
    Map<String, String> all() {
        return Map.copyOf(all);
    }

    Map<String, String> lacking() {
        return lacking;
    }

    /** The caller's value of a variable, ignoring env files. */
    Optional<String> ofCaller(String name) {
        if (callers.containsKey(name)) {
            asked.add(name);
        }
        return Optional.ofNullable(callers.get(name));
    }

    /** The value for a variable that is listed without a value. */
    public Optional<String> named(String name) {
        used(List.of(name));
        return Optional.ofNullable(all.get(name));
    }

    public void used(Collection<String> some) {
        names.addAll(some);
        asked.addAll(some);
    }

    /** The variables on which the result depends: also those of included files, and those that fill empty values. */
    public Set<String> asked() {
        return Set.copyOf(asked);
    }

    /** The values of those of these variables that are set. */
    public Map<String, String> values(Set<String> some) {
        Map<String, String> values = new LinkedHashMap<>(all);
        values.keySet().retainAll(some);
        return values;
    }

    /** The variables that were used, whether they are set or not. */
    public Set<String> names() {
        return Set.copyOf(names);
    }

    /** The variables that were used and that only a file sets. */
    public List<String> ofFiles() {
        return names.stream()
                .filter(name -> all.containsKey(name) && !callers.containsKey(name))
                .toList();
    }
}
