package dev.muster.manager.dashboard.form;

import java.util.List;

/**
 * A change in the words of the form.
 *
 * @param sign {@code +} for what is added, {@code −} for what is removed, else {@code ~}
 */
public record Change(String sign, String title, List<Detail> details) {
    /** A field. Its {@code before} is empty in what is added. */
    public record Detail(String label, String before, String after) {}
}
