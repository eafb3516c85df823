package dev.muster.manager.dashboard.view;

import dev.muster.api.Meta;
import java.util.Map;
import java.util.TreeMap;

/** The hidden fields of forms. Pure. */
public final class FormFields {
    private FormFields() {}

    /** Which object a form is about, and which version of it was shown. */
    public static Map<String, String> of(String id, Meta meta) {
        return Map.of("id", id, "version", Long.toString(meta.getVersion()));
    }

    /** The same fields and one more. */
    public static Map<String, String> with(Map<String, String> fields, String name, String value) {
        var all = new TreeMap<>(fields);
        all.put(name, value);
        return all;
    }
}
