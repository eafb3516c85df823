package dev.muster.manager.control.git;

import java.util.regex.Pattern;

/** A private key, and the keys by which the server is known, as lines of a file {@code known_hosts}. */
record SshLogin(String key, String knownHosts) {
    private static final int MAX_LENGTH = 64 << 10;
    private static final Pattern KEY =
            Pattern.compile("-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----\n[^-]+-----END [A-Z ]{0,20}PRIVATE KEY-----");
    private static final Pattern HOST_KEY = Pattern.compile("(@\\S+ +)?[^#\\s]\\S* +(ssh|ecdsa|sk)-\\S+ +AAAA.*");

    /** @param text both, in any order. A failure does not quote it */
    static SshLogin parse(String text) {
        var lines = text.lines().map(String::strip).toList();
        var key = KEY.matcher(text.length() > MAX_LENGTH ? "" : String.join("\n", lines));
        var hosts = lines.stream().filter(HOST_KEY.asMatchPredicate()).toList();
        if (!key.find() || hosts.isEmpty()) {
            throw new GitFailure(
                    "an SSH address needs --credentials, with a private key that has no passphrase, and the"
                            + " server's keys: (cat KEY; ssh-keyscan HOST) | muster secret create NAME -");
        }
        return new SshLogin(key.group() + "\n", String.join("\n", hosts) + "\n");
    }

    @Override
    public String toString() {
        return knownHosts;
    }
}
