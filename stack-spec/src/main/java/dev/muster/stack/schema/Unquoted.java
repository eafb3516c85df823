package dev.muster.stack.schema;

import dev.muster.stack.document.Problems;
import dev.muster.stack.document.Value;
import dev.muster.stack.schema.Shape.Plain;

/** Numbers without quotes that YAML reads differently than their author means them. */
final class Unquoted {

    private Unquoted() {}

    /**
     * The value of a scalar that has a type of the shape.
     *
     * @param keepsText whether a text such as 1.10 stays as it is typed; stock stack files make it 1.1
     */
    static Value.Scalar read(Value.Scalar scalar, Plain shape, boolean keepsText, Problems warnings) {
        if (scalar.number().isEmpty()) {
            return scalar;
        }
        String written = scalar.written();
        if (shape.format() == Shape.Format.TEXT && !written.equals(scalar.text())) {
            if (keepsText) {
                return Value.Scalar.of(scalar.at(), written);
            }
            warnings.add(scalar.at(), "YAML reads this as a number, which changes its digits", "put quotes around it");
        }
        if (shape.format() == Shape.Format.MODE && written.matches("[1-7][0-7]{2,3}")) {
            String read = Integer.toOctalString(Integer.parseInt(written));
            // Tools such as stack config print modes as decimal numbers: 420 is 0644.
            if (isUsual(written) || !isUsual(read)) {
                String message = "mode " + written + " is read as a decimal number, which makes it 0" + read;
                warnings.add(scalar.at(), message, "write 0" + written);
            }
        }
        return scalar;
    }

    /** Whether nobody may write or execute without reading, and no special bit is set except the sticky one. */
    private static boolean isUsual(String octal) {
        return octal.matches("1?[4-7][04-7]{2}");
    }
}
