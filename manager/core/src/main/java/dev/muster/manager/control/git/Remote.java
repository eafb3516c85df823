package dev.muster.manager.control.git;

import java.net.URL;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** A branch or a tag on a server, with the credentials for it. Immutable. */
public final class Remote {
    static final String TAGS = "refs/tags/";

    private static final int MAX_LENGTH = 4096;
    private static final String HOST = "(?:\\w[\\w.-]*|\\[[\\p{XDigit}:.]+])";
    private static final String PATH = "[\\w.~%+@/-]*";
    private static final Pattern URL = Pattern.compile("((https?|git)://" + HOST + "(?::\\d{1,5})?)/" + PATH);
    private static final Pattern SSH_URL = Pattern.compile(
            "ssh://(\\w[\\w.-]*@)?" + HOST + "(:\\d{1,5})?/" + PATH + "|\\w[\\w.-]*@" + HOST + ":[\\w.~/]" + PATH);
    private static final Pattern WITH_USER = Pattern.compile("https?://[^/]*@|ssh://[^/]*:[^/]*@");

    /** The rules of git-check-ref-format(1). */
    private static final Pattern NOT_IN_BRANCH =
            Pattern.compile("[\\p{Cntrl} ~^:?*\\[\\\\]|\\.\\.|@\\{|/[/.]|^[-/.]|[/.]$");

    private final String url;
    private final String server;
    private final String scheme;
    private final String branch;
    private final String user;
    private final String password;
    private final Optional<SshLogin> ssh;

    /**
     * @param branch or a tag; empty for the repository's default
     * @param credentials {@code USER:TOKEN}, or only a token; for SSH, see {@link SshLogin}
     * @throws GitFailure if a value is wrong. An address is not quoted: it may have a password
     */
    public Remote(String url, String branch, Optional<String> credentials) {
        var parts = URL.matcher(url);
        if (url.length() > MAX_LENGTH || !(parts.matches() || isSsh(url))) {
            throw new GitFailure(
                    WITH_USER.matcher(url).lookingAt()
                            ? "the repository's address must not contain a user or password: put USER:TOKEN into a"
                                    + " secret, and specify it with --credentials"
                            : "write the repository's address as https://HOST/PATH, or USER@HOST:PATH for SSH."
                                    + " ssh://, http:// and git:// work too, but local paths do not");
        }
        if (branch.length() > MAX_LENGTH || NOT_IN_BRANCH.matcher(branch).find()) {
            throw new GitFailure("invalid branch: write its name, such as main or release/2");
        }
        this.url = url;
        this.ssh = isSsh(url) ? Optional.of(SshLogin.parse(credentials.orElse(""))) : Optional.empty();
        this.server = ssh.isPresent() ? "" : parts.group(1);
        this.scheme = ssh.isPresent() ? "ssh" : parts.group(2);
        this.branch = branch;
        boolean hasLogin = credentials.isPresent() && ssh.isEmpty();
        var line = (hasLogin ? credentials.get() : "").strip();
        int colon = line.indexOf(':');
        this.user = colon > 0 ? line.substring(0, colon) : "git";
        this.password = line.substring(colon + 1);
        if (hasLogin && (password.isEmpty() || line.length() > MAX_LENGTH || !line.matches("\\p{Print}+"))) {
            throw new GitFailure(
                    "the secret of --credentials must have one line in ASCII: USER:TOKEN, or only a token");
        }
        if (credentials.isPresent() && scheme.equals("git")) {
            throw new GitFailure("git:// does not support credentials: use an address with https://");
        }
    }

    public static boolean isSsh(String url) {
        return SSH_URL.matcher(url).matches();
    }

    Optional<SshLogin> ssh() {
        return ssh;
    }

    String url() {
        return url;
    }

    /** The names that it may have on the server, in the order in which they count. */
    List<String> refs() {
        if (branch.startsWith(TAGS)) {
            return List.of(branch + "^{}", branch);
        }
        return branch.isEmpty()
                ? List.of("HEAD")
                : List.of("refs/heads/" + branch, TAGS + branch + "^{}", TAGS + branch);
    }

    String branchInWords() {
        return branch.isEmpty() ? "default branch" : "branch or tag " + branch;
    }

    /** After a redirect, git uses no weaker protocol, and gives the credentials to no other server. */
    Map<String, String> environment() {
        var variables = new HashMap<>(Map.of("GIT_ALLOW_PROTOCOL", scheme + ":https"));
        if (!password.isEmpty()) {
            variables.put("GIT_CONFIG_COUNT", "1");
            variables.put("GIT_CONFIG_KEY_0", "credential." + server + ".helper");
            // printf is built into the shell, so the values are the arguments of no process.
            variables.put("GIT_CONFIG_VALUE_0", "!printf 'username=%s\\npassword=%s\\n' \"$LOGIN\" \"$TOKEN\"; :");
            variables.put("LOGIN", user);
            variables.put("TOKEN", password);
        }
        return variables;
    }

    /** Also hides the password in a proxy's address. */
    String withoutCredentials(String text) {
        return (password.isEmpty() ? text : text.replace(password, "(hidden)")).replaceAll("//[^/\\s]*@", "//");
    }
}
