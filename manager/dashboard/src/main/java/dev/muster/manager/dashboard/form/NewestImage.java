package dev.muster.manager.dashboard.form;

import java.util.List;

/** The choice to look the image's tag up again, because it may stand for a newer image now. No spec stores it. */
record NewestImage() implements Part {
    static final Input INPUT = new Input(
            ServiceForm.NEWEST_IMAGE,
            "Look up the tag again",
            "false",
            "false",
            List.of("true", "false"),
            "",
            false,
            new Input.Style(Input.Kind.WIDE, "Takes the image that the same tag stands for now", List.of(), ""));

    @Override
    public void apply(Edit edit) {
        String word = edit.take(INPUT.name()).orElse(INPUT.value());
        if (!INPUT.choices().contains(word)) {
            edit.mistakes.put(INPUT.name(), "expected true or false");
        } else if (word.equals("true") && !edit.changed.containsKey("image")) {
            String name = Settings.imageName(edit.spec);
            edit.looksUp = true;
            edit.spec = Settings.withUnpinned(edit.spec, name);
            edit.changed.put(INPUT.name(), List.of(name));
            edit.describe(new Change.Detail("Image", name, name));
            edit.flag("image", name);
        }
    }
}
