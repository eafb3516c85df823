package dev.muster.stack.grammar;

import dev.muster.api.text.SyntaxFailure;

/**
 * A name that containers can resolve in addition to those of their networks: {@code NAME:ADDRESS} or
 * {@code NAME=ADDRESS}.
 *
 * @param address without the brackets that an IPv6 address may be written with
 */
public record ExtraHost(String name, String address) {

    public static ExtraHost parse(String text) {
        int equals = text.indexOf('=');
        int colon = text.indexOf(':');
        int at = equals >= 0 && (colon < 0 || equals < colon) ? equals : colon;
        if (at < 1 || at == text.length() - 1) {
            throw new SyntaxFailure("bad format for add-host: \"" + text + "\"");
        }
        String address = text.substring(at + 1);
        boolean brackets = address.startsWith("[") && address.endsWith("]");
        return new ExtraHost(text.substring(0, at), brackets ? address.substring(1, address.length() - 1) : address);
    }

    /** The entry as a line of /etc/hosts, which is its form in specs. */
    public String line() {
        return address + " " + name;
    }
}
