package dev.muster.manager.dashboard.view.recipe;

import dev.muster.api.text.LetterCase;
import dev.muster.host.ResourceText;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A folder of {@code deploy/examples} that needs no build. Its files are packaged with the dashboard. */
public enum Recipe {
    APP(
            "A web application with PostgreSQL",
            "Your image behind HTTPS, and a database that is backed up every hour. One node is enough.",
            1,
            "db",
            "The application reaches PostgreSQL at db:5432, as the user postgres."),
    REDIS(
            "Redis with automatic failover",
            "Three members with Sentinel, on three nodes. It makes no backups, and a failure can lose the last writes.",
            3,
            "redis-[1-3]",
            "Clients in the stack's network ask the Sentinels redis-1:26379, redis-2:26379 and redis-3:26379 for the"
                    + " master of “main”."),
    ETCD(
            "etcd",
            "Three members on three nodes. It makes no backups, and has no password.",
            3,
            "etcd-[1-3]",
            "Clients in the stack's network connect to etcd:2379.");

    /** {@code ${NAME:-default}} or {@code ${NAME:?message}}. */
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(\\w+):(?:-([^}]*)|\\?[^}]*)}");

    private static final Pattern SECRET = Pattern.compile("(?m)^  (\\w+_password): \\{external: true}$");
    private static final Pattern FILE = Pattern.compile("\\{file: \\./([\\w.]+)}");

    private final String title;
    private final String text;
    private final int nodes;
    private final String volumes;
    private final String access;

    /** @param volumes a pattern for the names of its volumes, after the stack's name and an underscore */
    Recipe(String title, String text, int nodes, String volumes, String access) {
        this.title = title;
        this.text = text;
        this.nodes = nodes;
        this.volumes = volumes;
        this.access = access;
    }

    public static Optional<Recipe> named(String folder) {
        return Stream.of(values()).filter(one -> one.folder().equals(folder)).findFirst();
    }

    public String folder() {
        return LetterCase.lower(name());
    }

    public String title() {
        return title;
    }

    public String text() {
        return text;
    }

    /** How many it needs. */
    public int nodes() {
        return nodes;
    }

    /** How clients connect. */
    public String access() {
        return access;
    }

    /** Whether a stack from this recipe would mount the volume. */
    public boolean mounts(String stack, String volume) {
        return volume.matches(Pattern.quote(stack + "_") + volumes);
    }

    /** The default of a variable; empty if it has none. */
    public String defaultOf(String variable) {
        return VARIABLE.matcher(source())
                .results()
                .filter(found -> found.group(1).equals(variable) && found.group(2) != null)
                .map(found -> found.group(2))
                .findFirst()
                .orElse("");
    }

    /** The keys of the secrets that need a password. */
    public List<String> passwords() {
        return SECRET.matcher(source()).results().map(found -> found.group(1)).toList();
    }

    /** The other files that the stack file names. */
    public List<String> files() {
        return FILE.matcher(source()).results().map(found -> found.group(1)).toList();
    }

    /**
     * The stack file with values in place of its variables. Each password becomes a file with the secret's key as its
     * name. So it belongs to the stack, and the editor keeps it from one deploy to the next.
     *
     * @param values for all variables, without quotes, backslashes or dollar signs
     */
    public String stackFile(Map<String, String> values) {
        String filled = VARIABLE.matcher(source())
                .replaceAll(found -> Matcher.quoteReplacement(Objects.requireNonNull(values.get(found.group(1)))));
        return SECRET.matcher(filled).replaceAll("  $1: {file: ./$1}   # generated, and kept by the cluster");
    }

    private String source() {
        return read("stack.yml");
    }

    public String read(String file) {
        return ResourceText.of(Recipe.class, "/recipes/" + folder() + "/" + file);
    }
}
