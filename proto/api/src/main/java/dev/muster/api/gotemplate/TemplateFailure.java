package dev.muster.api.gotemplate;

/**
 * A template that cannot be parsed, or does not fit the value that it is rendered with. The message says where and why.
 */
public final class TemplateFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    public TemplateFailure(String message) {
        super(message);
    }
}
